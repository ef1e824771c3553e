using System.Reflection;
using Approvals.Application.Cluster;
using Approvals.Application.Commands;
using Approvals.Application.Freezes;
using Approvals.Application.NamedPolicies;
using Approvals.Application.Reading;
using Approvals.Application.Timers;
using Approvals.Domain;
using Approvals.Domain.Creation;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Reporting;
using Approvals.Domain.Requests;
using Approvals.Testing;

namespace Approvals.Host.Tests.Completeness;

/// <summary>Fails for a new event type, decision cause or policy field until someone decides what older nodes do with it.</summary>
public sealed class OlderNodeCompletenessTests
{
    private const string Recipe = "Follow \"Guard against older nodes\" in CONTRIBUTING.md";

    /// <summary>Known to commit 674ea94a, the oldest release that can share a database with this version. Never add to this list.</summary>
    private static readonly string[] OriginalEvents =
    [
        "Requested", "VoteCast", "VoteRetracted", "Delegated", "DelegationRevoked", "Commented", "Reminded", "StageOpened", "Escalated",
        "Decided", "Erased", "Cause.Votes", "Cause.Timeout", "Cause.Auto", "Cause.Cancel", "Cause.Override", "Cause.Unreachable",
    ];

    /// <summary>Known to version 0.1.0, the first release with named policies. Never add to this list.</summary>
    private static readonly string[] OriginalFields =
    [
        "description", "requesters", "audiences", "requireInitiator", "approvers", "requireMinApprovers", "requireMinRejections",
        "stages.name", "stages.rules.from", "stages.rules.min", "allowSelfApproval", "requireComment", "timeoutMs", "timeoutAction",
        "escalation.afterMs", "escalation.to", "remindBeforeMs", "validForMs", "allowance.sameAs", "allowance.uses", "allowance.forMs",
        "autoApprove.all", "autoApprove.any", "autoApprove.not", "autoApprove.path", "autoApprove.op", "autoApprove.value",
        "inputs.name", "inputs.label", "inputs.type", "inputs.pattern", "inputs.choices", "inputs.required", "inputs.default",
        "highlights.path", "highlights.before", "highlights.after", "highlights.label", "highlights.kind", "highlights.currency",
        "notifyUsers", "notifyChannels", "callback",
    ];

    /// <summary>The fields that an older node can safely ignore. Without <c>enforceForm</c>, a form only fills in the context.</summary>
    private static readonly string[] IgnorableFields =
        ["form.name", "form.label", "form.type", "form.pattern", "form.choices", "form.required", "form.default"];

    private static readonly string[] RoutingFields =
    [
        "autoApprove.some", "autoApprove.every", "autoApprove.where", "autoReject.reason",
        .. ConditionFields("autoReject.when"),
        .. ConditionFields("stages.when"),
    ];

    private static readonly string[] AlternativeFields =
    [
        "stages.shareVotes", "stages.timeoutMs", "stages.rules.fallback", "stages.rules.when.claim", "examples.expect.approvers",
        "stages.anyOf.from", "stages.anyOf.min", "stages.anyOf.fallback", "stages.anyOf.when.claim",
        .. ConditionFields("stages.rules.when"),
        .. ConditionFields("stages.anyOf.when"),
    ];

    private static readonly string[] FactFields =
    [
        "everyone", "timeZone", "form.currency",
        "autoApprove.fact", "autoReject.when.fact", "stages.when.fact", "stages.rules.when.fact", "stages.anyOf.when.fact",
        "examples.at", "examples.initiator.name", "examples.initiator.groups", "examples.votes.name", "examples.votes.groups",
    ];

