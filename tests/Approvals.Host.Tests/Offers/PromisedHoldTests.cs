using Approvals.Testing;

namespace Approvals.Host.Tests.Offers;

/// <summary>No place casts a vote under the promise of a hold that has ended. Each test freezes a dedicated server.</summary>
[Trait("Tier", "CI")]
public sealed class PromisedHoldTests : IAsyncLifetime
{
    private const string RequestPage = "request page";

    private static readonly string Root = Tokens.Create("root@example.com", ["operator"], []);
    private static readonly string Job = Tokens.Create("job@example.com", ["requester"], []);
    private static readonly string[] Forms = [RequestPage, ApprovePlaces.Confirmation, ApprovePlaces.Bulk];
    private static readonly string[] Approvers = ["user:ann@example.com", "user:bob@example.com"];

    private readonly ApprovePlaces places = new();

    public Task InitializeAsync() => places.InitializeAsync();

    public Task DisposeAsync() => places.DisposeAsync();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Open_form_casts_no_vote_after_its_hold_has_ended(bool isExempted)
    {
        foreach (var place in Forms)
        {
            var freeze = await FreezeAsync();
            var id = await places.CreateAsAsync(Job, new { title = place, approvers = Approvers });
            var confirm = await OpenAsync(place, id);

            await (isExempted ? ExemptAsync(id) : places.LiftAsync(freeze));

            (await confirm()).ShouldContain("there is new information", customMessage: place);
            (await places.StatusAsync(id)).ShouldBe("pending", place);
            confirm = await OpenAsync(place, id);
            await confirm();
            (await places.StatusAsync(id)).ShouldBe("approved", place);
        }
    }

    [Fact]
    public async Task Concurrent_vote_during_a_freeze_needs_no_second_confirmation()
    {
        await FreezeAsync();
        foreach (var place in Forms)
        {
            var id = await places.CreateAsAsync(Job, new { title = place, approvers = Approvers, requireMinApprovers = 2 });
            var confirm = await OpenAsync(place, id);

            await places.VoteAsync(id, "approve", new { }, "bob@example.com");
            await confirm();

            (await places.ReadPageAsync("/approvals/" + id)).ShouldContain("It has its approvals", customMessage: place);
        }
    }

    [Theory]
    [InlineData(false, "If approved, these requests stay on hold until the freeze", 0)]
    [InlineData(true, "If approved, 2 requests stay on hold until the freeze", 2)]
    public async Task Bulk_approval_explains_a_shared_freeze_once_above_its_rows(bool hasExemption, string sentence, int marks)
    {
        await FreezeAsync();
        List<string> ids = [];
        foreach (var build in Enumerable.Range(1, 3))
            ids.Add(await places.CreateAsAsync(Job, new { title = $"Build {build}", approvers = Approvers, validForMs = build * 60_000 }));
        if (hasExemption)
            await ExemptAsync(ids[0]);

        var html = await places.PostAsync("/approvals/batch", "verdict=approve" + string.Concat(ids.Select(id => $"&ids={id}:1")));

        var form = html[html.IndexOf("<form class=\"confirm\"", StringComparison.Ordinal)..];
        form.ShouldMatch($"(?s){sentence}.*Build 2");
        form.Split("operator can lift").Length.ShouldBe(2);
        form.ShouldNotContain("unless an operator");
        form.Split("The hold above applies").Length.ShouldBe(marks + 1);
        form.ShouldContain("will be rejected after 3 min.");
    }

    [Fact]
    public async Task Bulk_approval_counts_only_the_held_requests_that_it_approves()
    {
        await FreezeAsync();
        List<string> ids = [];
        foreach (var build in Enumerable.Range(1, 4))
            ids.Add(await places.CreateAsAsync(Job, new { title = $"Build {build}", approvers = Approvers, requireComment = build == 4 }));
        await ExemptAsync(ids[0]);

        var html = await places.PostAsync("/approvals/batch", "verdict=approve" + string.Concat(ids.Select(id => $"&ids={id}:1")));

        html.ShouldContain("Approve 3 requests?");
        html.ShouldContain("If approved, 2 requests stay on hold");
    }

