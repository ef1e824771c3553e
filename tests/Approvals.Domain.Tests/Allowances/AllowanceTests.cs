using Approvals.Domain.Allowances;
using Approvals.Domain.Creation;
using Approvals.Domain.Inputs;
using Approvals.Domain.Json;
using Approvals.Domain.Participants;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Tests.Allowances;

public sealed class AllowanceTests
{
    private const long Hour = 3_600_000;

    private static readonly Caller Ci = new(Principal.Service("ci"), [], Roles.Requester);

    private static readonly ApprovalRequest Request = Asking("""{"tool":"write","path":"/a","text":"one"}""");

    [Fact]
    public void Smallest_figures_of_the_votes_run_from_the_decision()
    {
        var scenario = Given(Asked(Request with { Stages = Some.Request(2).Stages }), Minutes(5)).When(Approve(Ann) with { Allowance = new AllowanceGrant(10, Hour) });
        scenario.ThenState(approval => approval.ShouldBeOfType<Approval.Pending>());
        var allowance = scenario.When(Approve(Bob) with { Allowance = new AllowanceGrant(20, Hour / 2) }).Decision().Allowance.ShouldNotBeNull();
        (allowance.Uses, allowance.ForMs, allowance.Until).ShouldBe((10, Hour / 2, scenario.Now.AddMinutes(30)));
    }

    [Fact]
    public void Where_one_vote_grants_none_there_is_none()
    {
        var both = Request with { Stages = Some.Request(2).Stages };
        Given(Asked(both), Allowed(Ann, 10), Approved(Bob)).Decision().Allowance.ShouldBeNull();
        Given(Asked(both), Approved(Ann), Allowed(Bob, 10)).Decision().Allowance.ShouldBeNull();
        Given(Asked(Request), Approved(Ann)).Decision().Allowance.ShouldBeNull();
        Given(Asked(both), Allowed(Ann, 10), Done(Override(Some.Operator))).Decision().Allowance.ShouldBeNull();
        Given(Asked(both with { TimeoutAction = TimeoutAction.Approve }), Allowed(Ann, 10), Minutes(61), Done(RunDueTimers())).Decision().Allowance.ShouldBeNull();
    }

    [Fact]
    public void Vote_grants_at_most_what_the_policy_offers()
    {
        Given(Asked(Request)).When(Approve(Ann) with { Allowance = new AllowanceGrant(21, Hour) }).ThenRefused(RefusalCode.InvalidRequest).Last!.Refusal!.Errors!.Keys.ShouldBe(["allowance.uses"]);
        Given(Asked(Request)).When(Approve(Ann) with { Allowance = new AllowanceGrant(1, 2 * Hour + 1) }).ThenRefused(RefusalCode.InvalidRequest).Last!.Refusal!.Errors!.Keys.ShouldBe(["allowance.forMs"]);
        Given(Asked(Request with { Allowance = null })).When(Approve(Ann) with { Allowance = new AllowanceGrant(1, 1) }).ThenRefused(RefusalCode.InvalidRequest).Last!.Refusal!.Errors!.Keys.ShouldBe(["allowance"]);
    }

    [Fact]
    public void Each_request_like_it_takes_one_use_until_none_is_left()
    {
        var scenario = Given(Asked(Request), Allowed(Ann, 2));
        scenario.When(Use(1)).Then(AllowanceUsed(Ci));
        scenario.When(Use(1)).ThenUnchanged();
        scenario.When(Use(2)).Then(AllowanceUsed(Ci));
        scenario.When(Use(3)).ThenRefused(RefusalCode.TooMany);
        scenario.When(Use(2)).ThenUnchanged();
    }

