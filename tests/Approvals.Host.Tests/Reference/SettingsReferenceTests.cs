using System.Collections;
using System.Globalization;
using System.Reflection;
using Approvals.Channels;
using Approvals.Host.Configuration;
using Approvals.Host.Tests.Deploy;
using Approvals.Host.Tests.Support;
using Approvals.Testing;

namespace Approvals.Host.Tests.Reference;

/// <summary>Checks <see cref="SettingCatalog"/> against the settings that the server reads, and generates <c>docs/reference/settings.md</c> from it.</summary>
public sealed class SettingsReferenceTests
{
    private static readonly List<SettingDescription> Described = [.. SettingCatalog.Tables.Values.SelectMany(table => table)];

    [Fact]
    public void Every_setting_has_exactly_one_description()
    {
        var names = Described.ConvertAll(KeyOf);
        names.ShouldBeUnique();
        KnownSettings.All.Except(names, StringComparer.Ordinal).ShouldBeEmpty("describe these settings in SettingCatalog");
        names.Except(KnownSettings.All, StringComparer.Ordinal).ShouldBeEmpty("the server does not read these settings");
        Described.ShouldAllBe(setting => setting.Text.EndsWith('.'));
    }

    [Fact]
    public void Setting_a_documented_default_changes_nothing()
    {
        // Lists and optional sections have defaults only once they have an entry.
        (string, string)[] entries =
        [
            ("Approvals:Policies:N:MaxRejections", "1"), ("Auth:ApiKeys:N:Key", "ak_00000000000000000000"), ("Auth:ApiKeys:N:Name", "ci"),
            ("Auth:Oidc:Authority", "https://login.example.com"), ("Auth:Oidc:ClientId", "approvals"), ("Auth:Scim:Token", "token"),
        ];
        // The documented drain delay is the one for PostgreSQL, and local accounts are on by default only without an identity provider.
        (string, string)[] postgres = [("Database:Provider", "postgres"), ("Database:ConnectionString", "Host=db.example.com")];

        foreach (var setting in Described.Where(setting => setting.Default is not null))
        {
            (string, string)[] baseline = setting.Name is "Cluster:DrainDelay" or "Auth:Local:Enabled" ? postgres : entries;
            Text(Settings.Read([.. baseline, (setting.Name, setting.Default!)])).ShouldBe(Text(Settings.Read(baseline)), setting.Name);
        }
    }

    [Fact]
    public void Page_is_up_to_date() => ReferencePage.Verify(
        "reference/settings.md",
        [
            .. SettingCatalog.Tables.Select(table => (table.Key, ReferencePage.Table(["Setting", "Default", "Description"], table.Value.Select(RowOf)))),
            ("legacy-variables", ReferencePage.Table(["Environment variable", "Setting"], LegacyEnvironmentVariables.Names.Select(name => RowOf(name.Key, name.Value)))),
        ]);

    private static string[] RowOf(SettingDescription setting) =>
        [$"`{setting.Name}`{(KnownSettings.Secrets.Contains(KeyOf(setting)) ? " (secret)" : "")}", setting.Default is null ? "" : $"`{setting.Default}`", setting.Text];

    private static string[] RowOf(string variable, string setting) =>
        [$"`{variable}`", KnownSettings.All.Contains(setting) ? $"`{setting}`" : "None"];

    /// <summary>The name as <see cref="KnownSettings"/> has it, with <c>N</c> for every placeholder.</summary>
    private static string KeyOf(SettingDescription setting)
    {
        var key = string.Join(':', setting.Name.Split(':').Select(part => part.All(char.IsAsciiLetterUpper) ? "N" : part));
        return key.EndsWith(":N", StringComparison.Ordinal) ? key[..^":N".Length] : key;
    }

    /// <summary>The values of all properties, and of theirs. Two lists with the same items are the same, whatever their types.</summary>
    private static string Text(object? value) => value switch
    {
        null => "null",
        string or ValueType or Uri => Convert.ToString(value, CultureInfo.InvariantCulture)!,
        IEnumerable items => $"[{string.Join(", ", items.Cast<object?>().Select(Text))}]",
        _ => string.Concat(value.GetType().GetProperties(BindingFlags.Public | BindingFlags.Instance).Select(property => $"\n{property.Name}: {Text(property.GetValue(value))}")),
    };
}
