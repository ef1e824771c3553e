using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;

namespace Approvals.Host.Tests.ChangeRequests;

/// <summary>Request changes, Request again and the next request, without JavaScript.</summary>
[Collection(WithBrowserTestHost.Name)]
[Trait("Tier", "CI")]
public sealed class ChangeRequestPageTests(SharedBrowserTestHost shared) : IAsyncLifetime
{
    private const string Feedback = "Only the ticket is covered";

    private readonly string suffix = Guid.NewGuid().ToString("N")[..8];
    private BrowserClient rita = null!;
    private BrowserClient ann = null!;

    private string Ann => $"user:ann-{suffix}@company.com";

    private string Bob => $"user:bob-{suffix}@company.com";

    public async Task InitializeAsync()
    {
        rita = await shared.Site.SignedInAsync($"rita-{suffix}@company.com", "requester");
        ann = await shared.Site.SignedInAsync(Ann["user:".Length..], "approver");
    }

    public Task DisposeAsync()
    {
        rita.Dispose();
        ann.Dispose();
        return Task.CompletedTask;
    }

    [Fact]
    public async Task Only_edited_values_are_suggested_and_line_endings_are_kept()
    {
        var id = await CallAsync("""{"amount":500,"rate":1.250,"fee":3,"kept":"a\r\nb\nc","edited":"a\r\nb","unix":"a\nb","all":true}""");

        var sent = await RequestChangesAsync(
            id, ("value-0", "1 200,50"), ("value-2", "3.0"), ("value-3", "a\r\nb\r\nc"), ("value-4", "a\r\nx"), ("value-5", "a\r\ny"),
            ("value-6", "false"));

        sent.Status.ShouldBe(303, sent.Text);
        var request = await ReadAsync(id);
        request.GetProperty("status").GetString().ShouldBe("rejected");
        request.GetProperty("decision").GetProperty("suggestion").GetRawText().Replace("/toolCall/arguments/", "", StringComparison.Ordinal)
            .ShouldBe("""{"amount":1200.50,"edited":"a\r\nx","unix":"a\ny","all":false}""");
    }

    [Theory]
    [InlineData(Feedback, "many", "value-0")]
    [InlineData(Feedback, "1,249", "value-0")]
    [InlineData(" ", "200", "comment")]
    public async Task Invalid_field_is_marked_and_nothing_typed_is_lost(string feedback, string amount, string invalid)
    {
        var id = await CallAsync("""{"amount":500,"note":"old"}""");
        (string, string)[] typed = [("value-0", amount), ("value-1", "new")];

        var page = await RequestChangesAsync(id, [.. typed, ("comment", feedback)]);

        page.Status.ShouldBe(422);
        page.Text.ShouldMatch($"name=\"{invalid}\"[^>]*aria-invalid=\"true\"");
        typed.Append(("comment", feedback.Trim())).ShouldBeSubsetOf(FormFields.AllOf(page.Text, AddressOf(id)));
        (await ReadAsync(id)).GetProperty("status").GetString().ShouldBe("pending");
    }

    [Fact]
    public async Task Ambiguous_number_is_sent_with_the_chosen_reading()
    {
        var id = await CallAsync("""{"amount":5000}""");
        var question = await RequestChangesAsync(id, ("value-0", "1,249"));
        question.VisibleText().ShouldContain("What does 1,249 mean?");

        await ann.SubmitAsync(question, AddressOf(id), ("value-0-meaning", "1249"));

        (await ReadAsync(id)).GetProperty("decision").GetProperty("suggestion").GetRawText().ShouldEndWith(":1249}");
    }

    [Fact]
    public async Task Many_or_long_values_are_counted_and_too_many_edits_lose_nothing()
    {
        var arguments = new JsonObject { ["text"] = new string('x', 20_000) };
        for (var index = 0; index < 150; index++)
            arguments[$"v{index}"] = index;
        var id = await CallAsync(arguments.ToJsonString());
        (string, string)[] typed = [.. Enumerable.Range(1, 21).Select(index => ($"value-{index}", "999"))];

        var page = await RequestChangesAsync(id, typed);

        page.Status.ShouldBe(422);
        page.VisibleText().ShouldMatch("(?s)at most 20 values.*92 more values.*leaves out 51 values");
        typed.ShouldBeSubsetOf(FormFields.AllOf(page.Text, AddressOf(id)));
    }

