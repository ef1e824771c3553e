using Approvals.Application.Commands;
using Approvals.Domain;

namespace Approvals.Application.PersonalData;

/// <summary>Decides what an erasure does with each request, and counts it. A dry run and the erasure itself use the same answer.</summary>
internal sealed class ErasureTally(LegalHold hold)
{
    /// <summary>Limits the size of one answer.</summary>
    private const int MaxListed = 1_000;

    private readonly List<Guid> pending = [];
    private readonly List<Guid> held = [];
    private readonly List<RemainingData> remaining = [];
    private int erased;
    private int pseudonymized;

    public bool IsFull => pending.Count + held.Count + remaining.Count >= MaxListed;

    public ErasureStep Add(PersonMatch match)
    {
        var step = StepOf(match);
        var id = match.Approval.Id;
        if (step == ErasureStep.Wait)
            pending.Add(id);
        if (step == ErasureStep.Hold)
            held.Add(id);
        if (step is ErasureStep.Pseudonymize or ErasureStep.Keep)
            remaining.Add(RemainingData.Request(id));
        erased += step == ErasureStep.Erase ? 1 : 0;
        pseudonymized += step == ErasureStep.Pseudonymize ? 1 : 0;
        return step;
    }

    public PersonErasure ToErasure(Guid? next, IEnumerable<RemainingData> others) =>
        new(erased, pending, next, [.. others, .. remaining]) { Pseudonymized = pseudonymized, Held = held };

    private ErasureStep StepOf(PersonMatch match) => match switch
    {
        { Approval: Approval.Pending } => ErasureStep.Wait,
        { Part: PersonPart.Content } => hold.EndOf(match.Approval) is null ? ErasureStep.Erase : ErasureStep.Hold,
        { Part: PersonPart.Listed } => ErasureStep.Pseudonymize,
        { Part: PersonPart.Recipient } => ErasureStep.RemoveNotifications,
        _ => ErasureStep.Keep,
    };
}
