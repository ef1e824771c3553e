namespace Approvals.Host.Tests.Offers;

// Every place with an Approve button gives true notices and warnings about a command that is sent again.
public sealed partial class ApproveConformanceTests
{
    private const string OneRow = "UPDATE orders SET paid = 1 WHERE id = 7;";
    private const string EveryRow = "UPDATE orders SET paid = 1;";

    [Theory]
    [InlineData("failed")]
    [InlineData("succeeded")]
    public async Task Earlier_run_is_shown_with_its_result_even_after_another_run(string outcome)
    {
        await RunAsync(await AskAsync(outcome, SqlRun(OneRow)), outcome);
        var texts = await ShouldShowAsync(await AskAsync(outcome, SqlRun(OneRow)), "This already ran on", $"and {outcome}.");
        texts.ShouldAllBe(text => !text.Contains("Nothing changed"));

        var other = await AskAsync(outcome, SqlRun(OneRow.Replace('7', '8')));
        (await places.ReadPageAsync("/approvals/" + other)).ShouldNotContain("already ran");
        await RunAsync(other, "succeeded");

        (await places.ReadPageAsync("/approvals/" + await AskAsync(outcome, SqlRun(OneRow)))).ShouldContain($"and {outcome}.");
    }

    [Fact]
    public async Task Repeat_with_uncommitted_files_is_not_called_the_same_content()
    {
        var checkout = new { commit = "1234567", uncommitted = (string[])["app.py"], uncommittedCount = 1, exempt = Array.Empty<string>() };
        var context = new { command = (string[])["make", "deploy"], workingDirectory = "/srv/shop", checkout };
        await RunAsync(await AskAsync("edited", context), "succeeded");

        var id = await AskAsync("edited", context);

        await ShouldShowAsync(id, "The same command already ran on", "The uncommitted files may have changed since then.");
    }

    [Fact]
    public async Task Same_SQL_is_recognized_at_another_commit()
    {
        await RunAsync(await AskAsync("moved", SqlRun(OneRow)), "failed");
        await RunAsync(await AskAsync("moved", SqlRun(EveryRow)), "succeeded");

        await ShouldShowAsync(await AskAsync("moved", SqlRun(OneRow, "abcdef0")), "The same SQL already ran on", "and failed.");
    }

    [Theory]
    [InlineData("shop-staging", "shop-production")]
    [InlineData(null, "shop-eu")]
    public async Task Run_of_another_concurrency_group_is_not_a_repeat(string? earlier, string concurrency)
    {
        var context = SqlRun($"UPDATE targets SET name = '{concurrency}' WHERE id = 1;");
        var first = await places.CreateAsAsync(Job, new { title = "Try", approvers = Ann, context, concurrency = earlier });
        await RunAsync(first, "succeeded");

        var id = await places.CreateAsAsync(Job, new { title = "Deploy", approvers = Ann, context, concurrency });

        (await ShouldShowAsync(id, "environment variables are not checked")).ShouldAllBe(text => !text.Contains("already"));
    }

    [Fact]
    public async Task Run_under_another_policy_is_not_a_repeat()
    {
        var context = SqlRun("UPDATE targets SET name = 'policy' WHERE id = 1;");
        var staging = await places.CreateUnderPolicyAsync(context, []);
        await places.VoteAsync(staging, "approve", new { });
        var requester = Support.Services.User.Of("policy-ci@example.com", ["requester"]);
        await places.ActAsAsync(requester.Token, staging, "result", new { outcome = "succeeded" });

        var production = await places.CreateUnderPolicyAsync(context, []);

        (await ShouldShowAsync(production)).ShouldAllBe(text => !text.Contains("already"));
    }

    [Fact]
    public async Task Run_with_another_title_is_called_the_same_command()
    {
        var context = SqlRun("UPDATE targets SET name = 'title' WHERE id = 1;");
        await RunAsync(await places.CreateAsAsync(Job, new { title = "Staging", approvers = Ann, context }), "succeeded");

        var id = await places.CreateAsAsync(Job, new { title = "Production", approvers = Ann, context });

        await ShouldShowAsync(id, "The same command already ran on");
    }

