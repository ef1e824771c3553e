using Approvals.Channels.Formatting;
using Approvals.Common.Text;
using Approvals.Domain;
using Approvals.Domain.Notifications;
using Approvals.Facts.Naming;

namespace Approvals.Channels.Minimal;

/// <summary>
/// The content of a message whose full form crashed a node or could not be rendered. The request's description, its context or a template may be the cause, so
/// a minimal message uses none of them. Its reader has not seen the details, so it offers no way to vote.
/// </summary>
/// <param name="Headline">A fixed text that says what the message is about.</param>
/// <param name="Requests">One request, or the newest requests of a digest.</param>
/// <param name="Omission">A fixed text that says what is missing.</param>
internal sealed record MinimalMessage(string Headline, IReadOnlyList<MinimalMessage.Request> Requests, string Omission)
{
    public const string LinkText = "Review";

    /// <summary>The most requests of a digest, so that the message fits every channel.</summary>
    private const int MostRequests = 10;

    /// <summary>The longest title, including the marks of hidden characters.</summary>
    private const int LongestTitle = 250;

    /// <param name="Title">One line of plain text, not escaped.</param>
    /// <param name="Link">Null when the service has no public URL.</param>
    public sealed record Request(string Title, string? Link);

    /// <summary>Renders a message in the form that <see cref="OutgoingMessage.IsMinimal"/> selects.</summary>
    /// <exception cref="RenderingException"><paramref name="full"/> threw.</exception>
    public static T Render<T>(OutgoingMessage message, PublicLinks links, Func<MinimalMessage, T> minimal, Func<T> full)
    {
        if (message.IsMinimal)
            return minimal(Of(message, links));
        try
        {
            return full();
        }
        catch (Exception failure) when (failure is not OperationCanceledException)
        {
            throw new RenderingException(failure);
        }
    }

    private static MinimalMessage Of(OutgoingMessage message, PublicLinks links)
    {
        Request RequestOf(OutgoingMessage item) =>
            new(item.IsLinkOnly ? "Sign in to see this request" : TitleOf(item.Approval), links.PageOf(item));
        if (message is { Digest.Count: 0, IsLinkOnly: true })
        {
            const string omission = "The details are left out because your access to this request could not be confirmed.";
            return new(message.IsVoteRequest ? "Approval needed" : "Request updated", [RequestOf(message)], omission);
        }

        if (message.Digest.Count == 0)
            return new(HeadlineOf(message), [RequestOf(message)], "The details could not be shown in this message. Open the request to review it.");
        var requests = message.Digest.DistinctBy(item => item.ApprovalId).ToList();
        var omitted = requests.Count > MostRequests ? $" Requests not listed here: {requests.Count - MostRequests}." : "";
        return new(
            Quantity.Of(message.Digest.Count, "notification"), [.. requests.TakeLast(MostRequests).Select(RequestOf)],
            $"The details could not be shown in this message. Open each request to review it.{omitted}");
    }

    /// <summary>The name is the only text of the request that a minimal message reads.</summary>
    private static string TitleOf(Approval approval) => TextLimit.Cut(SafeText.Line(RequestName.Of(approval).Line), LongestTitle);

    private static string HeadlineOf(OutgoingMessage message) => message switch
    {
        { Problem: { } problem } => problem,
        { Template: MessageTemplates.Failed } => "Action reported as failed",
        { Approval: Approval.Decided { Revocation: not null } } => "Approval revoked",
        { Approval: Approval.Decided decided } => $"Request {decided.Decision.Outcome.ToString().ToLowerInvariant()}",
        { Approval.Ready: not null } => "Request on hold",
        { IsVoteRequest: true } => "Approval needed",
        _ => "Request pending",
    };
}
