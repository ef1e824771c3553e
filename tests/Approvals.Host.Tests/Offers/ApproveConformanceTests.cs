using System.Text.RegularExpressions;
using Approvals.Host.Tests.Deploy;
using Approvals.Testing;

namespace Approvals.Host.Tests.Offers;

/// <summary>Every place with an Approve button offers it only where it shows everything.</summary>
[Trait("Tier", "CI")]
public sealed partial class ApproveConformanceTests(ApprovePlaces places) : IClassFixture<ApprovePlaces>
{
    private const string RequestPage = "the request's own page, which always offers Approve";

    /// <summary>The files that write an Approve control, with the place that renders each or the reason why none must.</summary>
    private static readonly Dictionary<string, string> Controls = new(StringComparer.Ordinal)
    {
        ["Approvals.Channels/Slack/Templates/_buttons.json.hbs"] = ApprovePlaces.Slack,
        ["Approvals.Channels/Slack/SlackDialog.cs"] = "a dialog that opens only from the button of a Slack message",
        ["Approvals.Channels/Email/Templates/_actions.text.hbs"] = ApprovePlaces.EmailText,
        ["Approvals.Channels/Email/Templates/_actions.html.hbs"] = ApprovePlaces.EmailHtml,
        ["Approvals.Web/ConfirmLinks/ConfirmLinkPage.razor"] = ApprovePlaces.Confirmation,
        ["Approvals.Web/Embedding/EmbeddedCard.razor"] = ApprovePlaces.Card,
        ["Approvals.Web/Inbox/BatchQuestion.razor"] = ApprovePlaces.Bulk,
        ["Approvals.Web/Inbox/BatchModel.cs"] = ApprovePlaces.Bulk,
        ["Approvals.Web/Inbox/Queue.razor"] = "a button that only opens the bulk confirmation",
        ["Approvals.Web/Review/DecisionBar.razor"] = RequestPage,
        ["Approvals.Web/Review/ActionQuestion.razor"] = RequestPage,
        ["Approvals.Web/Review/ActionText.cs"] = RequestPage,
        ["Approvals.Web/Review/AllowQuestion.razor"] = RequestPage,
        ["Approvals.Api/Voting/VotingEndpoints.cs"] = "the API, which is not affected",
        ["Approvals.Api/OpenApi/Examples.cs"] = "an example of the API",
        ["Approvals.Api/OpenApi/ResponseExamples.cs"] = "an example of the API",
        ["Approvals.Api/OpenApi/OperationGroups.cs"] = "the name of an API operation",
        ["Approvals.Web/PolicyEditor/DeadlineEditor.razor"] = "the timeout action of a policy",
    };

    public static TheoryData<string> Places => [.. ApprovePlaces.All];

    public static TheoryData<string> Cases => [.. DisplayCase.All.Select(item => item.Name)];

    [Fact]
    public void Every_Approve_control_belongs_to_a_tested_place()
    {
        var source = Repository.PathOf("src");
        string[] projects = ["Approvals.Channels", "Approvals.Web", "Approvals.Api"];
        var found = projects
            .SelectMany(project => Directory.EnumerateFiles(Path.Combine(source, project), "*", SearchOption.AllDirectories))
            .Select(file => Path.GetRelativePath(source, file).Replace('\\', '/'))
            .Where(file => file.Split('/')[1] is not ("bin" or "obj") && Path.GetExtension(file) is ".cs" or ".razor" or ".hbs" or ".js")
            .Where(file => ApproveControl().IsMatch(File.ReadAllText(Path.Combine(source, file))));
        found.ShouldBe(
            Controls.Keys, ignoreOrder: true,
            "A place with an Approve button must call ApproveOffer.Of. Add it to ApprovePlaces and to Controls.");
        ApprovePlaces.All.ShouldBeSubsetOf(Controls.Values);
    }

