using System.Reflection;
using Approvals.Application.AdminLog;
using Approvals.Application.Cluster;
using Approvals.Application.Commands;
using Approvals.Application.Gateway;
using Approvals.Application.NamedPolicies;
using Approvals.Application.Protection;
using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.NamedPolicies.Fields;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Host.Tests.Support.Api;
using Approvals.Testing;

namespace Approvals.Host.Tests.Completeness;

/// <summary>
/// Fails for a new command, event type, decision cause or policy field until someone decides what the previous release does with it.
/// After a release, add the new names to <see cref="PreviousRelease"/>, and remove their decisions.
/// </summary>
public sealed class OlderNodeCompletenessTests
{
    private const string Recipe = "Follow \"Guard against older nodes\" in CONTRIBUTING.md";

    /// <summary>The commands and events that the previous release never sees or can safely ignore, each with the reason.</summary>
    private static readonly Dictionary<string, string> Harmless = new(StringComparer.Ordinal);

    /// <summary>For each other command or event, or new use of a known name: the call without which it cannot occur.</summary>
    private static readonly Dictionary<string, Func<IOlderVersions, Task>> Guarded = new(StringComparer.Ordinal);

    private static IEnumerable<string> Commands =>
        typeof(ApprovalCommand).GetNestedTypes().Where(type => type.IsSubclassOf(typeof(ApprovalCommand))).Select(type => type.Name);

    [Fact]
    public void Every_new_command_has_a_decision() => ShouldBeDecided(Commands, PreviousRelease.Commands);

    [Fact]
    public void Every_new_event_and_cause_has_a_decision() => ShouldBeDecided(EventExamples.All.Keys, PreviousRelease.Events);

    [Fact]
    public async Task Every_new_policy_field_is_guarded_or_harmless()
    {
        var added = PolicyExamples.Fields.Except(PreviousRelease.PolicyFields, StringComparer.Ordinal);

        foreach (var field in added.Where(name => !PolicyExamples.Harmless.ContainsKey(name)))
        {
            await Should.ThrowAsync<OlderVersionException>(
                () => PutAsync(new RunningOlderNode(), PolicyExamples.For(field).After),
                $"The previous release ignores {field}. If that is safe, add it to PolicyExamples.Harmless. "
                + "If not, give it ExcludesPreviousRelease in PolicyFieldCatalog.");
            var dryRun = await PutAsync(new RunningOlderNode(), PolicyExamples.For(field).After, isDryRun: true);
            dryRun.Policy.ShouldNotBeNull("A dry run stores nothing, so it needs no guard.");
        }

        PreviousRelease.PolicyFields.Except(PolicyExamples.Fields, StringComparer.Ordinal)
            .ShouldBeEmpty("The previous release can still send or store these.");
    }

    [Fact]
    public async Task Guarded_call_is_refused_while_an_older_node_is_running()
    {
        var older = new RunningOlderNode();

        await Should.ThrowAsync<OlderVersionException>(() => CheckReleaseAsync(older, PolicyExample.Requester));
        foreach (var (name, call) in Guarded)
            await Should.ThrowAsync<OlderVersionException>(() => call(older), $"The call for {name} has no guard. {Recipe}.");
    }

    [Fact]
    public async Task Refused_command_does_not_prevent_a_rollback()
    {
        var stranger = new Caller(Principal.User("stranger"), [], Roles.None);

        var result = await CheckReleaseAsync(new RunningOlderNode(), stranger);

        result.ShouldNotBeNull().Refusal.ShouldNotBeNull();
    }

    [Fact]
    public async Task Policy_that_the_previous_release_can_enforce_does_not_prevent_a_rollback() =>
        (await PutAsync(new RunningOlderNode(), new PolicyDocument { Environment = "production" })).Policy.ShouldNotBeNull();

    [Fact]
    public void Only_storing_a_guarded_field_keeps_the_previous_release_from_starting()
    {
        PolicyField[] fields = [new("description") { ExcludesPreviousRelease = policy => policy.Description is not null }];
        var guarded = PolicyExample.Named(new PolicyDocument { Description = "Guarded" });
        var call = AdminCall.Of(PolicyExample.Requester);

        RequiredSchema.Of([guarded], call, fields).ShouldBe(SchemaRequirement.NoOlderNodeAgain);
        RequiredSchema.Of([guarded], call with { IsTrial = true }, fields).ShouldBe(SchemaRequirement.NoOlderNodeRunning);
        RequiredSchema.Of([guarded with { IsDeleted = true }], call, fields).ShouldBeNull();
        RequiredSchema.Of([PolicyExample.Named(new PolicyDocument())], call, fields).ShouldBeNull();
    }

    private static Task<PolicyPutResult> PutAsync(IOlderVersions older, PolicyDocument document, bool isDryRun = false)
    {
        var access = new MemoryAccessStore();
        var policies = new NamedPolicyService(
            new FakePolicies(access), access.NewCache(), new RequestDefaults(), new UnprotectedCalls(), older);
        return policies.PutAsync("deploy", document, PolicyExample.Requester, versions: null, isDryRun, CancellationToken.None);
    }

    private static void ShouldBeDecided(IEnumerable<string> current, string[] previous)
    {
        var added = current.Except(previous, StringComparer.Ordinal);

        added.Where(name => !Harmless.ContainsKey(name) && !Guarded.ContainsKey(name)).ShouldBeEmpty(
            $"The previous release does not know these. If that is safe, add them to Harmless. If not: {Recipe}, and add them to Guarded.");
        previous.Except(current, StringComparer.Ordinal).ShouldBeEmpty("The previous release can still send or store these.");
    }

    /// <summary>Checks a command on an approved request as if it had a requirement.</summary>
    private static Task<CommandResult?> CheckReleaseAsync(IOlderVersions older, Caller caller)
    {
        var id = EventExamples.Approved.Id;
        var release = new ApprovalCommand.ReleaseRun(caller, id, "It died");
        var guard = new CommandSchemaGuard(DispatchProxy.Create<IApprovalReader, ApprovedRequestReader>(), older);
        return guard.CheckAsync(id, release, SchemaRequirement.NoOlderNodeAgain, caller, CancellationToken.None);
    }

    /// <summary>Answers each <c>FindAsync</c> with the same approved request.</summary>
    public class ApprovedRequestReader : DispatchProxy
    {
        protected override object Invoke(MethodInfo? targetMethod, object?[]? args) => Task.FromResult<Approval?>(EventExamples.Approved);
    }

    private sealed class RunningOlderNode : IOlderVersions
    {
        public Task<bool> IsOneRunningAsync(CancellationToken cancellationToken) => Task.FromResult(true);

        public Task ShutOutAsync(CancellationToken cancellationToken) => Task.FromException(new OlderVersionException());
    }
}
