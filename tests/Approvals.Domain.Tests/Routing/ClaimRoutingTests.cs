using System.Text.Json;
using Approvals.Domain.Json;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Domain.Routing;
using Approvals.Domain.Tests.NamedPolicies;

namespace Approvals.Domain.Tests.Routing;

/// <summary>Requests under a policy that reads the verified ref. Their context always names the main branch.</summary>
public sealed class ClaimRoutingTests
{
    private const string IsMain = "{'claim':'/ref','op':'eq','value':'main'}";
    private const string NotMain = "{'not':" + IsMain + "}";
    private const string Stages = "'stages':[{'rules':[{'min':1}]},{'name':'Security','when':" + NotMain + ",'rules':[{'min':1}]}]";
    private const string Approves = "'autoApprove':" + IsMain;
    private const string Rejects = "'autoReject':[{'when':" + NotMain + ",'reason':'No'}]";

    [Theory]
    [InlineData("main", 1, "is not required because verified claim ref is \"main\".")]
    [InlineData("fix", 2, "is required because verified claim ref (\"fix\") is not \"main\".")]
    [InlineData(null, 2, "is required because the request has no verified claims (it was not created with a workload token).")]
    public void Stage_is_skipped_only_for_the_verified_ref(string? gitRef, int stages, string explanation)
    {
        var request = Admit(Stages, gitRef);

        request.Stages.Count.ShouldBe(stages);
        request.UsesClaims.ShouldBeTrue();
        StageRoutingView.Of(request)!.Single().Explanation.ShouldBe("Security approval " + explanation);
    }

    [Theory]
    [InlineData(Approves, "main", Outcome.Approved)]
    [InlineData(Approves, "fix", null)]
    [InlineData(Approves, null, null)]
    [InlineData(Rejects, "main", null)]
    [InlineData(Rejects, "fix", Outcome.Rejected)]
    [InlineData(Rejects + ",'autoApprove':{'path':'/ref','op':'exists'}", null, null)]
    public void Rule_decides_only_by_the_verified_ref(string policy, string? gitRef, Outcome? expected)
    {
        var request = Admit(policy, gitRef);
        var sent = JsonSerializer.Serialize(request, DomainJson.Compact.ApprovalRequest);

        var onOtherNode = JsonSerializer.Deserialize(sent, DomainJson.Compact.ApprovalRequest)!;

        (AutomaticDecision.Of(request)?.Outcome).ShouldBe(expected);
        (AutomaticDecision.Of(onOtherNode)?.Outcome).ShouldBe(expected);
    }

    [Fact]
    public void Rejection_rule_is_unchecked_without_a_workload() => UncheckedRule.ReasonsOf(Admit(Rejects, null)).ShouldBe(["No"]);

    [Fact]
    public void Result_of_auto_approval_is_not_reused_without_its_workload() =>
        AutomaticDecision.Of(Admit(Approves, "main") with { Workload = null }).ShouldBeNull();

    [Fact]
    public void Erasure_removes_the_claims_that_routing_recorded()
    {
        var request = Admit($"{Stages},'autoReject':[{{'when':{IsMain},'reason':'No'}}]", "private-branch");

        var erased = Given(Requested(request), Rejected(Ann), Done(Erase(Some.Operator))).Decision();

        ApprovalText.Of(erased).ShouldNotContain("private-branch");
        StageRoutingView.Of(erased.Request)!.Single().Explanation.ShouldBe("Security approval is required.");
    }

    [Fact]
    public void Erased_automatic_approval_keeps_the_claims_that_idempotency_keys_depend_on() =>
        Given(Requested(Admit(Approves, "main")), Done(Erase(Some.Operator))).Decision().Request.UsesClaims.ShouldBeTrue();

    [Theory]
    [InlineData(Approves, "main", ReplayChange.ApprovesRejected)]
    [InlineData(Approves, null, null)]
    [InlineData(Rejects, "fix", ReplayChange.Rejects)]
    [InlineData(Stages, "main", null)]
    [InlineData(Stages, null, ReplayChange.Reroutes)]
    public void Replay_reads_the_recorded_claims(string draft, string? gitRef, ReplayChange? expected)
    {
        var past = Given(Requested(Admit("", gitRef)), Rejected(Ann)).Decision();

        var difference = ReplayDifference.Of(past, Policy(draft).Document, new RequestDefaults(), MinimumPolicy.None);

        (difference?.Change).ShouldBe(expected);
    }

    private static NamedPolicy Policy(string members) =>
        JsonSerializer.Deserialize($"{{{members.Replace('\'', '"')}}}", DomainJson.Compact.PolicyDocument)!.Named("deploy");

    /// <param name="gitRef">Null for a request without a workload.</param>
    private static ApprovalRequest Admit(string policy, string? gitRef)
    {
        var workload = gitRef is null ? null : new Workload("https://issuer.test", new RawJson($$"""{"ref":"{{gitRef}}"}"""), "run");
        var draft = new CreateApprovalRequest { Title = "Deploy", Policy = "deploy", Context = new RawJson("""{"ref":"main"}""") };
        return new PolicySet([Policy(policy)]).Ask(draft, Policies.Ci with { Workload = workload }).Request.ShouldNotBeNull();
    }
}
