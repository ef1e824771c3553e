using Approvals.Domain.Holds;
using Approvals.Domain.Principals;

namespace Approvals.Domain.Tests.Combinations.Simulation;

/// <summary>Like <see cref="Services"/>, for starts.</summary>
internal static class StartServices
{
    public static string? Start(this World world, TrackedRequest request, Principal sender, string run, bool isBesideOlderNode)
    {
        var command = new ApprovalCommand.Start(world.CallerOf(sender), run) { IsBesideOlderNode = isBesideOlderNode };
        var freezes = world.Fault == PlantedFault.StartIgnoresFreezes ? FreezeSet.None : world.Snapshot;
        // An entity applies due timers first, and those may need evidence.
        world.Send(request, new ApprovalCommand.RunDueTimers());
        var result = Decider.Decide(request.Id, WithFault(world, request.State), command, world.Now, freezes: freezes);
        if (result.Refusal is { } refusal)
            return refusal.Detail;

        var isWithdrawn = request.Ledger.Has<ApprovalEvent.Revoked>() || request.Ledger.Has<ApprovalEvent.Erased>();
        request.Starts.Add(new AllowedStart(sender, run, isBesideOlderNode)
        {
            WasFrozen = world.IsFrozen(request),
            WasValid = request.IsApproved && !isWithdrawn && !request.IsExpiredAt(world.Now),
        });
        world.Save(request, result);
        return null;
    }

    private static Approval WithFault(World world, Approval state) => (world.Fault, state) switch
    {
        (PlantedFault.StartIgnoresRevocation, Approval.Decided decided) => decided with { Revocation = null },
        (PlantedFault.StartIgnoresOtherRuns, Approval.Decided decided) => decided with { CollectedBy = null },
        _ => state,
    };
}
