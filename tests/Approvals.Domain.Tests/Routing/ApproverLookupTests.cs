using Approvals.Domain.Allowances;
using Approvals.Domain.Creation;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Domain.Routing;

namespace Approvals.Domain.Tests.Routing;

public sealed class ApproverLookupTests
{
    private const string Owners = "{'stages':[{'rules':[{'from':['Group:Owners-of-e{/projectName}'],'fallback':['group:platform']}]}]}";

    private const string LeadThenCfo = """
        {'stages':[
          {'rules':[{'from':['user:ann'],'fallback':['user:carl']}]},
          {'rules':[{'from':['user:bob'],'fallback':['user:dora']}]}]}
        """;

    private static readonly Caller Pipeline = new(Principal.Service("ci"), [], Roles.Requester);

    [Theory]
    [InlineData("{'projectName':'Shop'}", "group:owners-of-eshop")]
    [InlineData("{'projectName':'../admins'}", "group:owners-of-e../admins")]
    [InlineData("{'projectName':'\\u0301shop'}", "group:platform")]
    [InlineData("{'projectName':'shop\\n'}", "group:platform")]
    [InlineData("{'projectName':''}", "group:platform")]
    [InlineData("{'projectName':7}", "group:owners-of-e7")]
    [InlineData("{'projectName':7.5}", "group:platform")]
    [InlineData("{'projectName':['shop']}", "group:platform")]
    [InlineData("{'projectname':'shop'}", "group:platform")]
    public void Context_value_cannot_leave_the_prefix_of_its_group(string context, string expected) =>
        ApproversOf(PolicyJson.Admit(PolicyJson.Parse(Owners), context)).ShouldBe(expected);

    [Fact]
    public void Approvers_see_the_value_that_chose_them_and_why_a_fallback_was_used()
    {
        var policy = PolicyJson.Parse(Owners);

        NotesOf(PolicyJson.Admit(policy, "{'projectName':'shop'}")).ShouldContain("is “shop”");
        NotesOf(PolicyJson.Admit(policy)).ShouldContain("in place of the group owners-of-e{/projectName}, because");
    }

    [Theory]
    [InlineData("{'from':['manager']}", "stages[0].rules[0].fallback")]
    [InlineData("{'from':['manager'],'fallback':[]}", "stages[0].rules[0].fallback")]
    [InlineData("{'from':['manager'],'fallback':['owner']}", "stages[0].rules[0].fallback[0]")]
    [InlineData("{'from':['group:a'],'min':2,'fallback':['user:ann']}", "stages[0].rules[0].fallback")]
    [InlineData("{'fallback':['user:ann']}", "stages[0].rules[0].from")]
    [InlineData("{'from':['group:{/team}'],'fallback':['user:ann']}", "stages[0].rules[0].from[0]")]
    [InlineData("{'from':['user:a{/name}'],'fallback':['user:ann']}", "stages[0].rules[0].from[0]")]
    [InlineData("{'from':['group:a{/b}{/c}'],'fallback':['user:ann']}", "stages[0].rules[0].from[0]")]
    [InlineData("{'from':['group:a{/b'],'fallback':['user:ann']}", "stages[0].rules[0].from[0]")]
    public void Invalid_rule_is_refused_at_its_field(string rule, string field) =>
        PolicyJson.Validate($"{{'stages':[{{'rules':[{rule}]}}]}}").Errors.Keys.ShouldBe([field]);

    [Fact]
    public void Fallback_replaces_an_alternative_whose_approver_is_needed_in_a_later_stage()
    {
        var policy = PolicyJson.Parse("""
            {'stages':[
              {'anyOf':[[{'from':['user:bob'],'fallback':['user:carl']}],[{'from':['user:ann']}]]},
              {'rules':[{'from':['user:bob']}]}]}
            """);

        ApproversOf(PolicyJson.Admit(policy)).ShouldBe("user:carl user:ann user:bob");
    }

    [Fact]
    public void Request_without_a_policy_cannot_use_the_fields()
    {
        var stages = PolicyJson.Parse(LeadThenCfo).Document.Stages;

        var admission = Admission.Of(new CreateApprovalRequest { Title = "Deploy", Stages = stages }, Rita, new([]), new RequestDefaults());

        admission.Errors.Keys.ShouldBe(["stages[0].rules[0].fallback", "stages[1].rules[0].fallback"], ignoreOrder: true);
    }

