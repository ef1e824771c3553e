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
