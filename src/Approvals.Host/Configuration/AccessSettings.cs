using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Approvals.Application.AdminLog;

namespace Approvals.Host.Configuration;

/// <summary>
/// The settings that affect who can sign in, vote or be notified, besides those of <see cref="LoggedSettings"/>. They can hold secrets, so
/// a secret is logged only as the number of values that it has had.
/// </summary>
public sealed partial class AccessSettings(IConfigurationRoot configuration)
{
    private const string FileSuffix = "_file";

    private static readonly string[] Sections = ["Approvals", "Auth", "Channels", "Integrations", "PublicUrl", "Retention", "Templates"];

    /// <returns>The values by section name. Null for a section that is not set.</returns>
    public async Task<Dictionary<string, JsonObject?>> ReadAsync(ISettingsLog log, CancellationToken cancellationToken)
    {
        var sections = new Dictionary<string, JsonObject?>(StringComparer.Ordinal);
        foreach (var section in Sections)
        {
            var values = new JsonObject();
            foreach (var name in NamesIn(section))
            {
                var value = new SectionReader(configuration, "", []).Secret(name);
                if (value is null || LoggedSettings.IsDefault(name, value))
                    continue;
                values[name] = Secret().IsMatch(name)
                    ? $"(secret, version {await log.VersionOfAsync(name, value, cancellationToken)})"
                    : value;
            }

            sections[section] = values.Count == 0 ? null : values;
        }

        return sections;
    }

    /// <summary>In lower case, because the configuration ignores case. A secret has the same name if it is read from a file.</summary>
    private IEnumerable<string> NamesIn(string section) => configuration.GetSection(section).AsEnumerable()
        .Select(setting => setting.Key.ToLowerInvariant())
        .Select(name => name.EndsWith(FileSuffix, StringComparison.Ordinal) ? name[..^FileSuffix.Length] : name)
        .Where(name => !Omitted().IsMatch(name))
        .Distinct(StringComparer.Ordinal)
        .Order(StringComparer.Ordinal);

    [GeneratedRegex(@"(secret|token|password|key|:user|(?<!public)url)\z", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Secret();

    /// <summary>Settings that have their own entry, or that only tune performance.</summary>
    [GeneratedRegex(
        @"\A(approvals:(admin|policies|policyrequired|timeoutcheck)|auth:(roles|workloads|apikeys(?!:\w+:key\z))"
            + "|channels:(delivery|digest|breaker|limits|retry))",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite)]
    private static partial Regex Omitted();
}
