using Approvals.Domain.Audit;
using Approvals.Domain.Inputs;
using Approvals.Domain.PersonalData;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Tests.PersonalData;

/// <summary>The command that erases an approval can also take one person out of it.</summary>
public sealed class PersonErasureTests
{
    [Fact]
    public void Approver_gets_another_name_wherever_the_state_has_the_person()
    {
        var approval = Given(Requested(), DelegatedTo(Bob, Ann), Approved(Ann)).When(EraseOf(Ann)).Then(Erased(4)).Decision();
        var alias = Principal.User("(erased)");
        PersonEraser.IsNamed(approval, Ann.Self).ShouldBeFalse();
        approval.Votes.ShouldHaveSingleItem().By.ShouldBe(alias);
        approval.Decision.By.ShouldBe([alias]);
        approval.Delegations.ShouldHaveSingleItem().ShouldSatisfyAllConditions(delegation => delegation.To.ShouldBe(alias), delegation => delegation.From.ShouldBe(Bob.Self));
        approval.Request.Stages.SelectMany(stage => stage.Rules).SelectMany(rule => rule.From).ShouldContain(alias);
        approval.Request.Requester.ShouldBe(Rita.Self);
    }

    [Fact]
    public void Only_the_policy_stays_of_what_the_requester_wrote()
    {
        var written = Request(stages: [new Stage("private", [OneOf(Ann.Self)])]) with
        {
            WorkflowId = "private",
            JobId = "private",
            Tags = new Dictionary<string, string>(StringComparer.Ordinal) { ["private"] = "private" },
            Inputs = [new InputDefinition { Name = "private" }],
            TraceParent = "private",
        };
        var approval = Given(Requested(written), Approved(Ann)).When(EraseOf(Rita)).Decision();
        ApprovalText.Of(approval).ShouldNotContain("private");
        approval.Request.Requester.ShouldBe(Principal.User("(erased)"));
        approval.Request.Stages.ShouldHaveSingleItem().Rules.ShouldHaveSingleItem().From.ShouldBe([Ann.Self]);
    }

    [Fact]
    public void Workflow_and_tags_of_the_requester_stay_if_an_approver_is_erased()
    {
        var written = Request() with { WorkflowId = "deployment", Tags = new Dictionary<string, string>(StringComparer.Ordinal) { ["team"] = "payments" } };
        var request = Given(Requested(written), Approved(Ann)).When(EraseOf(Ann)).Decision().Request;
        (request.WorkflowId, request.Tags["team"]).ShouldBe(("deployment", "payments"));
    }

    [Fact]
    public void Each_person_of_an_approval_gets_a_name_of_its_own()
    {
        var decided = Given(Requested(quorum: 2), Approved(Ann), Approved(Bob), Done(EraseOf(Ann), EraseOf(Rita), EraseOf(Bob))).Decision();
        decided.Votes.Select(vote => vote.By).ShouldBe([Principal.User("(erased)"), Principal.User("(erased 3)")]);
        decided.Request.Requester.ShouldBe(Principal.User("(erased 2)"));
    }

    [Fact]
    public void Person_is_erased_from_an_approval_that_was_erased_before_and_only_once()
    {
        var scenario = Given(Requested(), Approved(Ann), Done(Erase(Operator))).When(EraseOf(Ann));
        scenario.Last!.Events.ShouldHaveSingleItem();
        scenario.When(EraseOf(Ann)).ThenUnchanged();
        scenario.When(EraseOf(Dora)).ThenUnchanged();
    }

    [Fact]
    public void Repeated_erasure_removes_what_an_older_version_kept()
    {
        var scenario = Given(Requested(), Approved(Ann), Done(Erase(Operator)));
        var erased = scenario.Approval!;
        ApprovalRequest[] older = [erased.Request with { Concurrency = "private" }, erased.Request with { Inputs = [new InputDefinition { Name = "account", Default = "private" }] }];
        foreach (var request in older)
            ApprovalText.Of(Decider.Decide(erased.Id, erased with { Request = request }, Erase(Operator), scenario.Now).After).ShouldNotContain("private");
    }

    [Fact]
    public void Journal_does_not_get_the_name()
    {
        var recorded = Given(Requested(), Approved(Ann)).When(EraseOf(Ann)).Last!.Events.Single();
        EventCodec.WritePayload(recorded, "salt").ShouldNotContain(Ann.Self.Text);
    }

    [Fact]
    public void Person_is_not_erased_from_a_pending_approval() => Given(Requested()).When(EraseOf(Ann)).ThenRefused(RefusalCode.NotDecided);

    private static ApprovalCommand.Erase EraseOf(Caller person) => new(Operator, "Asked to be forgotten", person.Self);
}
