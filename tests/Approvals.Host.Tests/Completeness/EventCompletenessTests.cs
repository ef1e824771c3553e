using System.Text.Json;
using Approvals.Domain;
using Approvals.Domain.Audit;
using Approvals.Domain.Notifications;
using Approvals.Domain.Principals;
using Approvals.Web.Review;

namespace Approvals.Host.Tests.Completeness;

/// <summary>Fails for a new event type or decision cause until each feature that must know about it does.</summary>
public sealed class EventCompletenessTests
{
    public static TheoryData<string> EventsAndCauses => [.. EventExamples.All.Keys];

    [Theory]
    [MemberData(nameof(EventsAndCauses))]
    public void Event_has_a_timeline_text(string name)
    {
        var example = EventExamples.All[name];
        var row = RowOf(example);

        var text = TimelineText.Of(EventExamples.Approved, row);

        var advice = $"{name} has no timeline text. Add one in src/Approvals.Web/Review/TimelineText.cs.";
        text.Actor.ShouldBe(Markers.Person, $"The timeline cannot read {name}. Check its JSON form in DomainJson.cs.");
        text.What.ToString().ShouldNotBeNullOrWhiteSpace(advice);
        text.Icon.ShouldNotBe(TimelineText.FallbackIcon, advice);
        // The outcome is enough for these two causes: the votes are listed above it, and "Cancelled" is its own explanation.
        if (example is ApprovalEvent.Decided { Cause: not (Cause.Votes or Cause.Cancel) } decided)
            text.What.ToString().ShouldNotBe(decided.Outcome.ToString(), advice);
    }

    [Theory]
    [MemberData(nameof(EventsAndCauses))]
    public void Event_notifies_the_decided_recipients(string name)
    {
        var decisions = EventDecisions.For(name);
        var example = EventExamples.All[name];
        var recorded = EventExamples.Record(example is ApprovalEvent.Requested ? EventExamples.Creation : example);

        var notifications = NotificationRules.ForCommit(StateBefore(decisions), [recorded]);

        notifications.Select(notification => notification.Recipient).Where(recipient => recipient != Notification.Nobody).ShouldBe(
            decisions.Notified,
            ignoreOrder: true,
            $"The recipients of {name} differ from EventDecisions.cs. Change KindOf and Audience in NotificationRules.cs.");
    }

    [Theory]
    [MemberData(nameof(EventsAndCauses))]
    public void Erasure_removes_every_text_that_is_not_declared_as_kept(string name)
    {
        var kept = EventDecisions.For(name).KeptByErasure;

        var remaining = Markers.In(StoredAfterErasure(name, person: null));

        remaining.Where(path => !kept.Any(parent => IsWithin(path, parent))).ShouldBeEmpty(
            $"An erasure leaves these texts of {name}. Clear them in src/Approvals.Domain/Eraser.cs. "
            + "If they cannot hold personal data, list them in EventDecisions.cs and docs/govern/privacy.md.");
        kept.Where(parent => !remaining.Any(path => IsWithin(path, parent))).ShouldBeEmpty(
            $"EventDecisions.cs says that an erasure keeps these texts of {name}, but they are gone.");
    }

    [Theory]
    [MemberData(nameof(EventsAndCauses))]
    public void Erasure_of_a_person_removes_their_name_and_id(string name)
    {
        var stored = StoredAfterErasure(name, Markers.Person);

        var advice = $"{name} still identifies an erased person. Remove them in src/Approvals.Domain/PersonalData/PersonEraser.cs.";
        stored.ShouldNotContain(Markers.PersonName, customMessage: advice);
        stored.ShouldNotContain(Markers.PersonId.ToString(), customMessage: advice);
    }

    [Theory]
    [MemberData(nameof(EventsAndCauses))]
    public void Event_is_in_the_audit_documentation(string name)
    {
        var row = RowOf(EventExamples.All[name]);
        var isCause = name.StartsWith(EventExamples.CausePrefix, StringComparison.Ordinal);
        var heading = isCause ? "Decision causes" : "Event types";
        var word = JsonElement.Parse(row.Record).GetProperty(isCause ? "cause" : "type").GetString();
        using var reader = new StreamReader(typeof(TimelineText).Assembly.GetManifestResourceStream("guide/docs/reference/events.md")!);

        var section = reader.ReadToEnd().Split("\n## ").Single(part => part.StartsWith(heading, StringComparison.Ordinal));

        var advice = $"Add a row for `{word}` under \"{heading}\" in docs/reference/events.md.";
        section.ShouldContain($"\n| `{word}` | ", Case.Sensitive, advice);
    }

    private static bool IsWithin(string path, string parent) => (path + ".").StartsWith(parent + ".", StringComparison.Ordinal);

    private static Approval StateBefore(EventDecisions decisions) =>
        decisions.FollowsDecision ? EventExamples.Approved : EventExamples.Pending;

    private static JournalRow RowOf(ApprovalEvent example)
    {
        EventTypes.NameOf(example).ShouldNotBeNull($"Register {example.GetType().Name} in src/Approvals.Domain/Audit/EventTypes.cs.");
        return HashChain.Seal("", [EventExamples.Record(example, Markers.Person)], () => "salt")[0];
    }

    /// <summary>The state, request, comments and audit record that remain when the event's request is decided and erased.</summary>
    private static string StoredAfterErasure(string name, Principal? person)
    {
        var example = EventExamples.All[name];
        var state = Evolver.Evolve(StateBefore(EventDecisions.For(name)), EventExamples.Record(example, Markers.Person));
        var decided = state is Approval.Pending ? EventExamples.Approve(state) : state;
        var erased = Evolver.Evolve(decided, EventExamples.Record(new ApprovalEvent.Erased([1], "Requested") { Person = person }));
        return JsonSerializer.Serialize(ApprovalSnapshot.Of(erased), DomainJson.Compact.ApprovalSnapshot)
            + JsonSerializer.Serialize(erased.Request, DomainJson.Compact.ApprovalRequest)
            + JsonSerializer.Serialize(erased.Comments, DomainJson.Compact.IReadOnlyListComment)
            + RowOf(example).Record;
    }
}