    private static readonly Dictionary<string, NewFeature> GuardedFields =
        new(RoutingFields.Select(field => KeyValuePair.Create(field, NewFeature.Routing))
            .Concat(FactFields.Select(field => KeyValuePair.Create(field, NewFeature.Facts)))
            .Concat(AlternativeFields.Select(field => KeyValuePair.Create(field, NewFeature.Alternatives))), StringComparer.Ordinal)
        {
            ["redeemCauses"] = NewFeature.RedeemCauses,
            ["stages.mandatory"] = NewFeature.StrictPolicies,
            ["enforceForm"] = NewFeature.StrictPolicies,
            ["allowOverride"] = NewFeature.Administration,
            ["maxSignInAgeMs"] = NewFeature.SignInAge,
            ["shareConcurrency"] = NewFeature.Order,
            ["excludeOwner"] = NewFeature.Administration,
            ["autoApprove.claim"] = NewFeature.Workloads,
            ["autoReject.when.claim"] = NewFeature.Workloads,
            ["stages.when.claim"] = NewFeature.Workloads,
            ["examples.name"] = NewFeature.ExactConditions,
            ["examples.context"] = NewFeature.ExactConditions,
            ["examples.claims"] = NewFeature.ExactConditions,
            ["examples.expect.status"] = NewFeature.ExactConditions,
            ["examples.expect.stages"] = NewFeature.ExactConditions,
        };

    /// <summary>For each later event or cause: its feature, and the call without which it cannot happen.</summary>
    private static readonly Dictionary<string, (NewFeature Feature, Func<IOlderVersions, Task> Call)> GuardedEvents =
        new(StringComparer.Ordinal)
        {
            ["Redeemed"] = (NewFeature.NamedPolicies, older => CreateAsync(older, PolicyExamples.For("audiences").Before)),
            ["AllowanceUsed"] = (NewFeature.Allowances, CreateWithAllowanceAsync),
            ["AllowanceEnded"] = (NewFeature.Allowances, CreateWithAllowanceAsync),
            ["Revoked"] = (NewFeature.Revocations, older => SendAsync(older, new ApprovalCommand.Revoke(PolicyExample.Requester, "Wrong"))),
            ["ResultReported"] = (
                NewFeature.Workloads,
                older => SendAsync(older, new ApprovalCommand.ReportResult(PolicyExample.Requester, ResultOutcome.Succeeded))),
            ["Pseudonymized"] = (
                NewFeature.Governance,
                older => SendAsync(older, new ApprovalCommand.Pseudonymize(Some.Operator, Some.Ann.Self, Some.Bob.Self))),
            ["Held"] = (NewFeature.Freezes, CreateWithStartTimeAsync),
            ["HoldChanged"] = (NewFeature.Freezes, StartFreezeAsync),
            ["Reopened"] = (NewFeature.Freezes, CreateWithStartTimeAsync),
            ["Exempted"] = (NewFeature.Freezes, StartFreezeAsync),
            ["Cause.Superseded"] = (NewFeature.NamedPolicies, CreateWithConcurrencyAsync),
            ["Cause.Allowance"] = (NewFeature.Allowances, CreateWithAllowanceAsync),
        };

    /// <summary>These events keep older nodes able to start, so they have their own tests below.</summary>
    private static readonly string[] StartEvents = [nameof(ApprovalEvent.Started), nameof(ApprovalEvent.RunReleased)];

    public static TheoryData<string> LaterEvents =>
        [.. EventExamples.All.Keys.Except([.. OriginalEvents, .. StartEvents], StringComparer.Ordinal)];

    public static TheoryData<string> LaterFields => [.. PolicyExamples.Fields.Except(OriginalFields, StringComparer.Ordinal)];

    [Theory]
    [MemberData(nameof(LaterEvents))]
    public async Task Event_cannot_happen_while_an_older_node_is_running(string name)
    {
        GuardedEvents.ContainsKey(name).ShouldBeTrue($"Older nodes cannot read {name}. {Recipe}, and add a row to GuardedEvents.");
        var (feature, call) = GuardedEvents[name];

        (await RefusedFeatureAsync(call)).ShouldBe(feature, $"The call that leads to {name} does not exclude older nodes. {Recipe}.");
    }

    [Fact]
    public async Task Release_is_refused_beside_an_older_node_without_preventing_a_rollback()
    {
        var older = new RunningOlderNode();
        var release = new ApprovalCommand.ReleaseRun(PolicyExample.Requester, Guid.NewGuid(), "It died");

        await Should.ThrowAsync<OlderVersionException>(() => SendAsync(older, release));

        older.Refused.ShouldBeNull();
    }

