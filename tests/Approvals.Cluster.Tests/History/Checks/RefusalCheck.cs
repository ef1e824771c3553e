namespace Approvals.Cluster.Tests.History.Checks;

/// <summary>The reason of each refusal was true at some time. Every other error is a breach, because these requests cannot cause it.</summary>
internal static class RefusalCheck
{
    public static IEnumerable<string> Breaches(CheckedRun run)
    {
        foreach (var operation in run.History.Operations.Where(operation => operation.End == End.Fail && !CameAfterFreeze(operation, run)))
        {
            if (!run.Replays.TryGetValue(operation.Approval ?? Guid.Empty, out var replay))
                yield return $"{operation} was refused with {operation.Status} {operation.Code}";
            else if (!WasTrue(operation, replay, run.On(operation.Approval!.Value), run))
                yield return $"{operation.Approval}: {operation} was refused with {operation.Status} {operation.Code}, which was never so";
        }
    }

    /// <summary>A fault can delay the start of a freeze beyond its end time, or lose the response to a lift.</summary>
    private static bool CameAfterFreeze(Operation refused, CheckedRun run) => refused switch
    {
        { Verb: Verb.StartFreeze, Status: 400 or 422, HoldUntil: { } until } => LatenessRules.Microseconds(until) <= refused.Completed,
        { Verb: Verb.LiftFreeze, Status: 404 } => run.History.Operations
            .Any(other => other is { Verb: Verb.LiftFreeze, End: End.Unknown } && other.Argument == refused.Argument),
        _ => false,
    };

    private static bool CameAfterRevocation(Operation refused, ApprovalReplay replay, IEnumerable<Operation> others) =>
        replay.States[^1].IsRevoked && others.Any(other => other.Verb == Verb.RevokeApproval && other.Invoked < refused.Completed);

    private static bool WasTrue(Operation operation, ApprovalReplay replay, IEnumerable<Operation> others, CheckedRun run) =>
        operation.Code switch
        {
            "frozen" => operation.Verb is Verb.Start or Verb.Collect or Verb.Redeem
                && HoldCheck.CanBeFrozen(replay, operation.Invoked, operation.Completed!.Value, run),
            // ReadCheck checks the version and the status in this response.
            "already-decided" => replay.Decided is not null && operation.Version is not null,
            "already-voted" => replay.States.Any(state => state.VoteOf(operation.Person) is not null
                || state.Votes.Any(vote => replay.VotingRightsOf(vote.Person, state).Contains(operation.Person))),
            "not-an-approver" => replay.States.Any(state => replay.VotingRightsOf(operation.Person, state).Count == 0),
            // Requests under a named policy have no amount.
            "invalid-inputs" => operation is { Verb: Verb.Approve, Argument: not null } && !replay.Request.Entries("inputs").Any(),
            "inputs-conflict" => operation is { Verb: Verb.Approve, Argument: not null }
                && replay.EventsOf("vote-cast")
                    .Any(vote => vote.Text("verdict") == "approve" && InputCheck.AmountOf(vote) != operation.Argument),
            "not-final" => operation.Verb == Verb.Reject && replay.MinRejections > 1,
            "stage-not-open" => replay.Stages.Count > 1,
            "delegation-refused" => operation.Verb == Verb.Delegate,
            "not-decided" => operation.Verb is Verb.Start or Verb.Collect or Verb.Redeem or Verb.RevokeApproval or Verb.ReportResult
                && !others.Any(other => other.Seen is not (null or "pending") && other.Completed < operation.Invoked),
            "not-approved" => operation.Verb is Verb.Start or Verb.Redeem or Verb.RevokeApproval or Verb.ReportResult
                && replay.States[^1].Status is "rejected" or "cancelled",
            "already-reported" => operation.Verb == Verb.ReportResult && replay.States[^1].Result is { } result
                && result != operation.Argument
                && others.Any(other => other.Verb == Verb.ReportResult && other.Argument == result
                    && other.Invoked < operation.Completed),
            // No policy of the load lets an approval expire, so only a revocation explains this refusal.
            "expired" => operation.Verb is Verb.Redeem or Verb.Collect && CameAfterRevocation(operation, replay, others),
            "revoked" => operation.Verb == Verb.Start && CameAfterRevocation(operation, replay, others),
            // OrderCheck compares these with the other requests of the group.
            "superseded" or "in-progress" => OrderCheck.GroupOf(replay) is not null,
            "already-collected" => StartCheck.IsStart(operation) && others.Any(other =>
                StartCheck.IsStart(other) && other.Key != operation.Key && other.End != End.Fail && other.Invoked < operation.Completed),
            _ => false,
        };
}
