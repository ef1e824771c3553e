using System.Net.Http.Json;
using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Agents.Mcp;
using Approvals.Cli.Mcp;
using Approvals.Cli.Tests.Support;
using Approvals.Client;
using Approvals.Client.Contracts;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Commands;

/// <summary>Requests for changes and comments reach jobs, programs and agents from the real server.</summary>
[Trait("Tier", "Release")]
public sealed class RequestChangesTests(RealService service) : IClassFixture<RealService>
{
    private const string Question = "Why?\n::error::No\u202e ##vso[task.complete]";
    private const string QuestionLine = "Comment from user:ann: Why?[U+000A]::error::No[U+202E] ## vso[task.complete]";

    private static readonly string Requester = Tokens.Create("ci", ["requester"], []);
    private static readonly string Ann = Tokens.Create("ann", ["approver"], ["ops"]);

    private static readonly CreateApproval Refund = new()
    {
        Title = "Refund",
        Approvers = ["group:ops"],
        Context = JsonElement.Parse("""{"toolCall":{"name":"refund","arguments":{"amount":500,"order":"1","to":[{"a/b":true}]}}}"""),
    };

    [Theory]
    [InlineData("run --title Refund --approver group:ops --context @context.json -- true")]
    [InlineData("request --title Refund --approver group:ops --context @context.json --wait")]
    [InlineData("workflow run workflow.json")]
    public async Task Job_prints_a_question_and_then_the_feedback_and_values_once(string command)
    {
        using var folder = new ScratchFolder();
        folder.Write("context.json", """{"amount":500}""");
        folder.Write("workflow.json", """
            {"id":"refund","jobs":[
              {"id":"ask","type":"approval","config":{"title":"Refund","approvers":["group:ops"],"context":{"amount":500}}}]}
            """);
        using var job = new Shell(
            $"cd \"$FOLDER\"; approvals {command}",
            ("APPROVALS_URL", service.Url), ("APPROVALS_TOKEN", Requester), ("FOLDER", folder.Root), ("HOME", folder.Root));
        var id = await Approver.IdInAsync(job);
        await ClientOf(Requester).CommentAsync(Guid.Parse(id), "My own note.", "own-" + id);
        await ClientOf(Ann).CommentAsync(Guid.Parse(id), Question, id);
        await job.SaysAsync(QuestionLine);

        var vote = await Run.Async(service, Ann, ["reject", id, "--reason", "Too much.", "--suggest", "/amount=212.75"]);
        var run = await job.EndAsync();

        vote.Output.ShouldContain("changes requested", Case.Sensitive, vote.Error);
        run.Exit.ShouldBe(10, run.Error);
        var log = run.Error + run.Output;
        string[] once = ["Why?", "Changes requested by", "Too much.", "212.75"];
        once.ShouldAllBe(text => log.Split(text, StringSplitOptions.None).Length == 2, log);
        log.ShouldNotContain("##vso[");
        run.Error.ShouldNotContain("My own note.");
    }

    [Fact]
    public async Task Suggested_value_has_the_type_of_the_existing_one_and_reaches_the_exception()
    {
        var client = ClientOf(Requester);
        var id = (await client.CreateAsync(Refund)).Id;
        string[] values = ["amount=200.50", "order=2", "to/0/a~1b=false"];
        var options = values.SelectMany(value => new[] { "--suggest", "/toolCall/arguments/" + value });

        var vote = await Run.Async(service, Ann, ["reject", $"{id}", "--reason", "Too much.", .. options]);

        vote.Exit.ShouldBe(0, vote.Error);
        var refusal = await Should.ThrowAsync<ApprovalsException>(() => client.StartAsync(id));
        refusal.Message.ShouldStartWith("Changes requested by user:ann: Too much.");
        refusal.Decision!.ReasonCode.ShouldBe(ReasonCodes.ChangesRequested);
        var suggested = refusal.Decision.Suggestion!.Value.EnumerateObject().Select(value => value.Value.GetRawText());
        suggested.ShouldBe(["200.50", "\"2\"", "false"]);
        var state = ApprovalState.Of(await client.GetAsync(id), null, "");
        (state.Decision!.Reason, state.Decision.Suggestion!.Count).ShouldBe(("Too much.", 3));
        state.Next.ShouldContain("A corrected call is a new request");
    }

