using Approvals.Channels.Templates.Model;
using Approvals.Domain;
using Approvals.Domain.Notifications;
using Approvals.Domain.Participants;
using Approvals.Domain.Policy;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Approvals.Domain.Reporting;
using Approvals.Domain.Requests;

namespace Approvals.Channels.Tests.Support;

/// <summary>Sample approvals, and messages about them.</summary>
internal static class Messages
{
    public const string Page = "https://approvals.example.com";

    public static Caller Requester { get; } = new(Principal.User("ci@example.com"), [], Roles.Requester);

    public static Caller Ann { get; } = new(Principal.User("ann@example.com"), [], Roles.Approver);

    public static PublicLinks Links { get; } = new(new Uri(Page));

    public static ApprovalRequest Request { get; } = new()
    {
        Title = "Deploy payments 4.7.11 to production",
        Description = "All checks are green.\nThe migration can be rolled back.",
        Context = new Domain.Json.RawJson("""{"environment":"production","build":4711}"""),
        ContextHash = "sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a",
        WorkflowId = "production-deployment",
        Requester = Requester.Self,
        Stages = [new Stage("review", [new Rule([Ann.Self, Principal.User("bob@example.com")], 1)])],
        TimeoutMs = 3_600_000,
        NotifyChannels = ["slack", "email"],
    };

    /// <summary>Needs the approvals of both Ann and Bob, and notifies Eve.</summary>
    public static ApprovalRequest RequestOfBoth { get; } = Request with
    {
        Stages = [new Stage("review", [new Rule([Ann.Self, Principal.User("bob@example.com")], 2)])],
        NotifyUsers = ["eve@example.com"],
    };

    /// <summary>Ann has approved, and Bob has not voted.</summary>
    public static Approval ApprovedByAnn() => Pending(RequestOfBoth, new ApprovalCommand.CastVote(Ann, Verdict.Approve));

    public static Approval Pending(ApprovalRequest? request = null, params ApprovalCommand[] then) => CommandReplay.Play(
        Guid.CreateVersion7(), new DateTimeOffset(2026, 1, 31, 9, 30, 0, TimeSpan.Zero),
        [new ApprovalCommand.Create(Requester, request ?? Request, MinimumPolicy.None), .. then]);

    public static Approval Rejected(ApprovalRequest? request = null, string reason = "Not on a Friday.") =>
        Pending(request, new ApprovalCommand.CastVote(Ann, Verdict.Reject) { Reason = reason });

    public static Approval Reported(ResultOutcome outcome, string? message, ApprovalRequest? request = null) => Pending(
        request,
        new ApprovalCommand.CastVote(Ann, Verdict.Approve),
        new ApprovalCommand.ReportResult(Requester, outcome) { ExitCode = 0, Message = message });

    /// <summary>A failed action whose second attempt has started.</summary>
    /// <param name="outcome">Null while that attempt runs.</param>
    public static Approval Retried(ResultOutcome? outcome)
    {
        var failed = (Approval.Decided)Reported(ResultOutcome.Failed, "Disk full");
        return failed with
        {
            LatestAttempt = new Attempt(2, failed.UpdatedAt, failed.Version, HasResult: outcome is not null),
            Result = failed.Result! with { Outcome = outcome ?? ResultOutcome.Failed },
        };
    }

    public static OutgoingMessage About(
        Approval approval, string template = MessageTemplates.Requested, string? reference = null, string destination = "ann@example.com", string recipient = "user:ann@example.com") =>
        new()
        {
            Id = Guid.CreateVersion7(),
            ApprovalId = approval.Id,
            Version = approval.Version,
            Event = KindOf(template),
            Template = template,
            Recipient = recipient,
            Destination = destination,
            Approval = approval,
            Now = approval.UpdatedAt,
            Reference = reference,
            Digest = [],
        };

    /// <summary>A minimal vote request whose title contains markup; or a digest of so many of them, with the longest titles.</summary>
    public static OutgoingMessage Minimal(int digestOf = 0, string destination = "ann@example.com")
    {
        OutgoingMessage One(string title) => About(Pending(Request with { Title = title }), destination: destination) with { IsMinimal = true, IsVoteRequest = true };
        var message = One("Deploy <b>&</b> *now*");
        return digestOf == 0 ? message : message with { Template = MessageTemplates.Digest, Digest = [.. Enumerable.Range(0, digestOf).Select(_ => One(new string('*', 200)))] };
    }

    /// <summary>Checks that a minimal message has its fixed text and its link, and nothing of the request's details.</summary>
    public static void ShouldBeMinimal(string sent, OutgoingMessage message)
    {
        sent.ShouldContain("The details could not be shown in this message.");
        sent.ShouldContain(Links.Approval((message.Digest is [.., var newest] ? newest : message).ApprovalId)!);
        sent.ShouldNotContain("All checks are green");
        sent.ShouldNotContain("production");
        sent.ShouldNotContain("approve");
        if (message.Digest.Count > 10)
            sent.ShouldContain($"Requests not listed here: {message.Digest.Count - 10}.");
    }

    public static MessageModel ModelOf(OutgoingMessage message) =>
        MessageModel.Of(message, Links.Approval, new ConfirmLinks(Page + "/r/t?verdict=approve", Page + "/r/t?verdict=reject"), buttons: true);

    private static NotificationKind KindOf(string template) => template switch
    {
        MessageTemplates.Reminder => NotificationKind.Reminder,
        MessageTemplates.Escalated => NotificationKind.Escalated,
        MessageTemplates.Decided => NotificationKind.Decided,
        MessageTemplates.Failed => NotificationKind.ResultReported,
        MessageTemplates.Progress => NotificationKind.Commented,
        MessageTemplates.Undelivered => NotificationKind.Undelivered,
        _ => NotificationKind.Requested,
    };
}
