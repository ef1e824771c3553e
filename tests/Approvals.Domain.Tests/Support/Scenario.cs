using Approvals.Domain.Holds;
using Approvals.Domain.Silence;
using Approvals.Domain.Starting;
using Approvals.Testing;

namespace Approvals.Domain.Tests.Support;

/// <summary>One approval with its journal, and assertions about the result of the last command. Time is virtual.</summary>
internal sealed class Scenario
{
    private readonly List<RecordedEvent> journal = [];

    public DateTimeOffset Now { get; private set; } = Some.Start;

    public Approval? Approval { get; private set; }

    public DecisionResult? Last { get; private set; }

    public IReadOnlyList<RecordedEvent> Journal => journal;

    /// <summary>The evidence for timeouts. By default, everyone whom the request asks is present.</summary>
    public SilenceEvidence? Evidence { get; set; }

    public FreezeSet Freezes { get; set; } = FreezeSet.None;

    public StartFacts Facts => StartFacts.LoadedWith(Approval, Freezes);

    public static Scenario Given(params PastStep[] before)
    {
        var scenario = new Scenario();
        foreach (var step in before)
            step.Apply(scenario);
        return scenario;
    }

    public Scenario When(ApprovalCommand command, Guid commandId = default)
    {
        var before = Approval;
        Last = Decider.Decide(Some.Id, before, Facts, command, Now, commandId, Evidence ?? Presence.IfDue(before, Now));
        ApprovalText.Of(Last.After).ShouldBe(ApprovalText.Of(Last.Events.Aggregate(before, Evolver.Evolve)), "the state after is the state before and the events");
        Approval = Last.After;
        journal.AddRange(Last.Events);
        return this;
    }

    public Scenario When(PastStep step)
    {
        step.Apply(this);
        return this;
    }

    public Scenario After(TimeSpan span)
    {
        Now += span;
        return this;
    }

    public Scenario Then(params ExpectedEvent[] expected)
    {
        Last!.Refusal.ShouldBeNull();
        ThenEvents(expected);
        return this;
    }

    /// <summary>Asserts that the last command was refused. Its only events are those of timers that were due.</summary>
    public Scenario ThenRefused(RefusalCode code, params ExpectedEvent[] meanwhile)
    {
        Last!.Refusal.ShouldNotBeNull().Code.ShouldBe(code);
        Last.Refusal.Detail.ShouldNotBeNullOrWhiteSpace();
        ThenEvents(meanwhile);
        return this;
    }

    /// <summary>Asserts that the last command succeeded without an event.</summary>
    public Scenario ThenUnchanged()
    {
        Last!.Refusal.ShouldBeNull();
        Last.Events.ShouldBeEmpty();
        return this;
    }

    public Scenario ThenState(Action<Approval> assert)
    {
        assert(Approval.ShouldNotBeNull());
        return this;
    }

    public Scenario ThenResult(Action<DecisionResult> assert)
    {
        assert(Last.ShouldNotBeNull());
        return this;
    }

    public Approval.Decided Decision() => Approval.ShouldBeOfType<Approval.Decided>();

    public Approval.Pending Open() => Approval.ShouldBeOfType<Approval.Pending>();

    private void ThenEvents(ExpectedEvent[] expected)
    {
        var actual = string.Join("; ", Last!.Events.Select(recorded => recorded.Event.ToString()));
        Last.Events.Count.ShouldBe(expected.Length, $"happened: {actual}");
        for (var i = 0; i < expected.Length; i++)
            expected[i].Fits(Last.Events[i]).ShouldBeTrue($"expected {expected[i].Text}, happened: {actual}");
    }
}
