using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Approvals.Application.Audit;
using Approvals.Domain.Audit;
using Approvals.Host.Health;
using Approvals.Host.Tests.Health;
using Approvals.Host.Tests.Protection;
using Approvals.Host.Tests.Scim;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Host.Tests.TwoPerson;
using Approvals.Testing;
using Approvals.Web.Audit;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using Xunit.Abstractions;

namespace Approvals.Host.Tests.Evidence;

/// <summary>The export and the pages say what changed, and whether an approved change was applied.</summary>
[Trait("Tier", "CI")]
public sealed partial class ChangeDescriptionTests(ITestOutputHelper output)
{
    private static readonly (string, string) Admin = ("Approvals:Admin:Approvers", "user:sam@example.com");

    /// <summary>These entries record an action, and need not have an old or new value.</summary>
    private static readonly string[] TypesWithoutValues =
        ["account.unlocked", "person.signed-out", "node.drained", "session-key.discarded", "database.restore-reviewed"];

    [Theory]
    [InlineData("null", """{"on":true}""", "on: (not set) → true")]
    [InlineData("""{"on":true}""", "null", "on: true → (not set)")]
    [InlineData("""{"timeoutMs":5}""", """{"timeoutMs":null,"unused":null}""", "timeoutMs: 5 → (none)")]
    [InlineData("null", """{"unused":null,"when":{"equals":null}}""", "when.equals: (not set) → (none)")]
    [InlineData("""{"roles":["a","b"],"same":1}""", """{"roles":[],"same":1}""", "roles: a, b → (empty)")]
    [InlineData("""{"agent":{"owner":"a","run":"r"}}""", """{"agent":{"owner":"b","run":"r"}}""", "agent.owner: a → b")]
    [InlineData("""{"rules":[{"min":1},{"min":2}]}""", """{"rules":[{"min":1},{"min":3}]}""", "rules[#2].min: 2 → 3")]
    [InlineData("""{"k":[{"name":"b"}]}""", """{"k":[{"name":"a"},{"name":"b"}]}""", "k: [b] → [a], [b]\nk[a].name: (not set) → a")]
    [InlineData("""{"k":[{"name":"a"},{"name":"a","n":1}]}""", """{"k":[{"name":"a"},{"name":"a","n":2}]}""", "k[a #2].n: 1 → 2")]
    [InlineData("""{"text":"a\nb: 1 → 2"}""", """{"text":""}""", "text: \"a\\nb: 1 → 2\" → \"\"")]
    public void Description_has_the_old_and_new_value(string before, string after, string expected) =>
        Describe(before, after).ShouldBe(expected);

    [Fact]
    public void Changes_between_values_that_resemble_each_other_all_read_differently()
    {
        string[] values =
        [
            "null", "true", "1", "\"true\"", "\"1\"", "\"\"", "\"a\"", "\"a \"", "\"a, b\"", "\"a → b\"", "\"(none)\"", "\"(not set)\"",
            "\"\\\"a\\\"\"", "\"a\\nb\"", "\"a\\\\nb\"", "[]", """["a","b"]""", """["b","a"]""", """["a","b",null]""", """[["a","b"]]""",
            """{"a":{"b":1}}""", """{"a.b":1}""", """{"":1}""", "[{}]", "[{},{}]", """[{"name":"#1"}]""", """[{"name":1}]""",
            """[{"name":"a"},{"name":"b"}]""", """[{"name":"b"},{"name":"a"}]""", """[{"name":"c"},{"name":"c"}]""",
        ];
        var states = values.Select(value => $$$"""{"x":{"y":{{{value}}} }}""").Append("null").ToList();

        var changes = states.SelectMany(before => states.Where(after => after != before).Select(after => (before, after)));

        var equal = changes.GroupBy(change => Describe(change.before, change.after), StringComparer.Ordinal)
            .Where(same => same.Key.Length == 0 || same.Count() > 1);
        equal.Select(same => $"{same.Key} <= {string.Join(" | ", same)}").ShouldBeEmpty();
        Describe("""{"x":"a"}""", """{"x":["a"]}""").ShouldBe("x: a → (list) a");
    }

