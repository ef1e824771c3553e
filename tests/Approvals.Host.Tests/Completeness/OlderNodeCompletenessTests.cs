using System.Reflection;
using Approvals.Application.Cluster;
using Approvals.Application.Commands;
using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.Requests;

namespace Approvals.Host.Tests.Completeness;

/// <summary>
/// Fails for a new command, event type, decision cause or policy field until someone decides what the previous release does with it.
/// After a release, move the names in <see cref="Harmless"/> and <see cref="Guarded"/> to <see cref="PreviousRelease"/>.
/// </summary>
public sealed class OlderNodeCompletenessTests
{
    private const string Recipe = "Follow \"Guard against older nodes\" in CONTRIBUTING.md";

    /// <summary>The additions that the previous release never sees or can safely ignore, each with the reason.</summary>
    private static readonly Dictionary<string, string> Harmless = new(StringComparer.Ordinal);

    /// <summary>For each other addition, or new use of a known name: its requirement, and the call without which it cannot occur.</summary>
    private static readonly Dictionary<string, (SchemaRequirement Requirement, Func<IOlderVersions, Task> Call)> Guarded =
        new(StringComparer.Ordinal)
        {
            ["ReleaseRun of the own run"] =
                (new(NewFeature.OwnRelease, PreventsRollback: false), older => SendAsync(older, ReleaseOf(OwnId))),
        };

    public static TheoryData<string> GuardedNames => [.. Guarded.Keys];

    private static Guid OwnId => EventExamples.Approved.Id;

    private static IEnumerable<string> Commands =>
        typeof(ApprovalCommand).GetNestedTypes().Where(type => type.IsSubclassOf(typeof(ApprovalCommand))).Select(type => type.Name);

    [Fact]
    public void Every_new_command_has_a_decision() => ShouldBeDecided(Commands, PreviousRelease.Commands);

    [Fact]
    public void Every_new_event_and_cause_has_a_decision() => ShouldBeDecided(EventExamples.All.Keys, PreviousRelease.Events);

    [Fact]
    public void Every_new_policy_field_has_a_decision() => ShouldBeDecided(PolicyExamples.Fields, PreviousRelease.PolicyFields);

    [Theory]
    [MemberData(nameof(GuardedNames))]
    public async Task Guarded_call_is_refused_while_an_older_node_is_running(string name)
    {
        var (requirement, call) = Guarded[name];
        var older = new RunningOlderNode();

        await Should.ThrowAsync<OlderVersionException>(() => call(older), $"The call for {name} has no guard. {Recipe}.");

        older.Required.ShouldBe(requirement);
    }

    [Fact]
    public void Release_of_another_run_needs_no_newer_nodes() => RequiredSchema.Of(OwnId, ReleaseOf(Guid.NewGuid())).ShouldBeNull();

    private static void ShouldBeDecided(IEnumerable<string> current, string[] previous)
    {
        var added = current.Except(previous, StringComparer.Ordinal);

        added.Where(name => !Harmless.ContainsKey(name) && !Guarded.ContainsKey(name)).ShouldBeEmpty(
            $"The previous release does not know these. If that is safe, add them to Harmless. If not: {Recipe}, and add them to Guarded.");
        previous.Except(current, StringComparer.Ordinal).ShouldBeEmpty("The previous release can still send or store these.");
    }

    private static ApprovalCommand.ReleaseRun ReleaseOf(Guid running) => new(PolicyExample.Requester, running, "It died");

    /// <summary>Sends a command to an approved request. There is no gateway, because the guard must stop the command first.</summary>
    private static async Task SendAsync(IOlderVersions older, ApprovalCommand command)
    {
        var reader = DispatchProxy.Create<IApprovalReader, ApprovedRequestReader>();
        var resolver = new CommandResolver(people: null!, MinimumPolicy.None);
        var schema = new CommandSchemaGuard(reader, older);
        var service = new ApprovalCommandService(null!, reader, resolver, schema, null!, null!, null!, null!, null!, null!, null!);
        await service.SendAsync(OwnId, command, CancellationToken.None);
    }

    /// <summary>Answers each <c>FindAsync</c> with the same approved request.</summary>
    public class ApprovedRequestReader : DispatchProxy
    {
        protected override object Invoke(MethodInfo? targetMethod, object?[]? args) => Task.FromResult<Approval?>(EventExamples.Approved);
    }

    private sealed class RunningOlderNode : IOlderVersions
    {
        public SchemaRequirement? Required { get; private set; }

        public Task<bool> IsOneRunningAsync(NewFeature feature, CancellationToken cancellationToken)
        {
            Required = new(feature, PreventsRollback: false);
            return Task.FromResult(true);
        }

        public Task ShutOutAsync(NewFeature feature, CancellationToken cancellationToken)
        {
            Required = new(feature);
            return Task.FromException(new OlderVersionException());
        }
    }
}
