namespace Approvals.Domain.Tests.Combinations.Simulation;

/// <summary>The order of starts according to the model's own records. A request with a higher number is newer.</summary>
internal static class ModelOrder
{
    /// <param name="run">Null if the run is unknown.</param>
    public static bool HasSuccessor(this World world, TrackedRequest request, string? run) => PeersOf(world, request)
        .Any(peer => peer.Submission.Number > request.Submission.Number && peer.OrderedRuns.Any(other => other != run));

    /// <summary>True for an unused approval after which a newer one has started.</summary>
    public static bool IsSuperseded(this World world, TrackedRequest request)
    {
        var isUsed = request.Starts.Count > 0
            || request.Ledger.Has<ApprovalEvent.Redeemed>()
            || request.Ledger.Has<ApprovalEvent.ResultReported>();
        return request.IsApproved && !isUsed && world.HasSuccessor(request, run: null);
    }

    public static TrackedRequest? RunningBeside(this World world, TrackedRequest request, string? run) =>
        PeersOf(world, request).FirstOrDefault(peer => peer != request && peer.HoldsGroup && peer.HoldingRun != run);

    public static void RecordRedemption(this World world, TrackedRequest request)
    {
        request.WasRedeemedOutOfOrder |= world.HasSuccessor(request, request.Run);
        world.RecordOrder(request, request.Run ?? $"token of {request.Id}");
    }

    /// <summary>The run that claims the newest request takes over its earlier replays and redemptions.</summary>
    public static void RecordOrder(this World world, TrackedRequest request, string run)
    {
        if (!world.HasSuccessor(request, run: null))
            request.OrderedRuns.Clear();
        request.OrderedRuns.Add(run);
    }

    public static IEnumerable<TrackedRequest> PeersOf(this World world, TrackedRequest request) =>
        world.Requests.Where(peer => request.Group is not null && peer.Group == request.Group);
}
