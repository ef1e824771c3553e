using System.Text.Json;
using Approvals.Domain.Audit;
using Approvals.Domain.Participants;
using Approvals.Domain.Silence;
using Approvals.Testing;
using FsCheck;
using FsCheck.Fluent;

namespace Approvals.Domain.Tests.Model;

/// <summary>
/// Runs random command sequences and compares each step with <see cref="ReferenceModel"/>. Also checks what must hold for every approval and its
/// journal.
/// </summary>
/// <remarks>ShouldAllBe is not used here, because it compiles an expression at every call, which took most of the time.</remarks>
[Trait("Tier", "CI")]
public sealed class ModelTests
{
    [Fact]
    public void Random_command_sequences_have_the_results_of_the_reference_model() =>
        Prop.ForAll(RandomScenarios.Any(), Run).CheckSeeded(Rounds.Of(1_000));

    private static void Run(RandomScenario scenario)
    {
        var journal = new List<RecordedEvent>();
        var model = new ReferenceModel(scenario);
        var now = Start;
        var approval = DecideAndRecord(journal, null, Create(scenario.Request()), now).After!;
        if (scenario.Plan.IsNearLimits)
        {
            foreach (var before in RandomScenario.EventsNearLimits(approval))
            {
                journal.Add(before);
                approval = Evolver.Evolve(approval, before);
            }
        }

        foreach (var move in scenario.Moves)
        {
            now = now.AddMinutes(move.Minutes);
            var command = scenario.CommandOf(move, approval);
            model.SetCurrentVersion(approval.Version, approval.Revision);
            var commandId = new Guid(journal.Count, 0, 0, new byte[8]);
            var result = DecideAndRecord(journal, approval, command, now, commandId, scenario.EvidenceAt(now, move));
            var elapsed = (long)(now - Start).TotalMilliseconds;
            var expected = model.Apply(move, elapsed, DelegationProperties.ReturnedBy(result), SilenceChoices.Of(result));
            DelegationProperties.ShouldHold(approval, command, result, now);
            approval = result.After!;
            if (result.Changed)
                ShouldIgnoreRepeat(approval, command, now, commandId);
            ResultOf(approval, result.Refusal?.Code).ShouldBe(
                (expected, model.Status, model.Cause, model.Stage, model.Level, model.Version, model.Revision, model.Approved,
                    model.Deadline is { } ms ? Start.AddMilliseconds(ms) : null), move.ToString());
            ShouldCountNobodyTwice(approval);
            QuorumProgress.IsStageComplete(approval).ShouldBe(QuorumProgress.Of(approval).IsComplete, move.ToString());
            ShouldNameOnlyApproversWhoAgreed(approval, model);
        }

        ShouldHaveConsistentJournal(journal, approval);
    }

    private static DecisionResult DecideAndRecord(
        List<RecordedEvent> journal, Approval? approval, ApprovalCommand command, DateTimeOffset now, Guid commandId = default,
        SilenceEvidence? evidence = null)
    {
        var result = Decider.Decide(Id, approval, command, now, commandId, evidence);
        (result.NotBefore > now).ShouldBeFalse();
        (result.NotAfter <= now).ShouldBeFalse();
        journal.AddRange(result.Events);
        return result;
    }

    private static void ShouldIgnoreRepeat(Approval approval, Approvals.Domain.ApprovalCommand command, DateTimeOffset now, Guid commandId)
    {
        var again = Decider.Decide(Id, approval, command, now, commandId);
        // The command may have made a timer due. The events of timers have no actor, so they are not counted here.
        (again.Refusal, again.Changed, again.Events.Any(recorded => recorded.Actor is not null)).ShouldBe((null, false, false), "a repeat of what was just done");
    }

    private static (RefusalCode?, string, string?, int, int, int, int, int, DateTimeOffset?) ResultOf(Approval approval, RefusalCode? refusal) => (
        refusal,
        LowerCaseName(ApprovalView.StatusOf(approval)),
        approval is Approval.Decided decided ? LowerCaseName(decided.Decision.Cause) : null,
        approval.Stage, approval.EscalationLevel, approval.Version, approval.Revision,
        QuorumProgress.Of(approval).Approved,
        (approval as Approval.Pending)?.Deadline);

    private static string LowerCaseName<T>(T value)
        where T : struct, Enum => value.ToString().ToLowerInvariant();

    private static void ShouldCountNobodyTwice(Approval approval)
    {
        var voters = approval.Votes.Select(vote => vote.By).Concat(approval.Votes.SelectMany(vote => vote.Delegators)).ToList();
        voters.Distinct().Count().ShouldBe(voters.Count, "a person voted, or had a vote cast, twice");
        approval.Votes.Any(vote => !approval.Request.AllowSelfApproval && vote.By == approval.Request.Requester).ShouldBeFalse();
    }

    private static void ShouldNameOnlyApproversWhoAgreed(Approval approval, ReferenceModel model)
    {
        if (approval is not Approval.Decided { Erased: false, Decision: { Outcome: Outcome.Approved, Cause: not Cause.Override } decision })
            return;
        var amount = decision.Inputs?.Parse().GetProperty("amount").GetRawText() ?? "null";
        foreach (var approver in decision.By)
            model.AmountOf(approver.Text).ShouldBe(amount, $"{approver} is named in the decision");
    }

    private static void ShouldHaveConsistentJournal(List<RecordedEvent> journal, Approval approval)
    {
        journal.Select(recorded => recorded.Version).ShouldBe(Enumerable.Range(1, journal.Count));
        journal.Count(recorded => recorded.Event is ApprovalEvent.Decided).ShouldBeLessThanOrEqualTo(1);
        journal.Zip(journal.Skip(1)).All(pair => pair.First.At <= pair.Second.At).ShouldBeTrue();

        var rows = HashChain.Seal("", journal, () => "salt");
        ChainVerifier.Fault(rows).ShouldBeNull();
        ChainVerifier.ApprovalFault(rows, approval with { HeadHash = rows[^1].Hash }).ShouldBeNull();
        var replayed = rows.Select(row => EventCodec.Read(Id, row.Version, row.At, row.Payload!)).Aggregate((Approval?)null, Evolver.Evolve);
        // The journal does not contain the ids of recent commands, so the replayed approval has none. The snapshot below contains them.
        ApprovalText.Of(replayed).ShouldBe(ApprovalText.Of(approval with { RecentCommands = [] }));

        var snapshot = JsonSerializer.Serialize(ApprovalSnapshot.Of(approval), DomainJson.Compact.ApprovalSnapshot);
        var request = JsonSerializer.Serialize(approval.Request, DomainJson.Compact.ApprovalRequest);
        var restored = JsonSerializer.Deserialize(snapshot, DomainJson.Compact.ApprovalSnapshot)!
            .Restore(approval.Id, JsonSerializer.Deserialize(request, DomainJson.Compact.ApprovalRequest)!, approval.Comments);
        ApprovalText.Of(restored).ShouldBe(ApprovalText.Of(approval));
    }
}
