using Approvals.Domain.Participants;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Domain.Stages;
using Approvals.Domain.Tests.Combinations.Simulation;

namespace Approvals.Domain.Tests.Silence.Simulation;

/// <summary>
/// Judges timeouts by a ledger of who could have rejected at each moment, and tries every assignment of people to places. It uses neither
/// the evidence nor the product's quorum.
/// </summary>
/// <param name="callers">Each person's current groups.</param>
internal sealed class SilenceOracle(ApprovalRequest request, IReadOnlyDictionary<Principal, Caller> callers)
{
    public const string RejectedForShortage = "too few people could have rejected";
    public const string RejectedForReuse = "enough people were silent only if one of them counted twice";

    private const string Passed = "a stage passed by silence";
    private const string PassedAgain = "a second stage passed by silence";
    private const string PassedDespiteChange = "a stage passed although something changed in its final period";
    private const string PassedUndisturbed = "a stage had to pass";
    private const string EndedWithVote = "a vote approved the request after silence";

    public static readonly string[] Situations =
        [Passed, PassedAgain, PassedDespiteChange, PassedUndisturbed, EndedWithVote, RejectedForShortage, RejectedForReuse];

    private readonly List<ApprovalEvent.VoteCast> votes = [];
    private readonly List<Principal> joined = [];

    /// <summary>The principals that each voter held in their own right when they voted.</summary>
    private readonly Dictionary<Principal, List<Principal>> ownAtVote = [];

    /// <summary>For each closed stage, the people who could count for it.</summary>
    private readonly List<List<Candidate>> closed = [];

    /// <summary>The people who could have rejected at every step of the final period so far; null before its first step.</summary>
    private List<Candidate>? silent;

    private DateTimeOffset openedAt = Start;
    private DateTimeOffset disturbedAt = Start;
    private bool hasDelegations;
    private bool hasDisturbedSilence;
    private bool hasRunOutOfApprovers;

    public List<string> Seen { get; } = [];

    private Stage OpenStage => request.Stages[closed.Count];

    private DateTimeOffset Deadline => openedAt.AddMilliseconds(
        request.Stages.Take(closed.Count + 1).LastOrDefault(stage => stage.TimeoutMs is not null)?.TimeoutMs ?? request.TimeoutMs!.Value);

    private bool IsDisturbed => hasRunOutOfApprovers || (disturbedAt > openedAt && disturbedAt > Deadline.AddMinutes(-1));

    private bool IsSilencePermitted =>
        votes.TrueForAll(vote => vote.Verdict == Verdict.Approve) && !request.Stages.Skip(closed.Count).Any(stage => stage.IsMandatory);

    private bool HasEarlierSilence => closed.Exists(stage => stage.Exists(candidate => candidate.IsSilent));

    public bool IsFinalPeriod(DateTimeOffset now) => now >= Deadline.AddMinutes(-1);

    public void Disturb(DateTimeOffset now) => disturbedAt = now;

    /// <param name="rejections">The rejections that would be accepted during this step. There are none during an outage.</param>
    public void Observe(List<ApprovalEvent.VoteCast> rejections)
    {
        var able = rejections.ConvertAll(
            vote => new Candidate(vote.By, RulesFor(vote.Principals), RulesFor(OwnOf(vote.By)), IsSilent: true));
        silent =
        [
            .. from before in silent ?? able
               join current in able on before.Name equals current.Name
               select before with
               {
                   Rules = [.. before.Rules.Intersect(current.Rules)],
                   OwnRules = [.. before.OwnRules.Intersect(current.OwnRules)],
               },
        ];
    }

    public void Judge(RecordedEvent recorded)
    {
        switch (recorded.Event)
        {
            case var passed when Ledger.PassesBySilence(passed):
                JudgePass(recorded.At);
                Close([.. Voters(), .. Silent()], recorded.At);
                break;
            case ApprovalEvent.StageOpened:
                Close(Voters(), recorded.At);
                break;
            case ApprovalEvent.Decided { Outcome: Outcome.Approved } decided:
                JudgeLastVote(decided);
                break;
            case ApprovalEvent.Decided { Cause: Cause.Timeout } decided:
                recorded.At.ShouldBeGreaterThanOrEqualTo(Deadline, "The stage did not get its full time.");
                MustPass().ShouldBeFalse($"Nothing was disturbed, but: {decided.Reason}");
                CountRejection();
                break;
            case ApprovalEvent.VoteCast vote:
                votes.Add(vote);
                ownAtVote[vote.By] = OwnOf(vote.By);
                break;
            case ApprovalEvent.VoteRetracted retracted:
                votes.RemoveAll(vote => vote.By == retracted.By);
                break;
            case ApprovalEvent.Delegated or ApprovalEvent.DelegationRevoked:
                hasDelegations = true;
                Disturb(recorded.At);
                break;
            case ApprovalEvent.Escalated escalated:
                joined.AddRange(request.Escalation[escalated.Level - 1].To);
                hasRunOutOfApprovers |= escalated.Trigger == EscalationTrigger.Unreachable;
                Disturb(recorded.At);
                break;
        }
    }

    private void JudgePass(DateTimeOffset at)
    {
        at.ShouldBeGreaterThanOrEqualTo(Deadline, "The stage did not get its full time.");
        IsSilencePermitted.ShouldBeTrue("Silence passed a stage despite a rejection or a mandatory stage.");
        CanFill([.. closed, [.. Voters(), .. Silent()]]).ShouldBeTrue("Silence passed a stage, but too few people could have rejected.");
        Seen.Add(HasEarlierSilence ? PassedAgain : Passed);
        if (IsDisturbed)
            Seen.Add(PassedDespiteChange);
        if (MustPass())
            Seen.Add(PassedUndisturbed);
        hasDisturbedSilence |= IsDisturbed;
    }