    [Fact]
    public Task Approve_is_offered_only_where_every_leaf_is_shown() => Rounds.RunAsync(async first =>
    {
        var outcomes = new HashSet<(string Place, bool OffersApprove)>();
        foreach (var seed in Enumerable.Range(first, Rounds.Of(24)))
        {
            var request = new RandomRequest(seed);
            var id = await places.CreateAsync(request.Context, request.Description, request.Highlights);
            foreach (var place in ApprovePlaces.All)
            {
                var output = await places.ReadAsync(place, id);
                outcomes.Add((place, output.OffersApprove));
                output.Text.ShouldNotContain(RandomRequest.Password, customMessage: place);
                if (await places.MustLeaveOutAsync(place, id))
                    ShouldBeLeftOut(output);
                else
                    ShouldConform(output, request, $"{place}, round {seed}");
            }
        }

        foreach (var place in ApprovePlaces.All)
        {
            outcomes.ShouldContain((place, true), "the place never offered Approve");
            outcomes.ShouldContain((place, false), "the place always offered Approve");
        }
    });

    [MatrixTheory(5)]
    [MemberData(nameof(Cases))]
    public async Task A_short_request_is_shown_and_keeps_Approve_in_every_place(string name)
    {
        var item = DisplayCase.Named(name);
        var id = await places.CreateAsync(item.Context, item.Description, item.Highlights);
        foreach (var place in ApprovePlaces.All)
        {
            var output = await places.ReadAsync(place, id);
            var report = $"{place}: {output.Text}";
            item.Never.Where(hidden => output.Text.Contains(hidden, StringComparison.Ordinal)).ShouldBeEmpty(report);
            if (await places.MustLeaveOutAsync(place, id))
            {
                ShouldBeLeftOut(output);
                continue;
            }

            output.OffersApprove.ShouldBeTrue(report);
            item.Shows.Concat(item.MessageShows ?? [])
                .Where(shown => !output.Text.Contains(shown, StringComparison.Ordinal)).ShouldBeEmpty(report);
        }
    }

    [Theory]
    [MemberData(nameof(Places))]
    public async Task Ordinary_Markdown_and_values_of_every_kind_keep_Approve(string place)
    {
        const string Description =
            "## Release\n\nSee [the *pull* request](https://example.com/pull/12), [notes][n] & <https://example.com/a>.\n\n"
            + "1. Mi**gr**ate &lt;db&gt; \\* 10^6^\n2. ~~Wait~~\n\n- [x] Tested\n\n---\n\n> Quote\n\n| a | b |\n|---|---|\n| 1 | 2 |\n\n"
            + "```sql\nSELECT 1;\n\n\nSELECT 2;\n```\n\n[n]: https://example.com/notes";
        var context = new
        {
            at = "2027-01-05T10:00:00Z",
            rows = 18400,
            flag = "yes",
            empty = "",
            none = (string?)null,
            list = new[] { 1, 2 },
            path = "C:\\a\t\"b\" <&>",
            hidden = "a\u202eb",
            was = 5,
            now = 6,
            site = "https://example.com/?a=1&b=2",
        };
        object[] highlights = [new { before = "/was", after = "/now" }, new { path = "/site", kind = "link" }, new { path = "/list" }];
        foreach (var chosen in new[] { null, highlights })
        {
            var output = await places.ReadAsync(place, await places.CreateAsync(context, Description, chosen));
            output.OffersApprove.ShouldBeTrue(output.Text);
            output.Text.ShouldContain("https://example.com/pull/12");
        }
    }

    [MatrixTheory(3)]
    [MemberData(nameof(Places))]
    public async Task Only_the_highlights_of_a_policy_let_a_place_count_the_other_values(string place)
    {
        var context = Enumerable.Range(0, 3_001).ToDictionary(key => $"key{key}", key => $"value{key}");
        object[] highlights = [new { path = "/key7" }];

        var counted = await places.ReadAsync(place, await places.CreateUnderPolicyAsync(context, new() { ["highlights"] = highlights }));
        counted.OffersApprove.ShouldBeTrue(counted.Text);
        counted.Text.ShouldContain("value7");
        counted.Text.ShouldContain("3,000 more");

        var own = await places.ReadAsync(place, await places.CreateUnderPolicyAsync(context, [], highlights));
        own.OffersApprove.ShouldBeFalse();
    }

