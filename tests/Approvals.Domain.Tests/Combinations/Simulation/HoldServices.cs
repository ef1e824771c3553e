using Approvals.Domain.Holds;
using Approvals.Domain.Principals;

namespace Approvals.Domain.Tests.Combinations.Simulation;

/// <summary>Like <see cref="Services"/>, for freezes.</summary>
internal static class HoldServices
{
    public static void StartFreeze(this World world, ModelFreeze freeze)
    {
        world.Freezes.Add(freeze);
        world.Snapshot = new FreezeSet(world.Snapshot.Changes + 1, [.. world.Snapshot.All, freeze.ToFreeze(world.Policy.Name, world.Now)]);
    }

    /// <summary>Wakes only the requests whose stored state names the freeze, as the timer scan does.</summary>
    public static void Lift(this World world, Guid freeze)
    {
        world.Freezes.RemoveAll(other => other.Id == freeze);
        world.Snapshot = world.Snapshot.Without(freeze) with { Changes = world.Snapshot.Changes + 1 };
        if (world.Fault == PlantedFault.LiftWakesNothing)
            return;
        foreach (var request in world.Requests.Where(request => request.State.Ready?.Freeze == freeze))
        {
            var result = world.Send(request, new ApprovalCommand.RunDueTimers());
            if (world.Fault == PlantedFault.ReleaseIsCommittedTwice)
                world.Save(request, result);
            world.ApproveWaiting(request);
        }
    }

    public static string? Exempt(this World world, TrackedRequest request, Principal sender)
    {
        var command = new ApprovalCommand.Exempt(world.CallerOf(sender), "Hotfix");
        if (world.Try(request, command).Refusal is { } refusal)
            return refusal.Detail;
        if (sender == Cast.Operator.Self)
            request.ExemptFrom.UnionWith(world.Freezes.FindAll(freeze => freeze.Covers(request, world.Now)).Select(found => found.Number));
        var targets = world.Fault == PlantedFault.ExemptionReachesEveryRequest ? world.Requests : [request];
        foreach (var target in targets)
            world.Send(target, command);
        return null;
    }

    public static void ReturnToApprovers(this World world, TrackedRequest granting)
    {
        foreach (var ready in world.Requests.Where(request => request.State.Ready?.Grounds.Allowance == granting.Id))
        {
            if (HoldRules.IsAllowanceWithdrawn(granting.State))
                world.Send(ready, new ApprovalCommand.ReturnToApprovers(granting.Id));
        }
    }
}