    [Theory]
    [InlineData("/toolCall/arguments/amount=many", "must be a number")]
    [InlineData("/toolCall/arguments/to/0/a~1b=1", "must be true or false")]
    [InlineData("amount=200", "Use a JSON Pointer")]
    public async Task Invalid_suggestion_records_no_vote(string suggestion, string error)
    {
        var id = (await ClientOf(Requester).CreateAsync(Refund)).Id;

        var vote = await Run.Async(service, Ann, ["reject", $"{id}", "--reason", "No.", "--suggest", suggestion]);

        vote.Error.ShouldContain(error);
        (await ClientOf(Requester).GetAsync(id)).Status.ShouldBe(ApprovalStatus.Pending);
    }

    [Theory]
    [InlineData(false, "Do not repeat this call. Follow the feedback. Approver's reason: Push to a branch instead, then ask again")]
    [InlineData(true, "A corrected call is a new request, which needs its own approval. Approver's reason: Push to a branch")]
    public async Task Hook_tells_the_agent_to_follow_the_feedback(bool requestsChanges, string expected)
    {
        var command = $"git push {Guid.NewGuid():N}";
        var call = new { session_id = "s", hook_event_name = "PreToolUse", tool_name = "Bash", tool_input = new { command } };
        var hook = PostAsync("api/hooks/claude-code", call);
        var pending = ClientOf(Requester).PendingAsync().Where(request => request.Title.Contains(command, StringComparison.Ordinal));
        await Eventually.Async(async () => await pending.AnyAsync());

        string[] options = requestsChanges ? ["--request-changes"] : [];
        var id = (await pending.FirstAsync()).Id;
        await ClientOf(Ann).CommentAsync(id, "Which ticket?\nIs it urgent?");
        await Run.Async(service, Ann, ["reject", $"{id}", "--reason", "Push to a branch instead, then ask again", .. options]);

        var denial = JsonNode.Parse(await hook)!["hookSpecificOutput"]!["permissionDecisionReason"]!.ToString();
        denial.ShouldContain(expected);
        denial.ShouldNotContain("Do not retry");
        denial.ShouldMatch("\nComment from user:[^ ]+: Which ticket\\? Is it urgent\\?$");
    }

    [Fact]
    public async Task Wait_tool_returns_each_comment_of_others_once()
    {
        var id = (await ClientOf(Requester).CreateAsync(Refund)).Id;
        string[] questions = ["Which order?", "And why?"];
        foreach (var (commentsSeen, question) in questions.Index())
        {
            var arguments = new { id, commentsSeen, waitSeconds = 60 };
            var call = new { name = "wait_for_approval", arguments };
            var wait = PostAsync("mcp", new { jsonrpc = "2.0", id = 1, method = "tools/call", @params = call });
            await ClientOf(Requester).CommentAsync(id, "My own note.", Guid.NewGuid().ToString());
            await ClientOf(Ann).CommentAsync(id, question, Guid.NewGuid().ToString());

            var state = JsonNode.Parse((await wait).Split("data: ")[^1])!["result"]!["structuredContent"]!;

            var comment = state["comments"]!.AsArray().ShouldHaveSingleItem()!;
            ((string?)comment["by"], (string?)comment["text"]).ShouldBe(("user:ann", question));
            ((int?)state["commentsSeen"]).ShouldBe(commentsSeen + 1);
        }
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public async Task Comment_ends_the_wait_of_the_local_tools_on_a_long_poll_and_on_the_shared_stream(int maxLongPolls)
    {
        var address = new Uri(service.Url);
        using var http = new HttpClient { BaseAddress = address, DefaultRequestHeaders = { Authorization = new("Bearer", Requester) } };
        var client = new ApprovalsClient(http, new ApprovalsClientOptions { MaxLongPolls = maxLongPolls });
        var pending = await client.CreateAsync(Refund);
        var wait = new ClientApi(client, address).WaitForCommentAsync(pending, TimeSpan.FromHours(1), CancellationToken.None);

        await ClientOf(Ann).CommentAsync(pending.Id, "Which order?", Guid.NewGuid().ToString());

        (await wait.WaitAsync(Eventually.DefaultDeadline)).Comments.ShouldHaveSingleItem();
    }

    private ApprovalsClient ClientOf(string token) => new(new Uri(service.Url), token);

    /// <summary>The time limit is shorter than the waits, so a wait that misses its event fails.</summary>
    private async Task<string> PostAsync(string path, object body)
    {
        using var http = new HttpClient { BaseAddress = new Uri(service.Url), Timeout = TimeSpan.FromSeconds(55) };
        http.DefaultRequestHeaders.Authorization = new("Bearer", Requester);
        http.DefaultRequestHeaders.Add("Accept", "application/json, text/event-stream");
        using var response = await http.PostAsJsonAsync(path, body);
        return await response.Content.ReadAsStringAsync();
    }
}