    [Fact]
    public void Release_of_the_own_run_needs_newer_nodes_than_that_of_another()
    {
        var release = new ApprovalCommand.ReleaseRun(PolicyExample.Requester, Guid.NewGuid(), "It died");

        RequiredSchema.Of(release.Running, release)!.Value.Requirement.ShouldBe(new(NewFeature.OwnRelease, PreventsRollback: false));
        RequiredSchema.Of(Guid.NewGuid(), release)!.Value.Requirement.ShouldBe(new(NewFeature.Order, PreventsRollback: false));
    }

    [Fact]
    public async Task Request_beside_an_older_node_has_no_start_window()
    {
        var service = new AdmissionService(new RunningOlderNode(), null!, null!, new RequestDefaults(), new AdmissionOptions());
        var draft = new CreateApprovalRequest { Title = "Deploy", NotBefore = "2027-01-01T00:00:00Z", ValidForMs = 1000 };

        var admission = await service.EvaluateAsync(draft, new Starters(PolicyExample.Requester, null), new PolicySet([]), default);

        admission.Request.ShouldNotBeNull().WindowEnd.ShouldBeNull();
    }

    [Theory]
    [MemberData(nameof(LaterFields))]
    public async Task Policy_field_excludes_older_nodes_unless_they_can_ignore_it(string field)
    {
        var isGuarded = GuardedFields.TryGetValue(field, out var feature);
        (isGuarded || IgnorableFields.Contains(field, StringComparer.Ordinal)).ShouldBeTrue(
            $"Older nodes ignore {field}. If that is safe, add it to IgnorableFields. If not: {Recipe}, and add it to GuardedFields.");
        var expected = isGuarded ? feature : NewFeature.NamedPolicies;
        var policy = PolicyExamples.For(field).After;

        RequiredSchema.Of(policy).First().ShouldBe(
            new SchemaRequirement(expected), $"Return the feature of {field} from RequiredSchema.Of for a policy.");
        // A request can have this field without a saved policy, so the create needs its own guard.
        if (typeof(RequestTerms).GetProperties().Any(term => term.Name.Equals(field.Split('.')[0], StringComparison.OrdinalIgnoreCase)))
        {
            var refused = await RefusedFeatureAsync(older => CreateAsync(older, policy));
            refused.ShouldBe(expected, $"Return the feature of {field} from RequiredSchema.Of for a request.");
        }
    }

    [Theory]
    [InlineData("{'form':[{'name':'day','type':'date'}]}")]
    [InlineData("{'form':[{'name':'receipt','type':'link'}]}")]
    [InlineData("{'autoApprove':{'path':'/day','op':'ge','value':{'now':'P14D'}}}")]
    [InlineData("{'autoApprove':{'path':'/day','op':'ge','value':'2027-01-01'}}")]
    public void New_value_of_an_existing_field_excludes_older_nodes(string policy) =>
        RequiredSchema.Of(PolicyExample.Parse(policy)).First().Feature.ShouldBe(NewFeature.Facts);

    [Fact]
    public void Policy_is_guarded_for_each_of_its_features()
    {
        var policy = new PolicyDocument { Stages = [new StageSpec("Review", []) { TimeoutMs = 1000 }], Examples = [] };
        var features = RequiredSchema.Of(policy).Select(requirement => requirement.Feature);

        features.Take(2).ShouldBe([NewFeature.Alternatives, NewFeature.ExactConditions]);
    }

    [Fact]
    public async Task Request_under_a_minimum_policy_without_overrides_excludes_older_nodes()
    {
        var minimum = new MinimumPolicy([new MinimumPolicyRule { AllowOverride = false }]);
        var starters = new Starters(PolicyExample.Requester, null);

        var refused = await RefusedFeatureAsync(async older =>
            await new AdmissionService(older, null!, null!, new RequestDefaults(), new AdmissionOptions(), installation: null, minimum)
                .AdmitAsync(new CreateApprovalRequest { Title = "Deploy" }, starters, new PolicySet([]), CancellationToken.None));

        refused.ShouldBe(NewFeature.Administration);
    }