    [Theory]
    [InlineData("rita", "user:ann user:bob")]
    [InlineData("ann", "user:carl user:bob")]
    [InlineData("bob", "user:ann user:dora")]
    public void Fallback_takes_the_place_of_the_requester(string requester, string expected)
    {
        var starters = new Starters(Person(requester).As(Roles.Requester), null);

        ApproversOf(PolicyJson.Admit(PolicyJson.Parse(LeadThenCfo), starters: starters)).ShouldBe(expected);
    }

    [Fact]
    public void Only_a_verified_initiator_is_replaced_by_the_fallback()
    {
        var policy = PolicyJson.Parse(LeadThenCfo);
        var verified = new Starters(Pipeline, null) { VerifiedInitiator = Ann.Self };

        ApproversOf(PolicyJson.Admit(policy, starters: verified)).ShouldBe("user:carl user:bob");
        PolicyJson.Admit(policy, starters: new(Pipeline, null), initiator: "user:ann").Errors.Keys.ShouldBe(["stages"]);
    }

    [Fact]
    public void Manager_who_is_needed_for_a_later_stage_is_replaced()
    {
        var policy = PolicyJson.Parse(
            "{'stages':[{'rules':[{'from':['manager'],'fallback':['user:carl']}]},{'rules':[{'from':['user:bob']}]}]}");

        ApproversOf(PolicyJson.Admit(policy, starters: ManagedBy(Ann))).ShouldBe("user:ann user:bob");
        ApproversOf(PolicyJson.Admit(policy, starters: ManagedBy(Bob))).ShouldBe("user:carl user:bob");

        static Starters ManagedBy(Caller manager) => new(Rita, null) { Approvers = KnownApprovers.Assumed with { Manager = manager.Self } };
    }

    [Fact]
    public void Allowance_of_one_projects_owners_does_not_cover_another_project()
    {
        var policy = PolicyJson.Parse(Owners[..^1] + ",'allowance':{'sameAs':['/tool'],'uses':5,'forMs':60000}}");

        var calls = new[] { "a", "a", "b" }.Select(name => PolicyJson.Admit(policy, $"{{'tool':'psql','projectName':'{name}'}}").Request!)
            .Select(CoveredCall.Of).ToList();

        calls[1].ShouldNotBeNull().ShouldBe(calls[0]);
        calls[2].ShouldNotBe(calls[0]);
    }

    [Theory]
    [InlineData("{'anyOf':[[{'min':2}],[{'min':3}]]}", true)]
    [InlineData("{'anyOf':[[{'min':2}],[{'min':1}]]}", false)]
    [InlineData("{'shareVotes':true,'rules':[{'min':1},{'min':1}]}", false)]
    [InlineData("{'rules':[{'min':1}]},{'shareVotes':true,'rules':[{'min':1}]}", false)]
    [InlineData("{'shareVotes':true,'rules':[{'min':1}]},{'rules':[{'min':1}]}", true)]
    [InlineData("{'rules':[{'min':2}],'timeoutMs':1000}", false)]
    public void Minimum_policy_counts_different_people_and_checks_stage_timeouts(string stages, bool isAllowed)
    {
        var request = PolicyJson.Admit(PolicyJson.Parse($"{{'stages':[{stages}]}}")).Request!;

        (new MinimumPolicyRule { MinApprovers = 2, MinTimeoutMs = 60_000 }.Violation(request) is null).ShouldBe(isAllowed);
    }

    [Fact]
    public void Progress_names_what_each_alternative_still_needs()
    {
        var policy = PolicyJson.Parse("{'stages':[{'anyOf':[[{'from':['group:legal']}],[{'from':['group:security'],'min':2}]]}]}");

        var pending = Given().When(Create(PolicyJson.Admit(policy).Request!)).When(Approve(Ann.In(Security))).Open();

        var needs = QuorumProgress.Of(pending).Needs!.Select(set => set.Single());
        needs.Select(rule => (rule.From.Single(), rule.Approved, rule.Missing)).ShouldBe([(Legal, 0, 1), (Security, 1, 1)]);
    }

    private static string ApproversOf(Admission admission) => string.Join(' ', admission.Request.ShouldNotBeNull().NamedInRules());

    private static string NotesOf(Admission admission) => StageRoutingView.Of(admission.Request!)!.Single().Explanation;
}
