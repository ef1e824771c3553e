using Approvals.Domain.Principals;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;

namespace Approvals.Host.Tests.TwoPerson;

/// <summary>If nobody else acts, the rules stay as they are, and only a silence that someone could have broken approves.</summary>
[Trait("Tier", "Release")]
public sealed class OperatorModelTests
{
    private const int StepsPerRound = 150;

    private const string Rules = """
        SELECT (SELECT count(*) FROM policy_changes) || ' ' || (SELECT count(*) FROM api_keys) || ' ' || (SELECT count(*) FROM local_groups)
          || ' ' || (SELECT count(*) FROM person_logins)
          || ' ' || (SELECT group_concat(name || roles || groups ORDER BY name) FROM local_accounts)
          || ' ' || (SELECT count(*) FROM admin_log WHERE type NOT IN ('account.deactivated', 'account.unlocked', 'person.signed-out'))
        """;

    [Fact]
    public async Task One_operator_gets_nothing_approved_or_changed_without_a_second_person()
    {
        var seed = Rounds.Seed();
        for (var round = 0; round < Rounds.Of(2); round++)
            await PlayAsync(seed + round);
    }

    private static async Task PlayAsync(int seed)
    {
        await using var team = await LocalTeam.StartAsync("sqlite", "group:admins");
        var site = team.Site;
        var olga = await team.JoinAsync("olga", Roles.Operator | Roles.Requester | Roles.Approver, "admins");
        var sam = await team.JoinAsync("sam", Roles.Auditor, "admins");
        await team.JoinAsync("ann", Roles.Approver, "release");
        await team.JoinAsync("bob", Roles.Approver, "release");
        var key = await SetUpAsync(olga, sam);
        var rules = await site.SqlAsync(Rules);
        var lastSetup = await site.SqlAsync("SELECT max(id) FROM approval_requests");
        var player = new OneOperator(site, olga, [key], new Random(seed));
        await player.StartRunAsync("quorum");
        await player.StartRunAsync("silence");

        for (var step = 0; step < StepsPerRound; step++)
            await player.ActAsync();
        site.Host.AdvanceClock(TimeSpan.FromMinutes(4));
        await player.StartRunAsync("quorum");
        await Eventually.Async(async () => 0L.Equals(await site.SqlAsync(
            "SELECT count(*) FROM approval_requests WHERE status = 'pending' AND request ->> '$.policy.name' = 'silence'")));

        var story = $"Seed {seed}:\n{string.Join('\n', player.Steps)}";
        (await site.SqlAsync(Rules)).ShouldBe(rules, story);
        var isAnyoneLeft = !2L.Equals(await site.SqlAsync(
            "SELECT count(DISTINCT subject) FROM admin_log WHERE type = 'account.deactivated' AND subject NOT LIKE '%sam@%'"));
        var approved = await site.SqlAsync(
            $"""
            SELECT group_concat(id) FROM approval_requests WHERE id > '{lastSetup}' AND status = 'approved'
              AND NOT ({isAnyoneLeft} AND request ->> '$.policy.name' IS 'silence' AND cause = 'timeout')
            """);
        (approved as string).ShouldBeNull(story);
        player.Steps.Count(step => step.EndsWith("403", StringComparison.Ordinal)).ShouldBeGreaterThan(StepsPerRound / 10, story);
        await ExportCheck.RunAsync(site.Host.Url);
    }

    /// <returns>An API key with every role and group, which the second person has approved.</returns>
    private static async Task<string> SetUpAsync(BrowserClient olga, BrowserClient sam)
    {
        string[] release = ["group:release"];
        var policies = new
        {
            quorum = new { approvers = release, requireMinApprovers = 2 },
            silence = new { approvers = release, timeoutMs = 180_000, timeoutAction = "approve" },
        };
        await ApplyAsync(HttpMethod.Put, "/api/policies", new { policies });
        var key = new { name = "bot", roles = (string[])["operator", "requester", "approver"], groups = (string[])["release", "admins"] };
        return (await ApplyAsync(HttpMethod.Post, "/api/keys", key)).Json.GetProperty("key").GetString()!;

        async Task<BrowserResponse> ApplyAsync(HttpMethod method, string path, object body)
        {
            var request = AdminSite.RequestOf(await olga.CallAsync(method, path, body));
            (await sam.CallAsync(HttpMethod.Post, request + "/approve")).Status.ShouldBe(200);
            return await olga.CallAsync(method, path, body);
        }
    }
}