    [Fact]
    public async Task Request_of_a_workload_excludes_older_nodes()
    {
        var caller = PolicyExample.Requester with { Workload = new("https://ci.example.com", new("{}"), "run"), Run = "run" };

        var refused = await RefusedFeatureAsync(async older =>
            await new AdmissionService(older, null!, null!, new RequestDefaults(), new AdmissionOptions())
                .AdmitAsync(new CreateApprovalRequest { Title = "Deploy" }, new Starters(caller, null), new PolicySet([]), default));

        refused.ShouldBe(NewFeature.Workloads);
    }

    [Fact]
    public async Task Erasing_a_person_is_refused_beside_an_older_node_without_preventing_a_rollback()
    {
        var older = new RunningOlderNode();

        await Should.ThrowAsync<OlderVersionException>(() => older.RequireAsync(RequiredSchema.OfPersonErasure(), CancellationToken.None));

        older.Refused.ShouldBeNull();
    }

    private static string[] ConditionFields(string parent) =>
        [.. "all any not some every where path op value".Split(' ').Select(member => $"{parent}.{member}")];

    private static async Task<NewFeature?> RefusedFeatureAsync(Func<IOlderVersions, Task> call)
    {
        var older = new RunningOlderNode();
        var failure = await Record.ExceptionAsync(() => call(older));
        return failure is OlderVersionException ? older.Refused : null;
    }

    private static Task CreateWithAllowanceAsync(IOlderVersions older) => CreateAsync(older, PolicyExamples.For("allowance.uses").Before);

    private static Task CreateWithStartTimeAsync(IOlderVersions older) =>
        AdmitAsync(older, new CreateApprovalRequest { Title = "Deploy", NotBefore = "2027-01-01T00:00:00Z" }, new PolicySet([]));

    private static async Task StartFreezeAsync(IOlderVersions older)
    {
        var clock = new DatabaseClock(TimeProvider.System);
        clock.Observe(DateTimeOffset.UnixEpoch, askedAt: 0);
        var service = new FreezeService(store: null!, cache: null!, ready: null!, policies: null!, protectedCalls: null!, older, clock,
            reader: null!, noticeReader: null!);
        await service.StartAsync(new() { Reason = "Incident" }, Some.Operator, key: null, CancellationToken.None);
    }

    private static Task CreateWithConcurrencyAsync(IOlderVersions older) =>
        AdmitAsync(older, new CreateApprovalRequest { Title = "Deploy", Concurrency = "production" }, new PolicySet([]));

    private static Task CreateAsync(IOlderVersions older, PolicyDocument policy) =>
        AdmitAsync(older, PolicyExample.Request, new PolicySet([PolicyExample.Named(policy)]));

    private static async Task AdmitAsync(IOlderVersions older, CreateApprovalRequest request, PolicySet policies)
    {
        var service = new AdmissionService(older, people: null!, credentials: null!, new RequestDefaults(), new AdmissionOptions());
        await service.AdmitAsync(request, new Starters(PolicyExample.Requester, null), policies, CancellationToken.None);
    }

    /// <summary>Sends a command to an approved request. There is no gateway, because the guard must stop the command first.</summary>
    private static async Task SendAsync(IOlderVersions older, ApprovalCommand command)
    {
        var reader = DispatchProxy.Create<IApprovalReader, ApprovedRequestReader>();
        var resolver = new CommandResolver(people: null!, MinimumPolicy.None);
        var schema = new CommandSchemaGuard(reader, older);
        var service = new ApprovalCommandService(null!, reader, resolver, schema, null!, null!, null!, null!);
        await service.SendAsync(Guid.Empty, command, CancellationToken.None);
    }

    /// <summary>Answers each <c>FindAsync</c> with the same approved request.</summary>
    public class ApprovedRequestReader : DispatchProxy
    {
        protected override object Invoke(MethodInfo? targetMethod, object?[]? args) => Task.FromResult<Approval?>(EventExamples.Approved);
    }

    private sealed class RunningOlderNode : IOlderVersions
    {
        public NewFeature? Refused { get; private set; }

        public Task<bool> IsOneRunningAsync(NewFeature feature, CancellationToken cancellationToken) => Task.FromResult(true);

        public Task ShutOutAsync(NewFeature feature, CancellationToken cancellationToken)
        {
            Refused = feature;
            return Task.FromException(new OlderVersionException());
        }
    }
}
