using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Tests.NamedPolicies;

public sealed class EveryoneTests
{
    private static readonly CreateApprovalRequest Plain = new() { Title = "Taxi" };
    private static readonly CreateApprovalRequest Expense = Plain with { Policy = "expenses" };
    private static readonly Caller Engineer = new(Principal.User("eve"), [Principal.Group("engineering")], Roles.Requester);
    private static readonly Caller Unbound = Engineer with { Groups = [] };
    private static readonly NamedPolicy Production = (Policies.Deploy with { Requesters = ["group:engineering"] }).Named("production");
    private static readonly NamedPolicy Expenses = new PolicyDocument { Everyone = true, Requesters = ["service:cards"] }.Named("expenses");
    private static readonly PolicySet Both = new([Production, Expenses]);

    [Fact]
    public void Every_person_with_the_requester_role_can_name_the_policy()
    {
        foreach (var person in new[] { Engineer, Unbound, Unbound with { ShownGroups = ShownGroups.LeftOut } })
        {
            Both.Ask(Expense, person).Request!.Policy!.Name.ShouldBe("expenses");
            Both.WhyUnavailable("expenses", person).ShouldBeNull();
        }
    }

    [Fact]
    public void Policy_binds_nobody_and_is_never_the_default()
    {
        Both.Ask(Plain, Engineer).Request!.Policy!.Name.ShouldBe("production");
        Both.Ask(Plain, Unbound).Request!.Policy.ShouldBeNull();
        Both.Ask(Plain, Unbound, isPolicyRequired: true).Refusal.ShouldNotBeNull();
        Both.Ask(Plain, Unbound with { ShownGroups = ShownGroups.LeftOut }).Refusal.ShouldNotBeNull();
        new PolicySet([Production with { IsDeleted = true }, Expenses]).Ask(Plain, Engineer).Refusal.ShouldNotBeNull();
    }

    [Theory]
    [InlineData("'autoApprove':{'path':'/amount','op':'le','value':50}", true)]
    [InlineData("'timeoutAction':'approve'", true)]
    [InlineData("'allowSelfApproval':true", true)]
    [InlineData("'allowance':{'sameAs':['/amount'],'uses':5,'forMs':60000}", true)]
    [InlineData("'form':[{'name':'amount','type':'number'}]", true)]
    [InlineData("'approvers':['group:finance']", false)]
    public void Bound_person_runs_nothing_under_an_open_policy_with_a_form_or_without_review(string terms, bool isRefused)
    {
        var open = PolicyJson.Parse($"{{'everyone':true,'requesters':['user:lee'],{terms}}}").Document.Named("expenses");
        var policies = new PolicySet([Production, open]);

        foreach (var context in new[] { """{"amount":1,"command":["deploy"]}""", """{"amount":1,"toolCall":{"name":"Bash"}}""" })
        {
            var run = Expense with { Context = new(context) };
            (policies.Ask(run, Engineer).Refusal is not null).ShouldBe(isRefused);
            (policies.Ask(run, Unbound with { ShownGroups = ShownGroups.LeftOut }).Request is null).ShouldBe(isRefused);
            policies.Ask(run, Unbound).Request.ShouldNotBeNull();
            policies.Ask(run, Engineer with { Self = Principal.User("lee") }).Request.ShouldNotBeNull();
        }

        policies.Ask(Expense with { Context = new("""{"amount":1,"items":["taxi"]}""") }, Engineer).Request.ShouldNotBeNull();
    }

    [Fact]
    public void Service_must_be_listed()
    {
        var unlisted = new PolicySet([new PolicyDocument { Everyone = true }.Named("expenses")]);

        unlisted.Ask(Expense with { Initiator = "user:eve" }).Refusal.ShouldNotBeNull();
        Both.Ask(Plain, Policies.Ci with { Self = Principal.Service("cards") }).Request!.Policy!.Name.ShouldBe("expenses");
    }

    [Fact]
    public void Refusal_explains_the_binding_without_revealing_whether_the_policy_exists()
    {
        var refusal = new PolicySet([Production, new PolicyDocument().Named("expenses")]).Ask(Expense, Engineer).Refusal!;

        refusal.Detail.ShouldContain("You are listed as a requester in production, so you can use only policies that list you or are open");
        new PolicySet([Production]).WhyUnavailable("expenses", Engineer).ShouldBe(refusal.Detail);
    }

    [Fact]
    public void Change_weakens_the_policy_if_it_admits_anyone_new()
    {
        var listed = Expenses.Document with { Everyone = null };

        PolicyWeakening.FieldsOf(listed, Expenses.Document).ShouldBe(["everyone"]);
        PolicyWeakening.FieldsOf(Expenses.Document, listed).ShouldBeEmpty();
        PolicyWeakening.FieldsOf(new() { Everyone = true }, new()).ShouldBe(["everyone"]);
    }
}