    [Theory]
    [InlineData("Approvals:Admin", "Approvals:Admin:Approvers", "user:sam@example.com", "user:sam@example.com")]
    [InlineData("Approvals:Policies", "Approvals:Policies:0:MinApprovers", "2", "\"2\"")]
    public async Task Turning_a_control_off_and_on_again_is_visible(string section, string setting, string value, string shown)
    {
        await using var server = new CheckedSite(ServerChecks.All[0], output);
        await server.StartAsync((setting, value));
        server.Unset(setting);
        await server.StartAsync();
        await server.StartAsync((setting, value));
        var on = $"{setting.ToLowerInvariant()}: (not set) → {shown}";
        var off = $"{setting.ToLowerInvariant()}: {shown} → (not set)";

        var rows = await new EvidenceSite { Site = server.Site }.RowsAsync("changes.csv");
        var page = await ReadAsync(server, "/audit?subject=settings:" + section);

        rows.Where(row => row["subject"] == "settings:" + section).Select(row => row["change"].Split('\n')[0]).ShouldBe([on, off, on]);
        page.ShouldContain($"Started with the {section} settings Changes {on}");
        var removal = section == "Approvals:Admin" ? "Turned two-person administration off" : $"Started without the {section} settings";
        page.ShouldContain($"{removal} Changes {off}");
    }

    [Fact]
    public async Task Entry_of_every_type_reads_differently_from_its_reverse()
    {
        await using var server = new CheckedSite(ServerChecks.All[0], output);
        await server.StartAsync(("Auth:Scim:Token", ScimClient.Token), ("Auth:Local:Enabled", "true"));
        using var browser = await server.Site.JoinAsync("root@example.com", ["operator"]);
        (await server.Site.JoinAsync("bob@example.com")).Dispose();
        var actions = new OperatorActions(server.Site, browser);
        // Each entry is read as it was written, because a later erasure removes personal values.
        var written = new List<AdminRow>();
        foreach (var action in OperatorActions.All.Where(action => !action.Types.Contains("node.drained")))
        {
            (await action.Run(actions)).Status.ShouldBeLessThan(400, action.Route);
            written.AddRange(await ReadLogAsync(written.Count));
        }

        await ChangeDirectoryAsync(server);
        var backup = Path.Combine(server.Folder, "backup.db");
        await server.RunAsync("db", "backup", backup);
        await server.StopAsync();
        await server.RunAsync("db", "restore", backup);
        await server.RunAsync("db", "copy", "--to", "postgres:" + await SharedPostgres.CreateDatabaseAsync());
        await server.RunAsync("db", "reactivate", "--successor", "unused");
        await server.StartAsync();

        written.AddRange(await ReadLogAsync(written.Count));

        var withValues = written.Where(entry => entry.ReadPayload() is { Before.Count: > 0 } or { After.Count: > 0 }).ToList();
        withValues.Select(entry => entry.Type).Union(TypesWithoutValues).ShouldBe(TypesInTheSource(), ignoreOrder: true);
        foreach (var entry in withValues)
            ShouldDifferFromReverse(entry.ReadPayload()!);
        var exported = await new EvidenceSite { Site = server.Site }.RowsAsync("changes.csv");
        // The page's summary of a membership change names the member, and says whether the member was added or removed.
        foreach (var entry in (await ReadLogAsync(0)).Where(entry => !entry.Type.StartsWith("group.member-", StringComparison.Ordinal)))
            exported[(int)entry.Position - 1]["change"].ShouldBe(string.Join('\n', AdminLogRow.Of(entry).Changes));

        ValueTask<List<AdminRow>> ReadLogAsync(long after) =>
            server.Site.Host.Services.GetRequiredService<IAdminLogReader>().ReadAsync(after, default).ToListAsync();
    }

    [Theory]
    [InlineData(5)]
    [InlineData(6)]
    public async Task Entries_of_released_versions_read_differently_from_their_reverse(int format)
    {
        var file = Path.Combine(AppContext.BaseDirectory, $"../../../StoredFormats/{format}/sqlite.db");
        await using var database = new SqliteConnection($"Data Source=file:{file}?immutable=1;Mode=ReadOnly;Pooling=false");
        await database.OpenAsync();
        await using var query = new SqliteCommand("SELECT payload FROM admin_log", database);
        await using var rows = await query.ExecuteReaderAsync();
        var payloads = new List<AdminPayload>();
        while (await rows.ReadAsync())
            payloads.Add(AdminPayload.Parse(rows.GetString(0)));

        var texts = payloads.Where(payload => payload is not { Before: null, After: null }).Select(ShouldDifferFromReverse).ToList();

        texts.ShouldNotBeEmpty();
    }

