using System.Globalization;

namespace Approvals.Testing;

/// <summary>The settings that tests give a server, whether it runs in their process or in its own.</summary>
public static class ServerSettings
{
    /// <summary>The server accepts <see cref="Tokens"/>, limits no caller, warms up no page, and stops without delay.</summary>
    public static IReadOnlyList<(string Key, string Value)> Common { get; } =
    [
        ("Auth:Jwt:SigningKey", Tokens.SigningKey),
        ("Cluster:DrainDelay", "0"),
        ("RateLimits:PermitsPerMinute", "0"),
        ("Testing:SkipPageWarmUp", "true"),
    ];

    /// <summary>Raises the server's own time limits, so that a busy or paused machine fails no test.</summary>
    public static (string Key, string Value) HighTimeLimits { get; } =
        ("Testing:TimeLimitFactor", TestTimeLimits.Factor.ToString(CultureInfo.InvariantCulture));

    /// <summary>In this environment, a name is enough to sign in.</summary>
    public static (string Key, string Value) Development { get; } = ("ASPNETCORE_ENVIRONMENT", "Development");
}