    [Theory]
    [InlineData(null)]
    [InlineData("purchases")]
    public async Task Request_that_a_person_repeats_without_a_policy_names_the_earlier_approval(string? workflowId)
    {
        var person = Support.Services.User.Of("rita@example.com", ["requester"]).Token;
        var body = new { title = "Buy a laptop", approvers = Ann, workflowId, context = new { order = $"laptop-{workflowId}" } };
        await places.VoteAsync(await places.CreateAsAsync(person, body), "approve", new { });

        await ShouldShowAsync(await places.CreateAsAsync(person, body), "The same request was already approved by");
    }

    [Fact]
    public async Task Same_command_that_is_pending_or_on_hold_is_shown()
    {
        var context = SqlRun("UPDATE counters SET n = n + 1 WHERE id = 1;");
        var body = new { title = "Twin", approvers = Ann, context, notBefore = TimeProvider.System.GetUtcNow().AddDays(1) };
        var first = await places.CreateAsAsync(Job, body);
        var second = await places.CreateAsAsync(Job, body);
        await ShouldShowAsync(second, "A request with the same content is already pending.");

        await places.VoteAsync(second, "approve", new { });

        await ShouldShowAsync(first, "A request with the same content already has its approvals.");
    }

    [Fact]
    public async Task Start_without_a_result_is_shown()
    {
        var first = await AskAsync("started", SqlRun(OneRow));
        await places.VoteAsync(first, "approve", new { });
        await places.ActAsAsync(Job, first, "collect", new { });

        await ShouldShowAsync(await AskAsync("started", SqlRun(OneRow)), "This was already started on", "No result has been reported.");
    }

    [Fact]
    public async Task Request_without_a_context_is_not_called_a_repeat()
    {
        await RunAsync(await AskAsync("nightly", new { }), "succeeded");

        (await places.ReadPageAsync("/approvals/" + await AskAsync("nightly", new { }))).ShouldNotContain("already ran");
    }

    [Fact]
    public async Task Attached_input_is_not_interactive_and_its_update_of_every_row_is_the_warning()
    {
        var texts = await ShouldShowAsync(await AskAsync("input", SqlRun(EveryRow)), "Updates every row");

        texts.ShouldAllBe(text => !text.Contains("interactive"));
    }

    [Fact]
    public async Task Corrected_SQL_is_named_and_the_page_has_the_difference()
    {
        await places.VoteAsync(await AskAsync("corrected", SqlRun(EveryRow)), "reject", Reason);

        var id = await AskAsync("corrected", SqlRun(OneRow));

        (await ShouldShowAsync(id, "The SQL changed.")).ShouldAllBe(text => !text.Contains("commandFiles[") && !text.Contains("Also"));
        var page = System.Net.WebUtility.HtmlDecode(await places.ReadHtmlAsync("/approvals/" + id));
        page.ShouldMatch($"(?s)Show the difference.*- +{EveryRow}.*[+] +{OneRow}");
    }

    [Fact]
    public async Task Same_command_in_another_directory_is_not_a_changed_command()
    {
        string[] command = ["./deploy.sh"];
        await places.VoteAsync(await AskAsync("moved", new { command, workingDirectory = "/builds/1" }), "reject", Reason);

        var id = await AskAsync("moved", new { command, workingDirectory = "/builds/2" });

        var texts = await ShouldShowAsync(id, "from /builds/1 to /builds/2");
        texts.ShouldAllBe(text => !text.Contains("The command changed"));
    }

    [Theory]
    [InlineData(377)]
    [InlineData(4_000)]
    public async Task Comment_is_shown_whole_wherever_Approve_is_offered(int length)
    {
        const string End = " do not approve yet";
        var id = await AskAsync($"comment-{length}", new { amount = length });

        await places.CommentAsync(Job, id, End.PadLeft(length, 'x'));

        if (length == 377)
            await ShouldShowAsync(id, End);
        foreach (var place in ApprovePlaces.All)
        {
            var output = await places.ReadAsync(place, id);
            (!output.OffersApprove || output.Text.Contains(End, StringComparison.Ordinal)).ShouldBeTrue(place);
        }
    }

    private static object SqlRun(string sql, string commit = "1234567") => new
    {
        command = (string[])["sqlite3", "shop.db"],
        workingDirectory = "/srv/shop",
        commandFiles = new[] { new { name = "-", content = sql } },
        checkout = new { commit, uncommitted = Array.Empty<string>(), uncommittedCount = 0, exempt = Array.Empty<string>() },
    };

    private async Task RunAsync(string id, string outcome)
    {
        await places.VoteAsync(id, "approve", new { });
        await places.ActAsAsync(Job, id, "result", new { outcome });
    }
}
