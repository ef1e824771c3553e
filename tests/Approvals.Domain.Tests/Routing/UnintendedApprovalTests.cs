using Approvals.Domain.Allowances;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.NamedPolicies.Checks;
using Approvals.Domain.Principals;

namespace Approvals.Domain.Tests.Routing;

/// <summary>Combinations of alternatives and stage timeouts that must not approve with fewer votes than the author expects.</summary>
public sealed class UnintendedApprovalTests
{
    [Theory]
    [InlineData("user:ann", false)]
    [InlineData("group:security", false)]
    [InlineData("user:dora", true)]
    public void Escalation_does_not_let_an_approver_complete_an_easier_alternative(string target, bool isApproved)
    {
        var policy = PolicyJson.Parse($$"""
            {'stages':[{'anyOf':[[{'from':['group:admins']}],[{'from':['group:security'],'min':2}]]}],
             'escalation':[{'afterMs':1000,'to':['{{target}}']}]}
            """);
        var scenario = Given().When(Create(PolicyJson.Admit(policy).Request!)).When(Approve(Person("ann", Security)));

        scenario.After(TimeSpan.FromSeconds(2)).When(RunDueTimers()).Approval.ShouldBeOfType<Approval.Pending>();
        scenario.When(Approve(Person("dora")));

        (scenario.Approval is Approval.Decided { Decision.Outcome: Outcome.Approved }).ShouldBe(isApproved);
    }

    [Theory]
    [InlineData("'from':['group:security'],'when':{'path':'/class','op':'eq','value':'emergency'}", "group:security")]
    [InlineData("'from':['group:sec{/team}'],'fallback':['group:board']", "group:security")]
    [InlineData("'from':['user:ann','user:rita'],'fallback':['group:board']", "user:ann")]
    public void Escalation_does_not_promote_an_approver_whose_rule_was_removed(string rule, string target)
    {
        var policy = PolicyJson.Parse($$"""
            {'stages':[{'anyOf':[[{'from':['group:admins']}],[{ {{rule}},'min':2}]]}],
             'escalation':[{'afterMs':1000,'to':['{{target}}']},{'afterMs':1500,'to':['user:dora']}]}
            """);
        var scenario = Given().When(Create(PolicyJson.Admit(policy).Request!));

        scenario.After(TimeSpan.FromSeconds(2)).When(RunDueTimers()).When(Approve(Person("ann", Security)));

        scenario.Approval.ShouldBeOfType<Approval.Pending>();
        scenario.When(Approve(Person("dora"))).Approval.ShouldBeOfType<Approval.Decided>().Decision.Outcome.ShouldBe(Outcome.Approved);
    }

    [Theory]
    [InlineData("user:carl", false)]
    [InlineData("user:carl@example.org", true)]
    [InlineData("user:car", true)]
    public void Login_of_the_initiator_excludes_an_account_that_was_unknown_at_creation(string initiator, bool canVote)
    {
        var request = PolicyJson.Admit(PolicyJson.Parse("{'approvers':['group:security']}")).Request!;
        var scenario = Given().When(Create(request with { Initiator = Principal.Parse(initiator) }));

        scenario.When(Approve(Person("carl@example.com", Security)));

        (scenario.Approval is Approval.Decided).ShouldBe(canVote);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Timeout_approves_only_after_every_stage_has_had_its_own_time(bool opensWithVote)
    {
        var policy = PolicyJson.Parse("""
            {'timeoutAction':'approve','stages':[
              {'timeoutMs':1000,'rules':[{'from':['user:ann']}]},{'timeoutMs':2000,'rules':[{'from':['user:bob']}]}]}
            """);
        var scenario = Given().When(Create(PolicyJson.Admit(policy).Request!));
        if (opensWithVote)
            scenario.When(Approve(Person("ann")));
        else
            scenario.When(Milliseconds(3_000)).When(RunDueTimers()).Then(StageOpened(1));

        scenario.When(Milliseconds(1_999)).When(RunDueTimers()).ThenUnchanged();
        scenario.When(Milliseconds(1)).When(RunDueTimers()).Then(Decided(Outcome.Approved, Cause.Timeout));
    }

    [Theory]
    [InlineData("", "{'path':'/amount','op':'le','value':10000}", true)]
    [InlineData("", "{'path':'/amount','op':'gt','value':1000}", false)]
    [InlineData("'when':{'path':'/amount','op':'le','value':10000},", "{'path':'/amount','op':'le','value':10000}", false)]
    [InlineData("", "null", false)]
    public void Checker_warns_if_an_amount_can_be_above_every_limit(string ofStage, string ofSecond, bool warns)
    {
        var policy = PolicyJson.Parse($$$"""
            {'stages':[{'rules':[{'from':['user:ann']}]},{ {{{ofStage}}} 'mandatory':true,'anyOf':[
              [{'from':['group:leads'],'when':{'path':'/amount','op':'le','value':1000}}],
              [{'from':['group:vp'],'when':{{{ofSecond}}} }]]}]}
            """);

        PolicyChecker.Check(policy).Any(warning => warning.Code == PolicyWarningCodes.StageCanBeSkipped).ShouldBe(warns);
    }

    [Fact]
    public void Checker_warns_if_a_false_condition_makes_an_alternative_easier()
    {
        var policy = PolicyJson.Parse("""
            {'stages':[{'mandatory':true,'anyOf':[
              [{'from':['group:leads'],'when':{'path':'/emergency','op':'eq','value':true}},{'from':['group:dev']}],
              [{'from':['group:directors']}]]}]}
            """);

        PolicyChecker.Check(policy).ShouldHaveSingleItem().Path.ShouldBe("stages[0].anyOf[0]");
    }

    [Fact]
    public void Stage_inherits_the_length_of_a_timeout_that_approves_but_not_its_deadline()
    {
        const string Policy = """
            {'timeoutAction':'approve','stages':[{'timeoutMs':1000,'rules':[{'from':['user:ann']}]},{'rules':[{'from':['user:bob']}]}]}
            """;
        PolicyJson.Validate(Policy).Errors.Keys.ShouldBeEmpty();
        var request = PolicyJson.Admit(PolicyJson.Parse(Policy)).Request!;
        Given(Requested(request), Milliseconds(999), Approved(Ann)).Open().Deadline.ShouldBe(Start.AddMilliseconds(1_999));
    }

    [Fact]
    public void Granter_who_now_counts_only_for_a_larger_alternative_has_no_say()
    {
        var policy = PolicyJson.Parse("{'stages':[{'anyOf':[[{'from':['group:legal']}],[{'from':['group:security'],'min':2}]]}]}");
        var ann = Person("ann", Legal, Security);
        var approved = Given().When(Create(PolicyJson.Admit(policy).Request!)).When(Approve(ann)).Approval!;

        WithoutSay(Legal).ShouldBeEmpty();
        WithoutSay(Security).ShouldBe([ann.Self]);

        IReadOnlyList<Principal> WithoutSay(Principal group) =>
            GranterRights.WithoutSay(approved, _ => new KnownRights(new HashSet<Principal> { group }, Roles.Approver, Start, true));
    }

    [Fact]
    public void Lookup_without_its_slash_is_refused() =>
        PolicyJson.Validate("{'stages':[{'rules':[{'from':['group:owners-{site}'],'fallback':['group:leads']}]}]}")
            .Errors.Keys.ShouldBe(["stages[0].rules[0].from[0]"]);
}
