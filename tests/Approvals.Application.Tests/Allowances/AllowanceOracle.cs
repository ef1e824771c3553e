using Approvals.Application.Journal;
using Approvals.Domain;
using Approvals.Domain.Audit;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;

namespace Approvals.Application.Tests.Allowances;

/// <summary>
/// Keeps the books of the allowances by what was committed, in the order in which it was, with no other knowledge than the text of the contract. It never reads the state that the
/// service keeps of an allowance.
/// </summary>
internal sealed class AllowanceOracle(SimulatedDatabase database)
{
    private readonly Dictionary<Guid, Dictionary<Principal, (int Uses, long ForMs)?>> votes = [];
    private readonly List<GrantedOnce> granted = [];

    public IReadOnlyList<GrantedOnce> Granted => granted;

    /// <summary>Notes an entry, and fails if it approves what nobody allowed.</summary>
    public void Note(JournalEntry entry)
    {
        foreach (var row in entry.Rows)
        {
            switch (EventCodec.Read(entry.Id, row.Version, row.At, row.Payload!).Event)
            {
                case ApprovalEvent.VoteCast { Verdict: Verdict.Approve } vote:
                    votes.TryAdd(entry.Id, []);
                    votes[entry.Id][vote.By] = vote.Allowance is { } allowed ? (allowed.Uses, allowed.ForMs) : null;
                    break;
                case ApprovalEvent.Decided { Cause: Cause.Votes, Outcome: Outcome.Approved } when votes[entry.Id].Values.All(allowed => allowed is not null):
                    var request = entry.After.Request;
                    granted.Add(new GrantedOnce(
                        entry.Id, row.At, [.. votes[entry.Id].Keys], votes[entry.Id].Values.Min(allowed => allowed!.Value.Uses), votes[entry.Id].Values.Min(allowed => allowed!.Value.ForMs),
                        request.Requester, request.Policy!.Version, request.WorkflowId, GrantedOnce.ValuesOf(request)));
                    break;
                case ApprovalEvent.Decided { Cause: Cause.Allowance } decided:
                    Check(entry, granted.Single(one => one.Approval == decided.Allowance), decided.By);
                    break;
                case ApprovalEvent.AllowanceUsed:
                    (++Of(entry.Id).Counted).ShouldBeLessThanOrEqualTo(Of(entry.Id).Uses, "one use too many");
                    break;
                case ApprovalEvent.AllowanceEnded when row.At < Of(entry.Id).Until:
                    Of(entry.Id).IsTakenBack = true;
                    break;
            }
        }
    }

    /// <summary>The one that covers a request that is made now, while nothing else happens; null: people are asked.</summary>
    public GrantedOnce? CoveringNow(Domain.Requests.ApprovalRequest request) => granted
        .Where(one => IsInForce(one) && one.Counted < one.Uses && one.IsFor(request) && !one.By.Any(database.WithoutRights.Contains))
        .OrderBy(one => one.Until).ThenBy(one => one.Approval).FirstOrDefault();

    private void Check(JournalEntry entry, GrantedOnce one, IReadOnlyList<Principal> by)
    {
        IsInForce(one).ShouldBeTrue("after its end");
        one.IsFor(entry.After.Request).ShouldBeTrue("for another call, requester, workflow or policy");
        by.ShouldBe(one.By, ignoreOrder: true);
        one.Covered.Add(entry.Id);
        one.Covered.Count.ShouldBeLessThanOrEqualTo(one.Counted, "approved before the use was counted");
    }

    private bool IsInForce(GrantedOnce one) => !one.IsTakenBack && database.Now < one.Until && database.Policies[^1].Version == one.PolicyVersion;

    private GrantedOnce Of(Guid approval) => granted.Single(one => one.Approval == approval);
}
