using System.Globalization;
using Approvals.Testing;

namespace Approvals.Host.Tests.Support;

internal static class TestLimits
{
    /// <summary>Raises the service's own time limits, so that a busy or paused machine fails no test.</summary>
    public static (string Key, string Value) Setting { get; } = ("Testing:TimeLimitFactor", TestTimeLimits.Factor.ToString(CultureInfo.InvariantCulture));
}
