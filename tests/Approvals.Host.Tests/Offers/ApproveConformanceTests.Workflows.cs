using System.Text.Json;
using System.Text.Json.Nodes;

namespace Approvals.Host.Tests.Offers;

// Every place says why a workflow asks again.
public sealed partial class ApproveConformanceTests
{
    [Theory]
    [InlineData("changedFiles",
        "Files changed during this run: out/model.pt. The values in this request come from before the change.", false)]
    [InlineData("interruptedJobs", "An earlier attempt was interrupted: out/model.pt.", true)]
    public async Task Reason_of_a_repeated_workflow_request_is_shown(string field, string sentence, bool offersApprove)
    {
        var execution = new Dictionary<string, string[]>(StringComparer.Ordinal) { [field] = ["out/model.pt"] };
        var body = new { title = "Promote", approvers = Ann, context = new { auc = 0.93 }, execution };
        var id = await places.CreateAsAsync(await places.CreateKeyAsync(), body);

        (await places.ReadPageAsync("/approvals/" + id)).ShouldContain(sentence);
        foreach (var place in ApprovePlaces.All)
        {
            var output = await places.ReadAsync(place, id);
            // Bulk approval leaves out every request that has a warning, and shows only its start.
            var isBulk = place == ApprovePlaces.Bulk;
            output.OffersApprove.ShouldBe(offersApprove && !isBulk, $"{place}: {output.Text}");
            output.Text.ShouldContain(isBulk ? sentence.Split(':')[0] : sentence, customMessage: place);
        }
    }

    [Fact]
    public async Task Workflow_with_equal_values_and_other_commands_is_not_called_the_same()
    {
        await places.VoteAsync(await AskForCommandAsync("./ship.sh staging"), "approve", new { });
        await places.VoteAsync(await AskForCommandAsync("./ship.sh canary"), "reject", Reason);

        var texts = await ShouldShowAsync(await AskForCommandAsync("./ship.sh production"), "An earlier version", "The commands changed.");

        texts.ShouldAllBe(text => !text.Contains("Nothing changed"));
    }

    [Fact]
    public async Task Interrupted_run_is_not_called_a_failure()
    {
        var execution = JsonElement.Parse("""{"interruptedJobs":["ship"]}""");
        var body = new { title = "Promote", workflowId = "interrupted", approvers = Ann, context = new { auc = 0.9 }, execution };
        await RunAsync(await places.CreateAsAsync(Job, body), "failed");

        var page = await places.ReadPageAsync("/approvals/" + await places.CreateAsAsync(Job, body));

        page.ShouldContain("This was already started on");
        page.ShouldNotContain("and failed");
    }

    [Fact]
    public async Task Same_SQL_is_recognized_beside_a_database_that_is_not_pinned()
    {
        await RunAsync(await AskAsync("database", ContextAt("1234567")), "failed");

        (await places.ReadPageAsync("/approvals/" + await AskAsync("database", ContextAt("abcdef0")))).ShouldContain("The same SQL");

        static JsonNode ContextAt(string commit)
        {
            var context = JsonSerializer.SerializeToNode(SqlRun(OneRow, commit))!;
            context["commandFiles"]!.AsArray().Add(new JsonObject { ["name"] = "app.db", ["notShown"] = "it is a database." });
            return context;
        }
    }

    [Fact]
    public async Task Erasure_removes_the_commands()
    {
        var id = await AskForCommandAsync("./forget.sh", "erased-commands");
        (await places.ReadHtmlAsync($"/api/approvals/{id}")).ShouldContain("forget.sh");

        await places.RejectAndEraseAsync(id);

        (await places.ReadHtmlAsync($"/api/approvals/{id}")).ShouldNotContain("forget.sh");
    }

    [Theory]
    [InlineData("""{"commands":[null]}""", "execution.commands[0]")]
    [InlineData("""{"commands":[{"jobId":"a","command":"\u001b"}]}""", "execution.commands[0].command")]
    [InlineData("""{"changedFiles":[null]}""", "execution.changedFiles[0]")]
    [InlineData("""{"moreChangedFiles":1}""", "execution.changedFiles")]
    [InlineData("""{"moreChangedFiles":-1}""", "execution.moreChangedFiles")]
    public async Task Execution_that_cannot_be_shown_is_refused(string json, string field)
    {
        var reply = await places.CallAsync(Job, "/api/approvals", new { title = "Promote", execution = JsonElement.Parse(json) });
        reply.Expect(400).Text.ShouldContain(field);
    }

    private Task<string> AskForCommandAsync(string command, string workflowId = "commands")
    {
        var execution = new { commands = new[] { new { jobId = "ship", command } } };
        return places.CreateAsAsync(Job, new { title = "Promote", workflowId, approvers = Ann, context = new { auc = 0.93 }, execution });
    }
}
