using Approvals.Host.Configuration;

namespace Approvals.Host.Tests.Deploy;

/// <summary>The settings that the service reads, according to <see cref="SettingProbe"/>.</summary>
internal static class KnownSettings
{
    private const string FileSuffix = "_FILE";

    /// <summary>Keys that are no settings of operators: for tests, and for a value that only prevents startup.</summary>
    private static readonly string[] Internal =
        ["Testing:ClockOffsetFile", "Testing:SkipPageWarmUp", "Testing:TimeLimitFactor", "Approvals:EnableAuditLog"];

    /// <summary>What the web server and the log read themselves, and the service only checks.</summary>
    private static readonly string[] OfFramework = ["Kestrel:", "Serilog:", "urls"];

    /// <summary>Such as <c>Auth:ApiKeys:N:Key</c>.</summary>
    public static IReadOnlySet<string> All => field ??= Find().ToHashSet(StringComparer.Ordinal);

    /// <summary>Those that may also be the content of a file, whose path is in <c>…_FILE</c>.</summary>
    public static IReadOnlySet<string> Secrets => field ??= Ask().Where(key => key.EndsWith(FileSuffix, StringComparison.Ordinal)).Select(key => key[..^FileSuffix.Length]).ToHashSet(StringComparer.Ordinal);

    private static IEnumerable<string> Find()
    {
        // A list is asked for by its entries and by its own name, because it may be one text with commas.
        var settings = Ask().Where(key => !key.EndsWith(FileSuffix, StringComparison.Ordinal)).Select(key => key.EndsWith(":N", StringComparison.Ordinal) ? key[..^2] : key).ToHashSet(StringComparer.Ordinal);
        // What has settings below it is a section. Names in capitals are environment variables that others have defined.
        return settings.Where(key => !settings.Any(other => other.StartsWith(key + ":", StringComparison.Ordinal)) && key.Any(char.IsAsciiLetterLower))
            .Where(key => !Array.Exists(OfFramework, key.StartsWith)).Except(Internal, StringComparer.Ordinal);
    }

    private static IReadOnlySet<string> Ask() => SettingProbe.RequestedKeys;
}
