using System.Text.Json;
using Approvals.Domain.Creation;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Notifications;
using Approvals.Domain.Requests;
using Approvals.Domain.Routing;

namespace Approvals.Domain.Tests.Routing;

public sealed class RoutingTests
{
    private const string Large = """{"path":"/amount","op":"gt","value":10000}""";
    private const string Destroys = """{"some":"/changes","where":{"path":"/action","op":"eq","value":"delete"}}""";

    [Theory]
    [InlineData(Large, """{"amount":12400}""", "CFO approval is required because amount (12,400) is over 10,000.")]
    [InlineData(Large, """{"amount":9999.5}""", "CFO approval is not required because amount (9,999.5) is not over 10,000.")]
    [InlineData(Large, "{}", "CFO approval is required because amount is missing.")]
    [InlineData(Large, """{"amount":"5"}""", "CFO approval is required because amount (\"5\") cannot be compared with 10,000.")]
    [InlineData($$"""{"not":{{Large}}}""", """{"amount":5}""", "CFO approval is required because amount (5) is not over 10,000.")]
    [InlineData($$"""{"any":[{{Large}},{"path":"/vip","op":"exists"}]}""", """{"amount":5,"vip":1}""", "CFO approval is required because vip is present.")]
    [InlineData($$"""{"all":[{{Large}},{"path":"/vip","op":"exists"}]}""", """{"amount":20000}""", "CFO approval is not required because vip is missing.")]
    [InlineData(Destroys, """{"changes":[{"action":"add"},{"action":"delete"}]}""", "CFO approval is required because changes / 1 / action is \"delete\".")]
    [InlineData(Destroys, """{"changes":[{"action":"add"}]}""", "CFO approval is not required because no entry of changes matches (action is \"delete\").")]
    [InlineData(Destroys, """{"changes":[]}""", "CFO approval is not required because changes is empty.")]
    [InlineData(Destroys, """{"changes":7}""", "CFO approval is required because changes is not a list.")]
    public void Explanation_names_the_values_that_determined_the_result(string when, string context, string expected) =>
        StageRoutingView.Of(Routed(Stages(when), context))!.ShouldHaveSingleItem().Explanation.ShouldBe(expected);

    [Theory]
    [InlineData("""{"some":"/a"}""", "must have where")]
    [InlineData($$"""{"some":"/a","every":"/a","where":{{Large}}}""", "either some or every")]
    [InlineData($$"""{"some":"a","where":{{Large}}}""", "JSON Pointer to a list")]
    [InlineData($$$"""{"some":"/a","where":{"every":"/b","where":{{{Destroys}}} }}""", "at most 2 levels")]
    public void Invalid_condition_is_reported_for_its_field(string when, string message)
    {
        Validate(Stages(when), "{}").Errors["stages[1].when"].Single().ShouldContain(message);
        Validate($$""" "autoReject":[{"when":{{when}},"reason":"No"}]""", "{}").Errors["autoReject[0].when"].Single().ShouldContain(message);
    }

    [Fact]
    public void Skipped_stage_does_not_deny_an_approval_that_another_stage_requires()
    {
        var request = Routed(Stages(Large).Replace("user:ann", "group:cfo", StringComparison.Ordinal), """{"amount":5}""");

        StageRoutingView.Of(request)!.Single().Explanation.ShouldBe("The CFO stage does not apply because amount (5) is not over 10,000.");
    }

    [Fact]
    public void Rejection_rule_needs_a_condition_and_a_reason() =>
        Validate(""" "autoReject":[{}]""", "{}").Errors.Keys.ShouldBe(["autoReject[0].reason", "autoReject[0].when"], ignoreOrder: true);

    [Fact]
    public void Timeout_rejects_if_a_rejection_rule_could_not_be_evaluated()
    {
        const string Terms = $$""" "timeoutMs":1000,"timeoutAction":"approve","autoReject":[{"when":{{Large}},"reason":"No"}]""";
        Routed(Terms, """{"amount":1}""").TimeoutAction.ShouldBe(TimeoutAction.Approve);
        Routed(Terms, "{}").TimeoutAction.ShouldBe(TimeoutAction.Reject);
    }