    private void JudgeLastVote(ApprovalEvent.Decided decided)
    {
        CanFill([.. closed, Voters()]).ShouldBeTrue("A vote approved the request, but a person counted twice.");
        decided.Cause.ShouldBe(HasEarlierSilence ? Cause.Timeout : Cause.Votes);
        if (HasEarlierSilence)
            Seen.Add(EndedWithVote);
    }

    private void CountRejection()
    {
        List<Candidate> candidates = [.. Voters(), .. Silent()];
        if (!CanFillOpenStage(candidates))
            Seen.Add(RejectedForShortage);
        else if (!CanFill([.. closed, candidates]))
            Seen.Add(RejectedForReuse);
    }

    /// <summary>
    /// With one plain rule per stage, the product must find any assignment that exists. Otherwise it must at least pass a stage that needs
    /// nobody who was silent before.
    /// </summary>
    private bool MustPass()
    {
        if (IsDisturbed || !IsSilencePermitted || Silent().Count == 0)
            return false;
        if (!HasEarlierSilence)
            return CanFillOpenStage([.. Voters(), .. Silent()]);
        if (hasDelegations)
            return false;
        if (!hasDisturbedSilence && request.Stages.All(stage => stage.Rules.Count == 1 && !stage.ShareVotes))
            return CanFill([.. closed.Select(stage => stage.FindAll(IsUnchanged)), [.. Voters(), .. Silent()]]);
        var earlier = closed.SelectMany(stage => stage).Where(candidate => candidate.Rules.Count > 0).Select(candidate => candidate.Name);
        return CanFillOpenStage([.. Voters(), .. Silent().ExceptBy(earlier, candidate => candidate.Name)]);

        bool IsUnchanged(Candidate candidate) => !candidate.IsSilent || !votes.Exists(vote => vote.By == candidate.Name);
    }

    private void Close(List<Candidate> candidates, DateTimeOffset at)
    {
        closed.Add(candidates);
        silent = null;
        openedAt = at;
    }

    private List<Candidate> Silent() => silent?.FindAll(candidate => !votes.Exists(vote => vote.By == candidate.Name)) ?? [];

    private List<Candidate> Voters() =>
    [
        .. votes.Where(vote => vote.Verdict == Verdict.Approve)
            .Where(vote => vote.Stage == closed.Count || (OpenStage.ShareVotes && vote.OnBehalfOf is null))
            .Select(vote => new Candidate(vote.By, RulesFor(vote.Principals), RulesFor(ownAtVote[vote.By]), IsSilent: false)),
    ];

    private List<Principal> OwnOf(Principal person) => [person, .. callers[person].Groups];

    private List<Rule> RulesFor(IReadOnlyList<Principal> principals)
    {
        var hasJoined = !OpenStage.IsMandatory && joined.Intersect(principals).Any();
        return [.. OpenStage.Rules.Where(rule => hasJoined || rule.From.Count == 0 || rule.From.Intersect(principals).Any())];
    }

    private bool CanFillOpenStage(List<Candidate> candidates) => CanFill([.. closed, candidates], closed.Count, []);

    private bool CanFill(List<List<Candidate>> stages) => CanFill(stages, 0, []);

    /// <summary>
    /// A person fills one place per request. In a stage that shares votes, a person can fill one more place per rule, but a delegated
    /// right is never shared: a person who uses it fills only one place in that stage.
    /// </summary>
    private bool CanFill(List<List<Candidate>> stages, int index, List<Principal> used)
    {
        if (index == stages.Count)
            return true;
        var stage = request.Stages[index];
        return (stage.AnyOf ?? [stage.Rules]).Any(rules => Fill(rules, [], []));

        bool Fill(IReadOnlyList<Rule> rules, List<Principal> inRule, List<(Principal Name, bool IsOwn)> inStage)
        {
            if (rules.Count == 0)
                return CanFill(stages, index + 1, [.. used, .. inStage.Select(place => place.Name)]);
            if (inRule.Count == rules[0].Min)
                return Fill([.. rules.Skip(1)], [], inStage);
            return stages[index].Where(candidate => candidate.Rules.Contains(rules[0]) && IsFree(candidate))
                .Any(candidate => Fill(rules, [.. inRule, candidate.Name], [.. inStage, (candidate.Name, IsOwn(candidate))]));

            bool IsOwn(Candidate candidate) => candidate.OwnRules.Contains(rules[0]);

            bool IsFree(Candidate candidate)
            {
                var places = inStage.FindAll(place => place.Name == candidate.Name);
                if (!stage.ShareVotes)
                    return places.Count == 0 && !used.Contains(candidate.Name);
                if (inRule.Contains(candidate.Name))
                    return false;
                return places.Count == 0 || (IsOwn(candidate) && places.TrueForAll(place => place.IsOwn));
            }
        }
    }

    /// <summary>A person who has approved a stage or was silent in it, and the rules for which the person counts.</summary>
    /// <param name="OwnRules">The rules for which the person counts without a delegation.</param>
    private sealed record Candidate(Principal Name, List<Rule> Rules, List<Rule> OwnRules, bool IsSilent);
}