    [Fact]
    public async Task Button_opens_the_form_with_the_typed_comment_and_casts_no_vote()
    {
        var id = await CallAsync("{}");
        var request = await ann.GetAsync("/approvals/" + id);
        request.Text.ShouldContain($"formaction=\"{AddressOf(id)}\"");
        var fields = FormFields.AllOf(request.Text, $"/approvals/{id}/decide").With(("comment", Feedback));

        var page = await ann.PostFormAsync(AddressOf(id), fields, ("Sec-Fetch-Site", "same-origin"));

        FormFields.AllOf(page.Text, AddressOf(id)).ShouldContain(("comment", Feedback));
        (await ReadAsync(id)).GetProperty("status").GetString().ShouldBe("pending");
    }

    [Fact]
    public async Task Form_is_not_offered_if_the_rejection_would_not_end_the_request()
    {
        var id = await CreateAsync(new { title = "Refund", approvers = new[] { Ann, Bob }, requireMinRejections = 2 });

        (await ann.TextAsync("/approvals/" + id)).ShouldNotContain("Request changes");
        var page = await ann.TextAsync(AddressOf(id));
        page.ShouldContain("would not end this request");
        page.ShouldNotContain("What needs to change?");
    }

    [Fact]
    public async Task Feedback_can_be_copied_if_the_request_ended_meanwhile()
    {
        var id = await CallAsync("""{"amount":500}""");
        var form = await ann.GetAsync(AddressOf(id));
        (await rita.CallAsync(HttpMethod.Post, $"/api/approvals/{id}/cancel", new { })).Status.ShouldBe(200);

        var page = await ann.SubmitAsync(form, AddressOf(id), ("comment", Feedback));

        page.Status.ShouldBe(409);
        FormFields.AllOf(page.Text, AddressOf(id)).ShouldContain(("comment", Feedback));
    }

    [Fact]
    public async Task Pages_state_the_feedback_and_each_value_once_and_mask_secrets()
    {
        var token = "ghp_" + string.Concat(Enumerable.Repeat("a1B2c3", 6));
        var id = await CallAsync("""{"amount":500,"note":"old"}""");

        await RequestChangesAsync(id, ("value-0", "217.25"), ("value-1", token));

        await Eventually.Async(async () => (await rita.TextAsync("/notifications")).Contains(Feedback, StringComparison.Ordinal));
        foreach (var path in (string[])["/notifications", "/requests", "/approvals/" + id, "/embed/cards/" + id])
        {
            var page = await rita.TextAsync(path);
            page.ShouldMatch(@"Changes requested\s+by\s+ann");
            page.Split(Feedback).Length.ShouldBe(2, page);
            page.Split("217.25").Length.ShouldBe(2, page);
            page.ShouldNotContain(token);
        }

        (await rita.TextAsync("/approvals/" + id)).ShouldMatch("(?s)Activity.*requested changes ·");
    }

    [Theory]
    [InlineData("""{"amount":200,"to":"a"}""", "As suggested: amount is 200 (was 500). Also changed: the title.")]
    [InlineData("""{"amount":500,"to":"a"}""", "Not as suggested: amount is still 500 (suggested: 200). Also changed: the title.")]
    [InlineData("""{"amount":300,"to":"a"}""", "Not as suggested: amount is 300 (was 500, suggested: 200).")]
    [InlineData("""{"to":"a"}""", "Not as suggested: amount is missing (suggested: 200).")]
    [InlineData("""{"amount":200,"to":"b"}""", "to from a to b")]
    public async Task Next_call_of_the_tool_says_whether_it_follows_the_suggestion(string arguments, string expected)
    {
        await RequestChangesAsync(await CallAsync("""{"amount":500,"to":"a"}"""), ("value-0", "200"));

        var id = await CallAsync(arguments);

        foreach (var path in (string[])["/approvals/" + id, "/embed/cards/" + id])
        {
            var page = await ann.TextAsync(path);
            page.ShouldMatch($"ann.* requested changes to .*“{Feedback}”");
            page.ShouldContain(expected, customMessage: page);
        }
    }

