using System.Text.Json.Nodes;
using Approvals.Http.Authentication;
using Approvals.Http.Authentication.Tokens;

namespace Approvals.Host.Configuration;

/// <summary>The settings that decide who may do what, in the form that the administration log records.</summary>
/// <param name="Sections">The values by section name. Null for a section that is not set.</param>
public sealed record LoggedSettings(IReadOnlyDictionary<string, JsonObject?> Sections)
{
    private const string MinimumPolicies = "Approvals:Policies";

    /// <summary>These sections are logged with all their values, so they must never contain a secret.</summary>
    private static readonly string[] WholeSections = ["Approvals:Admin", MinimumPolicies, "Approvals:PolicyRequired", "Auth:Roles"];

    public static LoggedSettings Read(IConfiguration configuration, AuthOptions auth)
    {
        var sections = WholeSections.ToDictionary(name => name, name => ValuesOf(configuration.GetSection(name)), StringComparer.Ordinal);
        // A minimum policy restricts requests even if it has only default values.
        if (configuration.GetSection(MinimumPolicies).GetChildren().Count() is > 0 and var count)
            (sections[MinimumPolicies] ??= [])["count"] = count;
        sections["Auth:ApiKeys"] = KeysOf(auth);
        sections["Auth:Workloads"] = WorkloadsOf(auth);
        return new LoggedSettings(sections);
    }

    /// <summary>The names are in lower case, because the configuration ignores their case.</summary>
    private static JsonObject? ValuesOf(IConfigurationSection section)
    {
        var values = section.AsEnumerable()
            .Where(setting => !string.IsNullOrEmpty(setting.Value) && !IsDefault(setting.Key, setting.Value))
            .Select(setting => KeyValuePair.Create(setting.Key.ToLowerInvariant(), (JsonNode?)setting.Value))
            .OrderBy(setting => setting.Key, StringComparer.Ordinal)
            .ToList();
        return values.Count == 0 ? null : new JsonObject(values);
    }

    /// <summary>Writing a default into the settings changes no rule.</summary>
    internal static bool IsDefault(string key, string value)
    {
        var name = string.Join(':', key.Split(':').Select(part => part.All(char.IsAsciiDigit) ? "N" : part));
        return SettingCatalog.Tables.Values.SelectMany(table => table).Any(setting =>
            setting.Name.Equals(name, StringComparison.OrdinalIgnoreCase)
            && value.Equals(setting.Default, StringComparison.OrdinalIgnoreCase));
    }

    /// <summary>Has no digests, because a configured key may be weak enough to guess.</summary>
    private static JsonObject? KeysOf(AuthOptions auth)
    {
        var keys = auth.ApiKeys
            .Select(key => new JsonObject
            {
                ["name"] = key.Self.Text,
                ["roles"] = ListOf(RoleNames.Of(key.Roles)),
                ["groups"] = ListOf(key.Groups.Select(group => group.Text)),
                ["embeds"] = key.Embeds,
            })
            .OrderBy(key => key.ToJsonString(), StringComparer.Ordinal);
        return auth.ApiKeys.Count == 0 ? null : new JsonObject { ["keys"] = new JsonArray([.. keys]) };
    }

    /// <summary>Keeps the order of the entries and the letter case of the claims, because both decide which entry matches.</summary>
    private static JsonObject? WorkloadsOf(AuthOptions auth)
    {
        var workloads = auth.Workloads.Select(entry => new JsonObject
        {
            ["name"] = entry.Service.Text,
            ["issuer"] = entry.Issuer,
            ["audience"] = entry.Audience,
            ["claims"] = ListOf(entry.Claims.Select(pattern => pattern.ToString())),
            ["sameRun"] = ListOf(entry.SameRun.Select(claim => claim.Text)),
            ["initiator"] = entry.Initiator?.Text,
            ["jwksFile"] = entry.JwksFile,
        });
        return auth.Workloads.Count == 0 ? null : new JsonObject { ["workloads"] = new JsonArray([.. workloads]) };
    }

    private static JsonArray ListOf(IEnumerable<string> texts) => [.. texts.Order(StringComparer.Ordinal).Select(text => (JsonNode)text)];
}