    [Fact]
    public async Task Applied_change_never_reads_as_expired_and_an_unapplied_one_never_as_applied()
    {
        var time = new MovableTime();
        await using var server = new CheckedSite(ServerChecks.All[0], output) { Time = time };
        await server.StartAsync(Admin);
        var site = new EvidenceSite { Site = server.Site };
        var applied = await ApproveAsync("first");
        await site.PostAsync(AdminSite.Olga, applied + "/apply");
        await ApproveAsync("second");
        var ordinary = await site.AskAsync(AdminSite.Olga, new { title = "Pay", approvers = (string[])["user:ann@example.com"] });
        await site.PostAsync(EvidenceSite.TokenOf("ann", "approver"), $"/api/approvals/{ordinary}/approve");
        await site.PostAsync(AdminSite.Olga, $"/api/approvals/{ordinary}/collect");
        (await HistoryAsync()).ShouldBe(["true approved applied True", "true approved approved False", "false approved approved False"]);

        time.Advance(TimeSpan.FromDays(2));

        (await HistoryAsync()).ShouldBe(["true approved applied True", "true approved expired False", "false approved approved False"]);
        (await site.SendAsync(EvidenceSite.Auditor, HttpMethod.Get, "/history.csv?sort=oldest")).Text.TrimStart('\ufeff')
            .ShouldBe(await site.TextAsync("history.csv"));
        var history = await ReadAsync(server, "/history");
        history.ShouldContain("Create policy first Administration request Applied");
        history.ShouldContain("Create policy second Administration request Expired");
        var request = await ReadAsync(server, applied["/api".Length..]);
        request.ShouldContain("This change was applied");
        request.ShouldNotMatch("[Ee]xpired|lapsed");

        async Task<string> ApproveAsync(string policy)
        {
            var rules = new { approvers = (string[])["group:security"] };
            var path = AdminSite.RequestOf(await server.Site.CallAsync(AdminSite.Olga, HttpMethod.Put, "/api/policies/" + policy, rules));
            await site.PostAsync(AdminSite.Sam, path + "/approve");
            return path;
        }

        async Task<IEnumerable<string>> HistoryAsync() => (await site.RowsAsync("history.csv"))
            .Select(row => $"{row["administration"]} {row["status"]} {row["effectiveStatus"]} {row["appliedAt"].Length > 0}");
    }

    private static string ShouldDifferFromReverse(AdminPayload payload)
    {
        var text = string.Join('\n', AdminFieldChange.Between(payload.Before, payload.After));
        text.ShouldNotBe(string.Join('\n', AdminFieldChange.Between(payload.After, payload.Before)), payload.ToJson());
        text.ShouldNotContain("{\"");
        return text;
    }

    /// <summary>Finds the types by their nouns, which the filter of the Audit page lists too.</summary>
    private static IEnumerable<string> TypesInTheSource() =>
        ((string[])["Application", "Domain", "Http", "Storage"])
        .Select(project => Path.Combine(AppContext.BaseDirectory, "../../../../../src/Approvals." + project))
        .SelectMany(folder => Directory.EnumerateFiles(folder, "*.cs", SearchOption.AllDirectories))
        .SelectMany(file => EntryType().Matches(File.ReadAllText(file)))
        .Select(match => match.Value)
        .Distinct(StringComparer.Ordinal);

    [GeneratedRegex(
        "(?<=\")(policy|key|account|group|user|person|request|agent|settings|node|delivery|database|session-key|freeze|deployment)"
            + "\\.[a-z-]*(ed|en|out|set)(?=\")",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite)]
    private static partial Regex EntryType();

    private static async Task ChangeDirectoryAsync(CheckedSite server)
    {
        using var http = new HttpClient { BaseAddress = server.Site.Host.Url };
        var scim = new ScimClient(http);
        (await server.Site.JoinAsync("mel@example.com")).Dispose();
        var user = await scim.CreateUserAsync("mel@example.com");
        var group = await scim.CreateGroupAsync("support");
        var renamed = await scim.PatchAsync("/Groups/" + group, """{"op":"replace","path":"displayName","value":"help"}""");
        renamed.Status.ShouldBeLessThan(300);
        await scim.SetActiveAsync(user, isActive: false);
        await scim.SetActiveAsync(user, isActive: true);
        (await scim.DeleteAsync("/Users/" + user)).Expect(204);
    }

    private static string Describe(string before, string after) =>
        string.Join('\n', AdminFieldChange.Between(JsonNode.Parse(before)?.AsObject(), JsonNode.Parse(after)?.AsObject()));

    private static async Task<string> ReadAsync(CheckedSite server, string path) =>
        (await server.Site.CallAsync(EvidenceSite.Auditor, HttpMethod.Get, path)).VisibleText();
}