    [Fact]
    public async Task Feedback_is_only_on_the_next_call_of_the_same_tool()
    {
        await RequestChangesAsync(await CallAsync("""{"amount":500}"""));

        var other = await CallAsync("""{"amount":1}""", "charge");
        var next = await CallAsync("""{"amount":2}""");
        var later = await CallAsync("""{"amount":3}""");

        (await ann.TextAsync("/approvals/" + other)).ShouldNotContain(Feedback);
        (await ann.TextAsync("/approvals/" + next)).ShouldContain(Feedback);
        (await ann.TextAsync("/approvals/" + later)).ShouldNotContain(Feedback);
    }

    [Theory]
    [InlineData("release", null)]
    [InlineData(null, "production")]
    public async Task Next_request_of_a_job_or_group_has_the_feedback_only_for_those_who_may_read_it(string? workflow, string? group)
    {
        var workflowId = workflow is null ? null : workflow + suffix;
        var first = await CreateAsync(new { title = "Deploy 1", approvers = new[] { Ann }, workflowId, concurrency = group });
        await RequestChangesAsync(first);
        using var bob = await shared.Site.SignedInAsync(Bob["user:".Length..], "approver");

        var id = await CreateAsync(new { title = "Deploy 2", approvers = new[] { Ann, Bob }, workflowId, concurrency = group });

        (await ann.TextAsync("/approvals/" + id)).ShouldContain(Feedback);
        (await bob.TextAsync("/approvals/" + id)).ShouldNotMatch($"{Feedback}|requested changes");
    }

    [Theory]
    [InlineData("""{"amount":300,"to":"a"}""", false, "an earlier version of this request")]
    [InlineData("""{"amount":200,"to":"b"}""", false, "a different tool call")]
    [InlineData("""{"amount":200,"to":"b"}""", true, "an earlier version of this request")]
    public async Task Call_is_a_new_version_only_with_the_tag_or_equal_other_arguments(string arguments, bool isTagged, string subject)
    {
        var first = await CallAsync("""{"amount":500,"to":"a"}""");
        await RequestChangesAsync(first, ("value-0", "200"));

        var id = await CallAsync(arguments, previous: isTagged ? first : null);

        (await ann.TextAsync("/approvals/" + id)).ShouldContain("requested changes to " + subject);
    }

    [Fact]
    public async Task Call_of_another_program_does_not_take_the_feedback()
    {
        await RequestChangesAsync(await CallAsync("""{"command":"rm -rf build dist"}""", "Bash"));

        var unrelated = await CallAsync("""{"command":"git status"}""", "Bash");
        var alsoUnrelated = await CallAsync("""{"command":"git log"}""", "Bash");
        var answer = await CallAsync("""{"command":"rm -rf dist build"}""", "Bash");
        var later = await CallAsync("""{"command":"rm notes.txt"}""", "Bash");

        (await ann.TextAsync("/approvals/" + unrelated)).ShouldContain("requested changes to an earlier request with another command");
        (await ann.TextAsync("/approvals/" + alsoUnrelated)).ShouldNotContain(Feedback);
        (await ann.TextAsync("/approvals/" + answer)).ShouldContain(Feedback);
        (await ann.TextAsync("/approvals/" + later)).ShouldNotContain(Feedback);
    }

    [Fact]
    public async Task Corrected_command_has_the_feedback_without_a_job_or_group()
    {
        await RequestChangesAsync(await RunAsync("./scale.sh", "10"));

        (await ann.TextAsync("/approvals/" + await RunAsync("./backup.sh", "3"))).ShouldNotContain(Feedback);
        (await ann.TextAsync("/approvals/" + await RunAsync("./scale.sh", "3"))).ShouldContain(Feedback);

        Task<string> RunAsync(params string[] command) =>
            CreateAsync(new { title = string.Join(' ', command), approvers = new[] { Ann }, context = new { command } });
    }