    [Fact]
    public void Allowance_that_a_delegate_granted_does_not_cover_the_runs_of_the_delegator()
    {
        var scenario = Given(Asked(Request), DelegatedTo(Ann, Dora), Allowed(Dora, 2));
        scenario.When(Use(1) with { Starters = [Ann.Participant] }).ThenRefused(RefusalCode.SelfApproval);
        scenario.When(Use(1) with { Starters = [Bob.Participant] }).Then(AllowanceUsed(Ci));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Allowance_covers_the_runs_of_a_person_who_rejected_the_granting_request(bool isDelegated)
    {
        var asked = Asked(Request with { RequireMinRejections = 2 });
        var scenario = isDelegated
            ? Given(asked, DelegatedTo(Ann, Dora), Rejected(Dora), Allowed(Bob, 2))
            : Given(asked, Rejected(Ann), Allowed(Bob, 2));

        scenario.When(Use(1) with { Starters = [Bob.Participant] }).ThenRefused(RefusalCode.SelfApproval);
        scenario.When(Use(1) with { Starters = [Ann.Participant] }).Then(AllowanceUsed(Ci));
    }

    [Fact]
    public void Key_takes_one_use_and_finds_it_again()
    {
        var scenario = Given(Asked(Request), Allowed(Ann, 1)).When(Use(1) with { Key = Some.Key("job") }).Then(AllowanceUsed(Ci));
        scenario.When(Use(2) with { Key = Some.Key("job") }).ThenUnchanged().Decision().Allowance!.UseFor(Id(2), Some.Key("job").Scope)!.Approval.ShouldBe(Id(1));
        scenario.When(Use(3) with { Key = Some.Key("other") }).ThenRefused(RefusalCode.TooMany);
    }

    [Theory]
    [InlineData("""{"tool":"write","path":"/a"}""", true)]
    [InlineData("""{"path":"/a","more":[1],"tool":"write"}""", true)]
    [InlineData("""{"tool":"write","path":"/b","text":"one"}""", false)]
    [InlineData("""{"tool":"read","path":"/a"}""", false)]
    [InlineData("""{"tool":"write"}""", false)]
    [InlineData("""{"tool":"write","path":null}""", false)]
    [InlineData("""{"tool":"write","path":["/a"]}""", false)]
    public void Only_the_values_that_the_policy_names_must_be_the_same(string context, bool isCovered) =>
        (CoveredCall.Of(Asking(context)) == CoveredCall.Of(Request)).ShouldBe(isCovered);

    [Fact]
    public void Values_are_compared_in_canonical_form_and_a_missing_one_equals_nothing()
    {
        CoveredCall.Of(Asking("""{"tool":1.0,"path":{"b":1,"a":"é"}}""")).ShouldBe(CoveredCall.Of(Asking("""{"tool":1,"path":{"a":"\u00e9","b":1e0}}""")));
        CoveredCall.Of(Asking("""{"tool":1,"path":null}""")).ShouldNotBeNull();
        CoveredCall.Of(Asking("""{"tool":1}""")).ShouldBeNull();
        Given(Asked(Asking("{}")), Allowed(Ann, 1)).Decision().Allowance.ShouldBeNull("it could serve no request");
    }

    [Fact]
    public void Another_requester_policy_version_or_workflow_is_another_request()
    {
        var call = CoveredCall.Of(Request);
        CoveredCall.Of(Request with { Requester = Principal.Service("other") }).ShouldNotBe(call);
        CoveredCall.Of(Request with { Policy = new PolicyReference("files", 2) }).ShouldNotBe(call);
        CoveredCall.Of(Request with { Policy = new PolicyReference("file", 1) }).ShouldNotBe(call);
        CoveredCall.Of(Request with { WorkflowId = null }).ShouldNotBe(call);
        CoveredCall.Of(Request with { Title = "Another", JobId = "7" }).ShouldBe(call);
        Given(Asked(Request), Allowed(Ann, 1)).When(Use(1, Request with { WorkflowId = "other" })).ThenRefused(RefusalCode.Forbidden);
    }

    [Theory]
    [InlineData("""{"server":"staging"}""", """{"server":"staging"}""", true)]
    [InlineData("""{"server":{"a":1,"b":2},"sandbox":true}""", """{"sandbox":true,"server":{"b":2.0,"a":1}}""", true)]
    [InlineData("""{"server":"staging"}""", """{"server":"production"}""", false)]
    [InlineData("""{"server":"staging"}""", """{"other":1}""", false)]
    [InlineData("""{"other":1}""", """{"server":"production"}""", false)]
    [InlineData("""{"other":1}""", """{"server":null}""", false)]
    [InlineData("""{"sandbox":true}""", """{"sandbox":false}""", false)]
    [InlineData("""{"sandbox":true}""", """{"other":1}""", false)]
    [InlineData("""{"sandbox":true}""", """{"server":true}""", false)]
    [InlineData("""{"commandFiles":[{"name":"a.sh","content":"ls"}]}""", """{"commandFiles":[{"name":"a.sh","content":"ls"}]}""", true)]
    [InlineData("""{"commandFiles":[{"name":"a.sh","content":"ls"}]}""", """{"commandFiles":[{"name":"a.sh","content":"rm"}]}""", false)]
    [InlineData("""{"other":1}""", """{"commandFiles":[{"name":"a.sh","content":"rm"}]}""", false)]
    public void Server_and_sandbox_must_match_even_if_the_policy_does_not_list_them(string granted, string requested, bool isCovered)
    {
        var scenario = Given(Asked(WriteWith(granted)), Allowed(Ann, 1)).When(Use(1, WriteWith(requested)));
        if (isCovered)
            scenario.Then(AllowanceUsed(Ci));
        else
            scenario.ThenRefused(RefusalCode.Forbidden);

        static ApprovalRequest WriteWith(string members) => Asking("""{"tool":"write","path":"/a",""" + members[1..]);
    }

    [Fact]
    public void Request_whose_script_is_not_shown_grants_no_allowance()
    {
        var request = Asking("""{"tool":"write","path":"/a","commandFiles":[{"name":"a.sh","notShown":"it is too large.","runs":true}]}""");
        Given(Asked(request), Allowed(Ann, 1)).Decision().Allowance.ShouldBeNull();
    }

    [Fact]
    public void Stored_digest_keeps_its_released_format() =>
        CoveredCall.Of(Asking("""{"tool":"write","path":"/a","server":"staging","sandbox":true}"""))
            .ShouldBe(Domain.Audit.HashChain.Sha256("service:ci\nfiles 1\n=agent\n\"write\"\n\"/a\""));

    [Fact]
    public void Request_that_needs_an_input_is_never_covered()
    {
        CoveredCall.Of(Request with { Inputs = [new InputDefinition { Name = "ticket", Required = true }] }).ShouldBeNull();
        CoveredCall.Of(Request with { Inputs = [new InputDefinition { Name = "ticket" }] }).ShouldNotBeNull();
    }

    [Fact]
    public void Who_started_the_run_is_not_covered_by_the_own_allowance()
    {
        var scenario = Given(Asked(Request), Allowed(Ann, 2));
        scenario.When(Use(1) with { Starters = [Ann.Participant] }).ThenRefused(RefusalCode.SelfApproval);
        scenario.When(Use(1) with { Starters = [Bob.Participant] }).Then(AllowanceUsed(Ci));
    }

    [Fact]
    public void It_ends_with_its_time_and_the_database_takes_no_use_later()
    {
        var scenario = Given(Asked(Request), Allowed(Ann, 5), Minutes(59)).When(Use(1)).Then(AllowanceUsed(Ci));
        scenario.Last!.NotAfter.ShouldBe(scenario.Decision().Allowance!.Until);
        scenario.After(TimeSpan.FromMinutes(1)).When(Use(2)).ThenRefused(RefusalCode.Expired, AllowanceEnded(AllowanceEnd.Time));
        scenario.Last!.NotBefore.ShouldBe(scenario.Now);
        scenario.When(Use(1)).ThenRefused(RefusalCode.Expired);
    }

    [Fact]
    public void Who_granted_it_the_requester_and_operators_end_it()
    {
        foreach (var caller in new[] { Ann, Ci, Some.Operator })
        {
            var scenario = Given(Asked(Request), Allowed(Ann, 5), Minutes(1)).When(End(caller)).Then(AllowanceEnded(AllowanceEnd.Person));
            scenario.Decision().Allowance!.Until.ShouldBe(scenario.Now);
            scenario.When(End(caller)).ThenUnchanged();
            scenario.When(Use(1)).ThenRefused(RefusalCode.Expired);
        }

        Given(Asked(Request), Allowed(Ann, 5)).When(End(Bob)).ThenRefused(RefusalCode.Forbidden);
        Given(Asked(Request), Allowed(Ann, 5)).When(End(Some.Stranger)).ThenRefused(RefusalCode.NotFound);
        Given(Asked(Request)).When(End(Ci)).ThenRefused(RefusalCode.NotDecided);
        Given(Asked(Request), Approved(Ann)).When(End(Ann)).ThenUnchanged();
    }

    [Fact]
    public void It_ends_with_an_erasure_and_nothing_of_the_context_stays()
    {
        var scenario = Given(Asked(Request), Allowed(Ann, 5)).When(Erase(Some.Operator)).Then(AllowanceEnded(AllowanceEnd.Erasure), Erased(4));
        scenario.Decision().Allowance!.Call.ShouldBeNull();
        scenario.When(Use(1)).ThenRefused(RefusalCode.Expired);
    }

    [Fact]
    public void Name_that_the_granter_shares_starts_no_covered_run_and_goes_with_an_erasure()
    {
        var shared = Principal.User("shared@example.com");
        var ann = Ann with { Person = new Person(Guid.NewGuid(), [new HeldName(Ann.Self, HeldName.Always)]) { Aliases = [new Alias(Guid.NewGuid(), shared, DateTimeOffset.MaxValue)] } };
        var scenario = Given(Asked(Request), Allowed(ann, 5));
        scenario.When(Use(1) with { Starters = [new(shared)] }).ThenRefused(RefusalCode.SelfApproval);
        scenario.When(Use(1) with { Starters = [Bob.Participant] }).Then(AllowanceUsed(Ci));
        scenario.When(Erase(ann with { Roles = Roles.Operator })).Last!.Events.Select(recorded => recorded.Aliases).ShouldBe([null, null]);
        scenario.Decision().Aliases.ShouldBeEmpty();
    }

    [Fact]
    public void It_ends_when_somebody_who_granted_it_may_not_decide_any_more()
    {
        var scenario = Given(Asked(Request), Allowed(Ann, 5));
        scenario.When(Use(1) with { WithoutSay = [Bob.Self] }).Then(AllowanceUsed(Ci));
        scenario.When(Use(2) with { WithoutSay = [Ann.Self] }).ThenRefused(RefusalCode.Forbidden, AllowanceEnded(AllowanceEnd.Rights));
        scenario.When(Use(2)).ThenRefused(RefusalCode.Expired);
    }

    [Fact]
    public void Covered_request_is_approved_by_those_who_allowed_it_and_allows_nothing_itself()
    {
        var create = Create(Request, by: Ci) with { Allowance = new AllowanceReference(Id(9), [Ann.Self]) };
        var approval = Given().When(create).Then(Opened(), Decided(Outcome.Approved, Cause.Allowance)).Decision();
        (approval.Decision.Allowance, approval.Allowance).ShouldBe((Id(9), null));
        approval.Decision.By.ShouldBe([Ann.Self]);
    }

    [Fact]
    public void Condition_of_the_request_is_judged_first()
    {
        var automatic = Request with { AutoApprove = new Domain.Conditions.Condition { Path = "/tool", Op = "exists" } };
        Given().When(Create(automatic, by: Ci) with { Allowance = new AllowanceReference(Id(9), [Ann.Self]) }).Then(Opened(), Decided(Outcome.Approved, Cause.Auto));
    }

    [Fact]
    public void Revoking_the_approval_ends_its_allowance()
    {
        var scenario = Given(Asked(Request), Allowed(Ann, 5), Done(new ApprovalCommand.Revoke(Ann, "Mistake")));
        scenario.Decision().Allowance!.Ended.ShouldBe(AllowanceEnd.Revocation);
        scenario.When(Use(1)).Last!.Refusal.ShouldNotBeNull();
    }

    private static ApprovalRequest Asking(string context) => Some.Request(1) with
    {
        Requester = Ci.Self,
        WorkflowId = "agent",
        Policy = new PolicyReference("files", 1),
        Context = new RawJson(context),
        ContextHash = Some.HashOf(context),
        Allowance = new AllowanceOffer(["/tool", "/path"], 20, 2 * Hour),
    };

    private static PastStep Asked(ApprovalRequest request) => Done(Create(request, by: Ci));

    private static PastStep Allowed(Caller by, int uses) => Done(Approve(by) with { Allowance = new AllowanceGrant(uses, Hour) });

    private static ApprovalCommand.UseAllowance Use(int number, ApprovalRequest? request = null) =>
        new(Ci, Id(number), CoveredCall.Of(request ?? Request)!) { Target = CallTarget.Of(request ?? Request) };

    private static ApprovalCommand.EndAllowance End(Caller caller) => new(caller);

    private static Guid Id(int number) => new(number, 0, 0, new byte[8]);
}