    [Fact]
    public async Task Only_confirmations_promise_a_hold_and_every_place_shows_an_exemption()
    {
        await FreezeAsync();
        var id = await places.CreateAsync(new { build = 1 });
        foreach (var place in (string[])[ApprovePlaces.Slack, ApprovePlaces.EmailText, ApprovePlaces.EmailHtml])
            (await places.ReadAsync(place, id)).Text.ShouldNotContain("on hold", customMessage: place);
        foreach (var place in (string[])[ApprovePlaces.Confirmation, ApprovePlaces.Card, ApprovePlaces.Bulk])
            (await places.ReadAsync(place, id)).Text.ShouldContain("An operator can lift the freeze", customMessage: place);

        await ExemptAsync(id);

        (await places.ReadHtmlAsync($"/api/approvals/{id}/vote-warning")).ShouldContain("exempted the request from a freeze");
        foreach (var place in ApprovePlaces.All)
        {
            var output = await places.ReadAsync(place, id);
            output.Text.ShouldContain("exempted the request from a freeze", customMessage: place);
            output.OffersApprove.ShouldBeTrue(place);
        }
    }

    [Fact]
    public async Task Expiry_on_hold_is_disclosed_before_the_vote_and_in_later_messages()
    {
        const string Expiry = "will be rejected after 1 h, unless an operator lifts the freeze";
        await FreezeAsync();
        var id = await places.CreateAsAsync(Job, new { title = "Payroll", approvers = Approvers, validForMs = 3_600_000 });
        (await places.ReadPageAsync("/approvals/" + id)).ShouldContain(Expiry);
        foreach (var place in (string[])[ApprovePlaces.Confirmation, ApprovePlaces.Card, ApprovePlaces.Bulk])
            (await places.ReadAsync(place, id)).Text.ShouldContain(Expiry, customMessage: place);

        await places.VoteAsync(id, "approve", new { });

        (await places.ReadAsync(ApprovePlaces.Slack, id)).Text.ShouldContain("has its approvals, but will be rejected on");
    }

    [Fact]
    public async Task Every_confirmation_describes_the_freeze_once_and_in_the_same_words()
    {
        const string Hold = "If approved, it goes on hold and will be rejected after 1 h, "
            + "unless an operator lifts the freeze (“Outage”) or exempts the request.";
        await FreezeAsync();
        var id = await places.CreateAsAsync(Job, new { title = "Payroll", approvers = Approvers, validForMs = 3_600_000 });

        List<string> texts = [await places.ReadPageAsync("/approvals/" + id)];
        foreach (var place in ApprovePlaces.All.Except([ApprovePlaces.Slack, ApprovePlaces.EmailText, ApprovePlaces.EmailHtml]))
            texts.Add((await places.ReadAsync(place, id)).Text);

        foreach (var text in texts)
        {
            text.ShouldContain(Hold);
            text.Split("on hold").Length.ShouldBe(2, text);
        }
    }

    [Fact]
    public async Task Page_after_a_vote_by_email_names_the_rejection_that_comes_first()
    {
        await FreezeAsync();
        var id = await places.CreateAsAsync(Job, new { title = "Payroll", approvers = Approvers, validForMs = 3_600_000 });
        var confirm = await OpenAsync(ApprovePlaces.Confirmation, id);

        (await confirm()).ShouldContain("It has its approvals, but will be rejected on");
    }

    [Fact]
    public async Task Bulk_approval_during_a_freeze_does_not_wait_for_other_approvers()
    {
        await FreezeAsync();
        var confirm = await OpenAsync(ApprovePlaces.Bulk, await places.CreateAsAsync(Job, new { title = "Pay", approvers = Approvers }));

        (await confirm()).ShouldContain("<p>1 request is on hold.</p>");
    }

    private async Task<string> FreezeAsync() =>
        (await places.CallAsync(Root, "/api/freezes", new { reason = "Outage" })).Expect(201).String("id");

    private Task ExemptAsync(string id) => places.ActAsAsync(Root, id, "exempt", new { reason = "Hotfix" });

    /// <returns>A function that submits the form.</returns>
    private async Task<Func<Task<string>>> OpenAsync(string place, string id)
    {
        var path = place switch
        {
            RequestPage => $"/approvals/{id}/approve",
            ApprovePlaces.Bulk => "/approvals/batch",
            _ => await places.LinkAsync(id),
        };
        var form = $"verdict=approve&ids={id}:1";
        var html = await (place == ApprovePlaces.Confirmation ? places.ReadHtmlAsync(path) : places.PostAsync(path, form));
        var keys = html.Split("name=\"notices\"")[1].Split('>')[0].Split('"').ElementAtOrDefault(1) ?? "";
        return () => places.PostAsync(path, $"{form}&confirmed=yes&notices={Uri.EscapeDataString(keys)}");
    }
}
