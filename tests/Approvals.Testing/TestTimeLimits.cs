using Approvals.Application;

namespace Approvals.Testing;

/// <summary>The product's time limits in tests that are not about them.</summary>
public static class TestTimeLimits
{
    /// <summary>The value for <c>Testing:TimeLimitFactor</c>. The shortest limit becomes 25 s.</summary>
    public const int Factor = TimeLimits.MaxFactor;

    public static TimeLimits High { get; } = new(Factor);
}
