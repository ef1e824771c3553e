using Approvals.Channels.Templates.Model;
using Approvals.Domain;
using Approvals.Domain.Json;
using Approvals.Domain.Notifications;
using Approvals.Domain.Participants;
using Approvals.Domain.Policy;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Approvals.Domain.Reporting;
using Approvals.Domain.Requests;

namespace Approvals.Channels.Templates;

/// <summary>
/// Sample messages for testing templates: with all values and with few, pending and decided. Some values contain markup, which breaks a message where
/// it is not escaped.
/// </summary>
public static class Samples
{
    private const string HostileMessage = "Step \"two\" <failed> \\\n\tSee the log.";

    private static readonly DateTimeOffset Now = new(2026, 1, 30, 9, 30, 0, TimeSpan.Zero);
    private static readonly Guid Id = Guid.Parse("019c0e6a-5b00-7000-8000-000000000001");
    private static readonly Caller Requester = new(Principal.User("ci@example.com"), [], Roles.Requester);
    private static readonly Caller Approver = new(Principal.User("ann@example.com"), [], Roles.Approver);

    private static readonly bool[] WithAndWithoutLinks = [true, false];

    /// <summary>The variables of all kinds of messages that a template may have to write.</summary>
    public static IReadOnlyList<MessageModel> Of(string template)
    {
        Approval[] approvals = template switch
        {
            MessageTemplates.Decided => [Decided(Hostile), Decided(Bare), Failed(Hostile, HostileMessage)],
            MessageTemplates.Failed => [Failed(Hostile, HostileMessage), Failed(Bare, message: null)],
            _ => [Pending(Hostile), Pending(Bare), Decided(Hostile)],
        };
        return [.. approvals.SelectMany(approval => WithAndWithoutLinks.Select(linked => ModelOf(MessageOf(template, approval), linked)))];
    }

    /// <summary>The message that a preview shows.</summary>
    public static OutgoingMessage Message(string template) => MessageOf(template, template switch
    {
        MessageTemplates.Decided => Decided(Typical),
        MessageTemplates.Failed => Failed(Typical, "The health check timed out."),
        _ => Pending(Typical),
    });

    private static MessageModel ModelOf(OutgoingMessage message, bool linked) => linked
        ? MessageModel.Of(message, id => $"https://approvals.example.com/approvals/{id}", new ConfirmLinks("https://approvals.example.com/r/t?verdict=approve", "https://approvals.example.com/r/t?verdict=reject"), buttons: true)
        : MessageModel.Of(message, _ => null);

    private static OutgoingMessage MessageOf(string template, Approval approval) =>
        One(template, approval) with { Digest = template == MessageTemplates.Digest ? [One(MessageTemplates.Requested, approval), One(MessageTemplates.Progress, approval)] : [] };

    private static OutgoingMessage One(string template, Approval approval) => new()
    {
        Id = Id,
        ApprovalId = approval.Id,
        Version = approval.Version,
        Event = KindOf(template),
        Template = template,
        Recipient = Approver.Self.Text,
        Destination = Approver.Self.Name,
        Approval = approval,
        Now = approval.UpdatedAt,
        Reference = null,
        Digest = [],
        Note = template == MessageTemplates.Undelivered ? "email to <bob@example.com>: \"550\" refused" : null,
    };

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

    private static ApprovalRequest Bare => new()
    {
        Title = "x",
        ContextHash = "",
        Requester = Requester.Self,
        Stages = [new Stage(null, [new Rule([], 1)])],
    };

    private static ApprovalRequest Hostile => Typical with
    {
        Title = """<b>"Deploy"</b> \ {{title}} {"a":1} <!channel> & co's ``` ]]>""",
        Link = "https://ci.example.com/runs/4711?job=(deploy)&attempt=2",
        Workload = new Workload(
            "https://token.actions.githubusercontent.com",
            new RawJson("""{"repository":"example/shop","ref":"refs/heads/\"a\" <b>","workflow":"Deploy \\ <!channel>","n":"2"}"""),
            "sample"),
        Description = "One line\n\"two\" \\ <three>\n\tfour",
        Context = new RawJson("""{"na\"me":"va\"l\\ue <x>","n":1.5,"yes":true,"list":["a","b"],"deep":{"x":1},"sql":"DROP TABLE \"a\"; -- <x>"}"""),
    };

    private static ApprovalRequest Typical => new()
    {
        Title = "Deploy payments 4.7.11 to production",
        Description = "All checks are green. The migration adds one column and can be rolled back.\n\nRelease notes: no customer-facing changes.",
        Context = new RawJson("""{"environment":"production","build":4711,"costUsd":12.5,"regions":["eu-west","us-east"],"canary":true}"""),
        ContextHash = "",
        WorkflowId = "production-deployment",
        Requester = Requester.Self,
        Initiator = Principal.User("eva@example.com"),
        Policy = new PolicyReference("production-deploy", 3),
        ValidForMs = 3_600_000,
        Stages = [new Stage("security", [new Rule([Approver.Self, Principal.User("bob@example.com")], 2)]), new Stage("release", [new Rule([Principal.Group("release")], 1)])],
        TimeoutMs = 3_600_000,
        Priority = Priority.High,
    };

    private static Approval Pending(ApprovalRequest request) => CommandReplay.Play(Id, Now, Opening(request));

    private static Approval Decided(ApprovalRequest request) => CommandReplay.Play(
        Id, Now, [.. Opening(request), new ApprovalCommand.CastVote(Approver, Verdict.Reject) { Reason = "Not on a \"Friday\", <please>." }]);

    private static Approval Failed(ApprovalRequest request, string? message) => CommandReplay.Play(
        Id,
        Now,
        [
            .. Opening(request with { Stages = Bare.Stages }),
            new ApprovalCommand.CastVote(Approver, Verdict.Approve),
            new ApprovalCommand.ReportResult(Requester, ResultOutcome.Failed) { ExitCode = message is null ? null : 1, Message = message },
        ]);

    private static ApprovalCommand[] Opening(ApprovalRequest request) =>
        [new ApprovalCommand.Create(Requester, request, MinimumPolicy.None), new ApprovalCommand.AddComment(Requester, "See the <notes>.\nThanks.")];
}
