using Approvals.Testing;
using static Approvals.Host.Tests.Evidence.EvidenceSite;

namespace Approvals.Host.Tests.Evidence;

/// <summary>The CSV files alone show who was entitled to vote, and that each quorum was met.</summary>
[Trait("Tier", "CI")]
public sealed class QuorumFileTests : IAsyncLifetime
{
    private static readonly string Olga = TokenOf("olga", "operator");
    private static readonly string Rita = TokenOf("rita", "requester");

    private readonly EvidenceSite site = new();
    private readonly string folder = Directory.CreateTempSubdirectory("approvals-quorum-").FullName;

    public Task InitializeAsync() => site.InitializeAsync();

    public async Task DisposeAsync()
    {
        await site.DisposeAsync();
        Directory.Delete(folder, recursive: true);
    }

    [Fact]
    public async Task Files_show_what_counted_and_the_sample_fails_without_any_counted_vote()
    {
        await DelegateOutsideTheGroupAsync();
        await MeetAnAlternativeAsync();
        await UseAFallbackAndSkipAStageAsync();
        await ShareVotesAsync();
        await EscalateInTheSecondStageAsync();
        await ReplaceAndRejectAsync();

        (await ExportCheck.RunAsync(site.Site.Host.Url)).ShouldBe("7 requests, 6 receipts, 6 approved by votes, 0 without a quorum");

        foreach (var file in (string[])["history.csv", "rules.csv"])
            await File.WriteAllTextAsync(Path.Combine(folder, file), await site.TextAsync(file));
        var votes = await site.TextAsync("votes.csv");
        var rows = votes.Split("\r\n")[1..^1];
        var counted = rows.Zip(await site.RowsAsync("votes.csv")).Where(row => row.Second["rule"] != "").Select(row => row.First).ToList();
        counted.Count.ShouldBe(11);
        foreach (var row in counted)
            await ShouldFailAsync(votes.Replace(row + "\r\n", "", StringComparison.Ordinal));
        await ShouldFailAsync(votes.Replace("group:developers", "group:interns", StringComparison.Ordinal));
        await ShouldFailAsync(votes.Replace("\"user:eve@example.com\"", "\"user:dan@example.com\"", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Votes_show_the_sign_in_if_it_is_known()
    {
        var id = await AskAsync(new { approvers = new[] { User("ann"), User("bob") }, requireMinApprovers = 2 });
        var ann = Support.SignInTokens.Of("ann@example.com", new DateTimeOffset(2025, 1, 31, 9, 30, 0, TimeSpan.Zero), "approver");
        await site.PostAsync(ann, $"/api/approvals/{id}/approve", null);
        await ApproveAsync("bob", id);

        (await site.RowsAsync("votes.csv")).Select(row => $"{row["signInMethod"]}|{row["signInAt"]}")
            .ShouldBe(["sso|2025-01-31T09:30:00.000Z", "|"], ignoreOrder: true);
    }

    private static string User(string name) => $"user:{name}@example.com";

    private static object Rule(int min, params string[] from) => new { from, min };

    private static object Stage(params object[] rules) => new { rules };

    private async Task DelegateOutsideTheGroupAsync()
    {
        var id = await AskAsync(new { stages = new[] { new { name = "=1+1", rules = (object[])[Rule(1, "group:developers")] } } });
        await CallAsync("dev", id, "delegate", new { to = User("out") }, "developers");
        await ApproveAsync("out", id);

        (await RulesAsync(id)).ShouldBe(["1|'=1+1||false|1|1|1|group:developers|named|"]);
        (await VotesAsync(id)).ShouldBe(["1|out|group:developers|dev|api|approve|1|1|1"]);
    }

    /// <summary>Dan fits both rules of the second alternative, and must count for the rule that Eve does not fit.</summary>
    private async Task MeetAnAlternativeAsync()
    {
        object[][] anyOf = [[Rule(3, "group:board")], [Rule(1, "group:legal"), Rule(1, "group:risk")]];
        var id = await AskAsync(new { stages = new[] { new { anyOf } } });
        await ApproveAsync("ann", id, "board");
        await ApproveAsync("dan", id, "legal", "risk");
        await ApproveAsync("eve", id, "legal");

        (await VotesAsync(id)).ShouldBe(
            ["1|ann|group:board||api|approve|||1", "1|dan|group:risk||api|approve|2|2|1", "1|eve|group:legal||api|approve|2|1|1"]);
    }

    private async Task UseAFallbackAndSkipAStageAsync()
    {
        var large = new { name = "Large", when = new { path = "/amount", op = "gt", value = 100 }, rules = new[] { Rule(1, User("cfo")) } };
        var manager = Stage(new { from = (string[])["manager"], fallback = (string[])[User("fay")] });
        var id = await AskAsync(new { stages = (object[])[large, manager] });
        await ApproveAsync("fay", id);

        (await RulesAsync(id)).ShouldBe(["1|Large|not-required|||||||", "2|||false|1|1|1|fay|fallback|"]);
        (await VotesAsync(id)).ShouldBe(["2|fay|fay||api|approve|1|1|2"]);
    }

    private async Task ShareVotesAsync()
    {
        var shared = new { shareVotes = true, rules = new[] { Rule(1, "group:finance"), Rule(2, "group:board") } };
        var id = await AskAsync(new { stages = (object[])[Stage(Rule(1, User("cfo"))), shared] });
        await ApproveAsync("cfo", id, "finance", "board");
        await ApproveAsync("ann", id, "board");

        (await VotesAsync(id)).ShouldBe(
        [
            "1|cfo|cfo||api|approve|1|1|1", "2|cfo|group:finance||api|approve|1|1|1", "2|cfo|group:board||api|approve|1|2|1",
            "2|ann|group:board||api|approve|1|2|2",
        ]);
    }

    /// <summary>The target joins only the second stage. The files still show that after an erasure.</summary>
    private async Task EscalateInTheSecondStageAsync()
    {
        var id = await AskAsync(new
        {
            stages = new[] { Stage(Rule(1, User("ann"))), Stage(Rule(1, User("bob"))) },
            requireMinRejections = 2,
            escalation = new[] { new { afterMs = 1_800_000, to = (string[])[User("cto")] } },
        });
        await ApproveAsync("ann", id);
        await CallAsync("bob", id, "reject", new { reason = "No." });
        await ApproveAsync("cto", id);
        await site.PostAsync(Olga, $"/api/approvals/{id}/erase", new { reason = "Asked" });

        (await RulesAsync(id)).ShouldBe(["1|||false|1|1|1|ann|named|", "2|||false|1|1|1|bob|named|cto"]);
        (await VotesAsync(id)).ShouldBe(["1|ann|ann||api|approve|1|1|1", "2|bob|bob||api|reject|||2", "2|cto|cto||api|approve|1|1|2"]);
    }

    private async Task ReplaceAndRejectAsync()
    {
        var replaced = await site.AskAsync(Rita, new { title = "Replaced", approvers = (string[])[User("gone")] });
        await site.PostAsync(Olga, $"/api/approvals/{replaced}/replace", new { from = User("gone"), to = User("new"), reason = "Left" });
        await ApproveAsync("new", replaced);
        var open = await site.AskAsync(Rita, new { title = "Anyone" });
        await CallAsync("bob", open, "reject", new { reason = "No." });

        (await VotesAsync(replaced)).ShouldBe(["1|new|gone|gone|api|approve|1|1|1"]);
        (await RulesAsync(open)).ShouldBe(["1|||false|1|1|1|anyone|named|"]);
        (await VotesAsync(open)).ShouldBe(["1|bob|anyone||api|reject|||1"]);
    }

    private async Task ShouldFailAsync(string votes)
    {
        await File.WriteAllTextAsync(Path.Combine(folder, "votes.csv"), votes);
        var failure = await Should.ThrowAsync<InvalidOperationException>(ExportCheck.CheckQuorumsAsync(folder));
        failure.Message.ShouldContain("6 approved by votes, 1 without a quorum");
    }

    private async Task<string> AskAsync(object policy)
    {
        await site.SendAsync(Olga, HttpMethod.Put, "/api/policies/change", policy);
        return await site.AskAsync(Rita, new { title = "Change", policy = "change", context = new { amount = 5 } });
    }

    private Task ApproveAsync(string name, string id, params string[] groups) => CallAsync(name, id, "approve", null, groups);

    private async Task CallAsync(string name, string id, string action, object? body, params string[] groups) =>
        await site.PostAsync(Tokens.Create($"{name}@example.com", ["approver"], groups), $"/api/approvals/{id}/{action}", body);

    private Task<List<string>> RulesAsync(string id) => RowsAsync("rules.csv", id);

    private Task<List<string>> VotesAsync(string id) => RowsAsync("votes.csv", id);

    /// <summary>The rows without the ID, time and sign-in, and with short user names.</summary>
    private async Task<List<string>> RowsAsync(string file, string id) =>
    [
        .. (await site.RowsAsync(file)).Where(row => row["id"] == id)
            .Select(row => row.Where(field => field.Key is not ("id" or "at" or "signInMethod" or "signInAt")))
            .Select(fields => string.Join('|', fields.Select(field => field.Value)))
            .Select(row => row.Replace("user:", "", StringComparison.Ordinal).Replace("@example.com", "", StringComparison.Ordinal)),
    ];
}