    [Theory]
    [InlineData("""{"amount":"many"}""", "Too large")]
    [InlineData("""{"amount":1}""")]
    public void Approval_and_its_list_item_name_the_unchecked_rejection_rules(string context, params string[] expected)
    {
        var approval = Given(Requested(Routed($$""" "autoReject":[{"when":{{Large}},"reason":"Too large"}]""", context))).Open();

        ApprovalView.Of(approval, Start).Unchecked.ShouldBe(expected);
        ApprovalView.InList(approval, Start).Unchecked.ShouldBe(expected);
    }

    [Theory]
    [InlineData($$""" "autoReject":[{"when":{{Large}},"reason":"No"}]""", true)]
    [InlineData($$""" "autoApprove":{{Large}}""", false)]
    public void Initiator_is_notified_of_an_automatic_rejection_only(string terms, bool isNotified)
    {
        var created = Given(Requested(Routed(terms, """{"amount":12400}""") with { Initiator = Dora.Self }));

        NotificationRules.ForCommit(null, created.Journal).Count(sent => sent.Recipient == Dora.Self.Text).ShouldBe(isNotified ? 1 : 0);
    }

    [Fact]
    [Trait("Tier", "CI")]
    public void Lists_that_need_too_many_comparisons_are_unknown()
    {
        var comparisons = string.Join(',', Enumerable.Repeat("""{"path":"","op":"eq","value":1}""", 150));
        var entries = string.Join(',', Enumerable.Repeat(0, 10_000));
        Routed(Stages($$$"""{"some":"/a","where":{"any":[{{{comparisons}}}]}}"""), $$"""{"a":[{{entries}}]}""").Stages.Count.ShouldBe(2);
    }

    [Fact]
    public void Erasure_removes_the_values_that_routing_recorded()
    {
        var erased = Given(Requested(Routed(Stages(Large), """{"amount":12400}""")), Cancelled(), Done(Erase(Some.Operator))).Decision();
        ApprovalText.Of(erased).ShouldNotContain("12400");
        StageRoutingView.Of(erased.Request)!.Single().Explanation.ShouldBe("CFO approval is required.");
    }

    [Theory]
    [InlineData($$""" "autoApprove":{{Large}}""", ReplayChange.ApprovesRejected)]
    [InlineData($$""" "autoReject":[{"when":{{Large}},"reason":"No"}]""", ReplayChange.Rejects)]
    [InlineData(""" "approvers":["user:bob"]""", ReplayChange.Reroutes)]
    [InlineData(""" "approvers":["user:ann"],"timeoutAction":"approve" """, ReplayChange.ChangesTerms)]
    [InlineData(""" "approvers":["user:rita"]""", ReplayChange.Refuses)]
    [InlineData($$""" "stages":[{"when":{"not":{{Large}}},"rules":[{"min":1}]}]""", ReplayChange.Refuses)]
    [InlineData(""" "stages":[{"name":"renamed","rules":[{"from":["user:ann"]}]}]""", null)]
    public void Replay_classifies_what_a_draft_would_do_with_a_rejected_request(string draft, ReplayChange? expected)
    {
        var past = Given(Requested(Routed(""" "approvers":["user:ann"]""", """{"amount":12400}""")), Rejected(Ann)).Decision();
        var document = JsonSerializer.Deserialize($"{{{draft}}}", DomainJson.Compact.PolicyDocument)!;
        (ReplayDifference.Of(past, document, new RequestDefaults(), MinimumPolicy.None)?.Change).ShouldBe(expected);
    }

    private static string Stages(string when) => $$""" "stages":[{"rules":[{"from":["user:ann"]}]},{"name":"CFO","when":{{when}},"rules":[{"from":["user:bob"]}]}]""";

    private static ApprovalRequest Routed(string terms, string context) => Validate(terms, context).Request.ShouldNotBeNull();

    private static (ApprovalRequest? Request, IReadOnlyDictionary<string, string[]> Errors) Validate(string terms, string context)
    {
        var draft = JsonSerializer.Deserialize<CreateApprovalRequest>($$"""{"title":"Refund","context":{{context}},{{terms}}}""", JsonSerializerOptions.Web)!;
        return CreateRequestValidator.Validate(draft, Rita.Self, new RequestDefaults());
    }
}
