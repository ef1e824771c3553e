using System.Reflection;
using Approvals.Domain;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;

namespace Approvals.Host.Tests.Completeness;

/// <summary>Discovers every event type and decision cause, and creates an event for each, filled with <see cref="Markers"/>.</summary>
internal static class EventExamples
{
    /// <summary>Starts the name of a cause, as in <c>Cause.Votes</c>. An event has the name of its type.</summary>
    public const string CausePrefix = "Cause.";

    public static IReadOnlyDictionary<string, ApprovalEvent> All { get; } = Discover();

    /// <summary>The creation of a request by <c>service:ci</c> that <c>user:ann</c> can approve.</summary>
    public static ApprovalEvent.Requested Creation { get; } =
        new(Guid.Empty, PolicyExample.Admit(PolicyExample.Parse("{'approvers':['user:ann']}")), null, null);

    public static Approval Pending { get; } = Evolver.Evolve(null, Record(Creation));

    public static Approval Approved { get; } = Approve(Pending);

    /// <summary>Approves the request with an allowance, so that the events of an allowance have an effect.</summary>
    public static Approval Approve(Approval pending)
    {
        var decided = new ApprovalEvent.Decided(Outcome.Approved, Cause.Votes, []) { Grants = new AllowanceGrant(1, 60_000) };
        return Evolver.Evolve(pending, Record(decided));
    }

    public static RecordedEvent Record(ApprovalEvent happened, Principal? actor = null) => new()
    {
        ApprovalId = Guid.Empty,
        Version = 1,
        At = DateTimeOffset.UnixEpoch,
        Actor = actor,
        Person = actor == Markers.Person ? Markers.PersonId : null,
        Channel = null,
        Address = null,
        Key = null,
        Event = happened,
    };

    private static Dictionary<string, ApprovalEvent> Discover()
    {
        // The constructor of ApprovalEvent is private, so only nested types can derive from it.
        var examples = typeof(ApprovalEvent).GetNestedTypes(BindingFlags.Public | BindingFlags.NonPublic)
            .Where(type => type.IsSubclassOf(typeof(ApprovalEvent)))
            .ToDictionary(type => type.Name, type => (ApprovalEvent)Markers.Fill(type), StringComparer.Ordinal);
        var decided = (ApprovalEvent.Decided)examples[nameof(ApprovalEvent.Decided)];
        foreach (var cause in Enum.GetValues<Cause>())
            examples.Add(CausePrefix + cause, decided with { Cause = cause });
        return examples;
    }
}