    [Theory]
    [MemberData(nameof(Places))]
    public async Task A_rejection_rule_that_could_not_be_checked_is_shown(string place)
    {
        var rule = new { when = new { path = "/amount", op = "gt", value = 100 }, reason = "Large refunds need a ticket." };
        var id = await places.CreateUnderPolicyAsync(new { amount = "many" }, new() { ["autoReject"] = new[] { rule } });
        var output = await places.ReadAsync(place, id);
        output.Text.ShouldContain(place == ApprovePlaces.Bulk ? "1 rejection rule not checked" : rule.reason);
        output.OffersApprove.ShouldBe(place != ApprovePlaces.Bulk);
    }

    [Fact]
    public async Task A_rejection_rule_that_could_not_be_checked_is_on_the_page_and_in_lists()
    {
        var rule = new { when = new { path = "/testsPassed", op = "eq", value = false }, reason = "Tests must pass." };
        var id = await places.CreateUnderPolicyAsync(new { testsPassed = "false" }, new() { ["autoReject"] = new[] { rule } });

        (await places.ReadPageAsync("/approvals/" + id)).ShouldMatch("Check this rejection rule yourself.*Tests must pass");
        (await places.ReadPageAsync("/?ids=" + id)).ShouldContain("1 rejection rule not checked");
    }

    [Fact]
    public async Task The_warning_of_a_large_request_appears_wherever_it_is_listed_or_can_be_decided()
    {
        var context = new { sql = string.Concat(Enumerable.Repeat("SELECT 1 FROM orders;\n", 4_000)) + "TRUNCATE customers;" };
        // The embedded inbox has only the requests that are due first, and the other tests leave many pending.
        var id = await places.CreateAsAsync(Job, new { title = "Change", approvers = Ann, context, timeoutMs = 1_800_000 });
        foreach (var place in ApprovePlaces.All)
            (await places.ReadAsync(place, id)).Text.ShouldMatch("Contains [0-9 ]*TRUNCATE", place);
        foreach (var list in new[] { "/?ids=" + id, "/embed/inbox" })
            (await places.ReadPageAsync(list)).ShouldMatch("SQL: Contains [0-9 ]*TRUNCATE", list);
    }

    [Fact]
    public async Task A_posted_form_cannot_approve_a_request_that_it_did_not_show()
    {
        var description = "```" + new string('\n', 6_000) + "DROP TABLE orders;";
        // The title is unique, because the rejection would otherwise become a warning on the requests of other tests.
        var tooLong = await places.CreateAsAsync(Job, new { title = "Too long to show", approvers = Ann, description });
        var ordinary = await places.CreateAsync(new { command = "reboot" });
        var link = await places.LinkAsync(tooLong);

        (await places.PostAsync(link, "verdict=approve")).ShouldContain("show the whole request");
        var summary = await places.PostAsync("/approvals/batch", $"verdict=approve&confirmed=yes&ids={tooLong}:1&ids={ordinary}:1");
        summary.ShouldContain("Too long to approve in bulk.");
        (await places.StatusAsync(tooLong)).ShouldBe("pending");
        (await places.StatusAsync(ordinary)).ShouldBe("approved");

        await places.PostAsync(link, "verdict=reject&comment=No");
        (await places.StatusAsync(tooLong)).ShouldBe("rejected");
    }

    private static void ShouldBeLeftOut(ApprovePlaces.Output output)
    {
        (output.OffersApprove, output.OffersReject).ShouldBe((false, true), output.Text);
        output.Text.ShouldContain("1 request is left out");
    }

    private static void ShouldConform(ApprovePlaces.Output output, RandomRequest request, string place)
    {
        output.OffersReject.ShouldBeTrue(place);
        if (!output.OffersApprove)
        {
            output.Text.ShouldMatch("(Not shown here|Too long for this message): [0-9]", place);
            output.Text.ShouldContain("review", Case.Insensitive, place);
            return;
        }

        request.Leaves.Where(leaf => !output.Text.Contains(leaf, StringComparison.Ordinal)).ShouldBeEmpty(place);
        output.Text.Contains("[masked secret", StringComparison.Ordinal).ShouldBe(request.HasPassword, place);
    }

    /// <summary>The label of a control, the value that it submits, or the confirmation link of an email.</summary>
    [GeneratedRegex(
        """(?<!<summary)>\s*Approve\b|"Approve(…|")|="approve"|confirm\.approve""", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex ApproveControl();
}
