using System.Text.Json;

namespace Approvals.Host.Tests.Offers;

// Every place says why a workflow asks again.
public sealed partial class ApproveConformanceTests
{
    [Theory]
    [InlineData("changedFiles",
        "Files changed after this run first asked: out/model.pt. The values in this request come from before the change.", false)]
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
