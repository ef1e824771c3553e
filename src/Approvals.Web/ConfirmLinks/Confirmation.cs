using System.Security.Cryptography;
using System.Text;
using Approvals.Application.Callers;
using Approvals.Application.Commands;
using Approvals.Application.ConfirmLinks;
using Approvals.Application.Keys;
using Approvals.Application.People;
using Approvals.Application.Protection;
using Approvals.Application.Reading;
using Approvals.Application.Silence;
using Approvals.Application.Stranding;
using Approvals.Channels.Email;
using Approvals.Common.Text;
using Approvals.Domain;
using Approvals.Domain.Agreement;
using Approvals.Domain.Json;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Facts.Offers;
using Approvals.Http.Addresses;
using Approvals.Http.Authentication;
using Approvals.Http.Binding;
using Approvals.Web.Errors;
using Approvals.Web.Facts;
using Approvals.Web.Offers;
using Approvals.Web.Rendering;

namespace Approvals.Web.ConfirmLinks;

/// <summary>
/// Casts a vote with the link of a mail: once, for the person to whom the mail was sent, on the revision that was shown. The person has to be signed
/// in, unless the operator allows these links without sign-in for requests of this priority. Until then the page says nothing about the request, not
/// even whether it exists. All other rules are checked as for every vote.
/// </summary>
public sealed class Confirmation(IConfirmTokens tokens, IApprovalReader reader, ApprovalCommandService approvals, CallerResolver callers, EmailOptions options,
    IDisplayNames displayNames, StrandedRequests stranded, DeadlineForecasts forecasts, TimeProvider time)
{
    private const int MaxToken = 100;

    /// <summary>Returns what the page shows; null when the visitor has to sign in first.</summary>
    public async Task<ConfirmLinkView?> ShowAsync(HttpContext context, string text, string? verdict)
    {
        var link = await FindAsync(context, text);
        return link is null ? null : link.View ?? await AskAsync(context, link, leansToReject: verdict == "reject");
    }

    /// <summary>Votes and returns what the page shows; null when the visitor has to sign in first.</summary>
    public async Task<ConfirmLinkView?> DecideAsync(HttpContext context, string text, ConfirmForm form)
    {
        var link = await FindAsync(context, text);
        if (link is null or { View: not null })
            return link?.View;
        if (form.Verdict == "approve" && SignInRule.ReviewReasonOf(link.Approval!.Request) is not null)
            return await AskAgainAsync(context, link, form, "Your vote wasn't recorded. Approve on the request page.");
        if (form.Verdict == "approve" && !(await RenderAsync(context, link.Approval!, link.Caller!)).Offer.IsOffered)
            return await AskAgainAsync(context, link, form, "Your vote wasn't recorded, because this page can't show the whole request.");
        if (ErrorIn(form, link.Approval!) is { } error)
            return await AskAgainAsync(context, link, form, error);
        return await VoteAsync(context, link, form, ConfirmLinkIssuer.DigestOf(text));
    }

    public static string SignInFor(HttpContext context) => ReturnUrl.SignInFor(context, context.Request.Path + context.Request.QueryString);

    /// <summary>
    /// Checks in this order: who calls, whether the link belongs to that person, whether the person may see the request, and whether the link was used.
    /// Returns null when the visitor has to sign in first, whether the link is valid or not. When sign-in is always required, the link is not
    /// even looked up before it.
    /// </summary>
    private async Task<Link?> FindAsync(HttpContext context, string text)
    {
        var signedIn = context.GetCaller();
        if (signedIn is null && !options.ConfirmWithoutSignIn)
            return null;
        var token = text.Length > MaxToken ? null : await tokens.FindAsync(ConfirmLinkIssuer.DigestOf(text), context.RequestAborted);
        if (signedIn is not null && token is not null && !signedIn.Is(token.Person))
            return new Link(ConfirmLinkView.SomebodyElse);
        var approval = token is null ? null : await reader.FindAsync(token.ApprovalId, context.RequestAborted);
        if (signedIn is null && (approval is null || !ConfirmLinkIssuer.MayConfirmWithoutSignIn(options, approval)))
            return null;
        if (token is null || approval is null)
            return new Link(ConfirmLinkView.Unknown);
        var known = signedIn is null ? await callers.FindRightsAsync(token.Person, context.RequestAborted) : TrustedRights.Nothing;
        var caller = CallerOf(context, token, approval, known);
        if (!Visibility.MayRead(approval, caller))
            return new Link(ConfirmLinkView.NotAsked);
        if (known.IsUnlinked)
            return new Link(await RefusedAsync(context, approval, TrustedRights.UnlinkedAddress));
        return token.Used ? new Link(ConfirmLinkView.Used(approval)) : new Link(null, token, approval, caller);
    }

    /// <summary>Asks the question, unless no answer to it would count any more.</summary>
    private async Task<ConfirmLinkView> AskAsync(HttpContext context, Link link, bool leansToReject)
    {
        var (approval, caller, now) = (link.Approval!, link.Caller!, time.GetUtcNow());
        if (approval.Revision != link.Token!.Revision)
            return await RefusedAsync(context, approval, Refusal.OtherRevision(approval));
        if (approval is Approval.Decided decided)
            return await RefusedAsync(context, approval, Refusal.AlreadyDecided(decided));
        var people = ShownNames.In(approval).Append(caller.Name).ToList();
        var names = ShownNames.WholeOf(people, await displayNames.TryFindAsync(people, approval.CreatedAt, context.RequestAborted));
        var actions = await stranded.WithWarningAsync(approval, AvailableActions.Of(approval, caller, now), context.RequestAborted);
        var forecast = await forecasts.FindAsync(approval, context.RequestAborted);
        var view = ConfirmLinkView.Ask(approval, caller, actions, forecast, names, now);
        var note = await context.RequestServices.GetRequiredService<KeyCreatorNotes>().FindAsync(approval, caller, context.RequestAborted);
        return view with { Shown = await RenderAsync(context, approval, caller), KeyNote = note, HighlightsReject = leansToReject };
    }

    private static async Task<ConfirmLinkView> RefusedAsync(HttpContext context, Approval approval, Refusal refusal) =>
        ConfirmLinkView.Refused(approval, refusal, await RefusalText.OfAsync(context, refusal, approval));

    private async Task<ConfirmLinkView> AskAgainAsync(HttpContext context, Link link, ConfirmForm form, string error)
    {
        var again = await AskAsync(context, link, leansToReject: form.Verdict == "reject");
        return again.ShowsForm ? again with { Status = StatusCodes.Status400BadRequest, Fault = error } : again;
    }

    /// <summary>Compares nothing, because the recipient of the link may not be allowed to see earlier requests.</summary>
    private static async Task<ShownRequest> RenderAsync(HttpContext context, Approval approval, Caller caller)
    {
        var facts = FactsModel.Of(approval, new Part<Approval?>(null, IsThere: true), approval.CreatedAt, context.RequestAborted);
        var shown = await ShownRequest.InFullAsync(context, facts, caller);
        var unshown = new VoteForm(approval).Open.Count(input => !input.Required);
        return shown.Offer.IsOffered && unshown > 0
            ? shown with { Offer = new ApproveOffer($"Not shown here: {Quantity.Of(unshown, "value")} to choose.") }
            : shown;
    }

    private static Caller CallerOf(HttpContext context, ConfirmToken token, Approval approval, TrustedRights known)
    {
        if (context.GetCaller() is { } signedIn)
            return signedIn with { Channel = Channel.Email };
        return NamedCaller.For(
            approval, token.Person, known.Groups, known.HasLostRole, Channel.Email, AddressOf(context), known.IsApprover, known.Person,
            known.IsSignedOut);
    }

    private async Task<ConfirmLinkView> VoteAsync(HttpContext context, Link link, ConfirmForm form, string digest)
    {
        var (token, approval) = (link.Token!, link.Approval!);
        var vote = VoteOf(token, link.Caller!, form, form.InputsFor(approval.Request), digest);
        // The vote is cast before the link is marked as used, because a link that is used without a vote would be lost. The idempotency key lets the
        // vote count only once.
        var result = await approvals.SendAsync(token.ApprovalId, vote, form.NoticesShownFor(approval), CancellationToken.None);
        if (result.Refusal == ShownNotices.Outdated)
            return await AskAgainAsync(context, link, form, ShownNotices.Outdated.Detail);
        if (result.Refusal is { Code: RefusalCode.SignInRequired } tooOld)
            throw new SignInRequiredException(tooOld);
        if (result.Refusal is { Code: RefusalCode.IdempotencyKeyReused })
            return ConfirmLinkView.Used(approval);
        if (result.Refusal is { } refusal)
            return await RefusedAsync(context, result.Approval ?? approval, refusal);
        return await tokens.RedeemAsync(digest, CancellationToken.None) || result.Changed ? ConfirmLinkView.Done(result.Approval!, form.Verdict == "reject") : ConfirmLinkView.Used(approval);
    }

    private static ApprovalCommand.CastVote VoteOf(ConfirmToken token, Caller caller, ConfirmForm form, RawJson? inputs, string digest)
    {
        var rejects = form.Verdict == "reject";
        return new ApprovalCommand.CastVote(caller, rejects ? Verdict.Reject : Verdict.Approve)
        {
            Reason = rejects ? Blank(form.Reason) : null,
            Comment = Blank(form.Comment),
            Inputs = inputs,
            Revision = token.Revision,
            Key = KeyOf(digest, form, inputs),
        };
    }

    private static string? ErrorIn(ConfirmForm form, Approval approval)
    {
        if (form.Repeated is { } repeated)
            return RepeatedFields.Describe(repeated);
        if (form.Verdict is not ("approve" or "reject"))
            return "Choose Approve or Reject.";
        if (form.FindUnanswered(approval.Request) is { } input)
            return $"Choose Yes or No for “{input.Label ?? input.Name}”.";
        return TextRules.ErrorInRemark(form.Reason, isRejection: form.Verdict == "reject") ?? TextRules.ErrorInRemark(form.Comment, isRejection: false);
    }

    /// <summary>
    /// This key is stored with the vote for as long as the approval exists. So the same token never counts twice, even when its own row is gone.
    /// </summary>
    private static IdempotencyKey KeyOf(string digest, ConfirmForm form, RawJson? inputs)
    {
        var scope = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes("confirm|" + digest)))[..32];
        var body = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{form.Verdict}|{form.Reason}|{form.Comment}{inputs?.Text}")));
        return new IdempotencyKey(digest, scope, body);
    }

    private static string? Blank(string? text) => string.IsNullOrWhiteSpace(text) ? null : text;

    private static string? AddressOf(HttpContext context) => context.Connection.RemoteIpAddress is { } address
        ? (address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address).ToString()
        : null;

    /// <param name="View">Shown instead of the question; null: the question is shown.</param>
    private sealed record Link(ConfirmLinkView? View, ConfirmToken? Token = null, Approval? Approval = null, Caller? Caller = null);
}
