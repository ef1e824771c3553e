using Approvals.Testing;

namespace Approvals.Host.Tests.Support;

internal static class TestLimits
{
    /// <inheritdoc cref="ServerSettings.HighTimeLimits"/>
    public static (string Key, string Value) Setting => ServerSettings.HighTimeLimits;
}