    [Fact]
    public async Task Claim_that_is_sent_again_twice_names_the_other_version()
    {
        var original = await ClaimAsync(900, previous: null);
        await RequestChangesAsync(original);
        var first = await ClaimAsync(880, original);
        var second = await ClaimAsync(780, original);
        (await ann.TextAsync("/approvals/" + first)).ShouldNotContain("Another new version");
        (await ann.TextAsync("/approvals/" + second)).ShouldContain("Another new version of the rejected request is already pending");

        (await ann.CallAsync(HttpMethod.Post, $"/api/approvals/{first}/approve")).Status.ShouldBe(200);

        (await ann.TextAsync("/approvals/" + second)).ShouldContain("Another new version of the rejected request was already approved");

        Task<string> ClaimAsync(int amount, string? previous) => CreateAsync(new
        {
            title = $"Claim of {amount}",
            approvers = new[] { Ann },
            context = new { amount },
            tags = previous is null ? null : new Dictionary<string, string> { ["previous-request"] = previous },
        });
    }

    [Theory]
    [InlineData("value-0", "lost", "Must be one of: broken, stolen.")]
    [InlineData("value-1", "12", "Must match the pattern")]
    [InlineData("value-1", "", "This input is required.")]
    public async Task Form_field_has_its_own_control_and_validation(string field, string typed, string error)
    {
        var id = await ClaimDeviceAsync();
        (await ann.GetAsync(AddressOf(id))).Text.ShouldMatch("(?s)<select name=\"value-0\".*selected>broken<.*>stolen<");

        var refused = await RequestChangesAsync(id, (field, typed));

        refused.Status.ShouldBe(422);
        refused.VisibleText().ShouldContain(error);
        (await RequestChangesAsync(id, ("value-0", "stolen"))).Status.ShouldBe(303);
        (await rita.TextAsync("/approvals/new?from=" + id)).ShouldContain("The form has the suggested values");
    }

    [Fact]
    public async Task Request_again_says_when_the_form_does_not_accept_a_suggested_value()
    {
        var id = await ClaimDeviceAsync();
        var body = new { reason = Feedback, changesRequested = true, suggestion = new JsonObject { ["/cause"] = "lost" } };
        (await ann.CallAsync(HttpMethod.Post, $"/api/approvals/{id}/reject", body)).Status.ShouldBe(200);

        (await rita.TextAsync("/approvals/new?from=" + id)).ShouldContain("The form doesn't accept every suggested value");
    }

    private async Task<string> ClaimDeviceAsync()
    {
        using var root = await shared.Site.SignedInAsync($"root-{suffix}@company.com", "operator");
        object[] form =
        [
            new { name = "cause", type = "choice", choices = new[] { "broken", "stolen" } },
            new { name = "serial", pattern = "^SN", required = true },
        ];
        var policy = new { requesters = new[] { $"user:rita-{suffix}@company.com" }, approvers = new[] { Ann }, form };
        (await root.CallAsync(HttpMethod.Put, "/api/policies/device-" + suffix, policy)).Status.ShouldBe(201);
        return await CreateAsync(new { title = "New phone", context = new { cause = "broken", serial = "SN1" } });
    }

    private static string AddressOf(string id) => $"/approvals/{id}/request-changes";

    private async Task<BrowserResponse> RequestChangesAsync(string id, params (string Name, string Value)[] typed) =>
        await ann.SubmitAsync(await ann.GetAsync(AddressOf(id)), AddressOf(id), new[] { ("comment", Feedback) }.With(typed));

    private async Task<JsonElement> ReadAsync(string id) => (await rita.GetAsync("/api/approvals/" + id)).Json;

    /// <summary>Each call has another title, as an agent's corrected call has.</summary>
    private Task<string> CallAsync(string arguments, string name = "refund", string? previous = null) => CreateAsync(new
    {
        title = $"Call {Guid.NewGuid():N}",
        approvers = new[] { Ann },
        workflowId = "agent-" + suffix,
        context = new { toolCall = new { name, arguments = JsonNode.Parse(arguments) } },
        tags = previous is null ? null : new Dictionary<string, string> { ["previous-request"] = previous },
    });

    private async Task<string> CreateAsync(object body)
    {
        var created = await rita.CallAsync(HttpMethod.Post, "/api/approvals", body);
        created.Status.ShouldBe(201, created.Text);
        return created.Json.GetProperty("id").GetString()!;
    }
}
