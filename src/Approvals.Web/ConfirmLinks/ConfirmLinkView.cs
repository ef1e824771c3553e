using Approvals.Channels.Formatting;
using Approvals.Common.Text;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Approvals.Domain.Silence;
using Approvals.Facts.Naming;
using Approvals.Facts.Summary;
using Approvals.Http.Errors;
using Approvals.Web.Components;
using Approvals.Web.Offers;
using Approvals.Web.Review;

namespace Approvals.Web.ConfirmLinks;

/// <summary>The content of the page that a confirm link in a message opens.</summary>
public sealed record ConfirmLinkView(int Status, string Heading, string Text)
{
    /// <summary>The approval; null where the reader may not see it or the page does not need it.</summary>
    public Approval? Approval { get; init; }

    /// <summary>The address of the approval's own page; null where the reader may not know the approval.</summary>
    public string? Address { get; init; }

    /// <summary>The address of the request that took the place of this one; null where none did, or the reader may not know the approval.</summary>
    public string? NewerAddress { get; init; }

    /// <summary>The content of <see cref="Approval"/>.</summary>
    public ShownRequest? Shown { get; init; }

    public bool OffersApprove => Shown is { Offer.IsOffered: true } && WhyOnlyReject is null;

    /// <inheritdoc cref="AvailableActions.WhyOnlyReject"/>
    public string? WhyOnlyReject { get; init; }

    public bool CanRequestChanges { get; init; }

    /// <summary>Whether the page shows the form to decide.</summary>
    public bool ShowsForm { get; init; }

    /// <summary>The warning for an approver whom a later stage needs; otherwise null.</summary>
    public string? Warning { get; init; }

    /// <inheritdoc cref="Review.ReviewModel.KeyNote"/>
    public string? KeyNote { get; init; }

    /// <summary>What follows from an approval, and until when it counts; null where the page does not ask.</summary>
    public Sentence? Consequence { get; init; }

    /// <summary>Whether Reject is the highlighted button instead of Approve.</summary>
    public bool HighlightsReject { get; init; }

    /// <summary>The text that the person typed into a form that had no effect; the page shows it again.</summary>
    public string? Typed { get; init; }

    /// <summary>The Yes or No answers of a form that had no effect, by the names of their fields.</summary>
    public IReadOnlyDictionary<string, string> Answers { get; init; } = new Dictionary<string, string>(StringComparer.Ordinal);

    public RequestSummary? Summary { get; init; }

    public string? SignInUrl { get; init; }

    public string? Fault { get; init; }

    public static ConfirmLinkView Unknown { get; } = new(404, "This link isn't valid", "It may have expired or be incomplete. Look for a more recent email, or open the request from your inbox.");

    public static ConfirmLinkView Used(Approval approval) =>
        new(410, "This link has already been used", "Each link works only once. Open the request to see its status.") { Address = AddressOf(approval) };

    /// <summary>Names neither the request nor the recipient of the link, because the reader is another person.</summary>
    public static ConfirmLinkView SomebodyElse { get; } = new(403, "This link is for someone else", "No vote was recorded. Sign in as the person who received the email, or open the request from your own inbox.");

    /// <summary>Does not name the request, because the person may no longer have the right to see it.</summary>
    public static ConfirmLinkView NotAsked { get; } = new(403, "You can't vote on this request", "No vote was recorded because you aren't currently an approver for this request. If your groups changed recently, sign out and sign in again.");

    public static ConfirmLinkView Ask(
        Approval approval, Caller caller, AvailableActions actions, SilenceOutcome? forecast, ShownNames names, DateTimeOffset now)
    {
        var approve = actions.Approve;
        var view = ApprovalView.Of(approval, now);
        var summary = new RequestSummary(approval, now);
        var outcome = summary.AtDeadline(forecast);
        var deadline = summary.NeedsVotes && approval.Deadline is { } end
            ? Sentence.Of($" If nobody decides within {DisplayText.Left(end, now)}, the request is {outcome}.")
            : null;
        var explanation = $"You're voting as {names.Text(caller.Name)}. Your vote isn't recorded until you click a button on this page.";
        return new(200, RequestName.Of(approval).Line, explanation)
        {
            Approval = approval,
            Address = AddressOf(approval),
            ShowsForm = true,
            Summary = summary,
            Names = names,
            Warning = approve.Warning,
            Consequence = approve.IsOpen ? Sentence.Of($"{OutcomePreview.Of(approve, view)}{deadline}") : null,
            WhyOnlyReject = actions.WhyOnlyReject,
            CanRequestChanges = actions.RequestChanges.IsOpen,
        };
    }

    public static ConfirmLinkView SignIn(string signInUrl) =>
        new(401, "Sign in to decide", "No vote was recorded. Sign in to verify your identity.") { SignInUrl = signInUrl };

    public static ConfirmLinkView Refused(Approval approval, Refusal refusal, string text) =>
        new(Problems.Of(refusal, null).Status, RequestName.Of(approval).Line, text)
        {
            Address = AddressOf(approval),
            NewerAddress = (approval as Approval.Decided)?.Decision.SupersededBy is { } newer ? $"/approvals/{newer}" : null,
        };

    public static ConfirmLinkView Done(Approval approval, bool rejected) => new(
        200,
        rejected ? "You rejected this request" : "You approved this request",
        approval switch
        {
            Approval.Decided decided => $"The request was {DisplayText.Lower(decided.Decision.Outcome)}.",
            { Ready: not null } => "Your vote was recorded.",
            _ => "Your vote was recorded. The request is waiting for other approvers.",
        })
    {
        Summary = new RequestSummary(approval, approval.UpdatedAt),
        Address = AddressOf(approval),
    };

    /// <summary>The names of the people in <see cref="Approval"/>.</summary>
    public ShownNames Names { get; init; } = ShownNames.Alone;

    /// <summary>The heading on one line. Visible marks replace hidden characters.</summary>
    public string SafeHeading => SafeText.Line(Heading);

    private static string AddressOf(Approval approval) => $"/approvals/{approval.Id}";
}
