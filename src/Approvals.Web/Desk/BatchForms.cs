using Approvals.Api.Voting;
using Approvals.Application.Commands;
using Approvals.Application.Journal;
using Approvals.Application.Protection;
using Approvals.Application.Reading;
using Approvals.Application.Review;
using Approvals.Application.Stranding;
using Approvals.Domain;
using Approvals.Domain.Agreement;
using Approvals.Domain.Participants;
using Approvals.Domain.Requests;
using Approvals.Facts.Naming;
using Approvals.Facts.Notices;
using Approvals.Facts.Offers;
using Approvals.Http.Answers;
using Approvals.Http.Binding;
using Approvals.Http.Errors;
using Approvals.Web.Errors;
using Approvals.Web.Guards;
using Approvals.Web.Inbox;
using Approvals.Web.Offers;
using Approvals.Web.Rendering;

namespace Approvals.Web.Desk;

/// <summary>
/// One verdict on several requests. A confirmation page first shows their content. After the confirmation each approval gets a vote of its own, which
/// its actor accepts or refuses.
/// </summary>
internal static class BatchForms
{
    private const string TooLong = "Too long to approve in bulk.";
    private const string ReviewIndividually = "Review this request individually.";

    public static void MapBatch(this RouteGroupBuilder pages) => pages.MapForms().MapPost("/approvals/batch", Submit).WithListFields(field => field == "ids");

    private static async Task<IResult> Submit(HttpContext context, IApprovalReader reader, DeskReader desk, ApprovalCommandService approvals, TimeProvider time)
    {
        var form = await BodyReader.ReadFormAsync(context);
        var entries = Entries(form);
        if (entries.Count == 0)
            return Page.Of<ErrorPage>(new ErrorModel(null, "No requests selected", "Go back and select at least one request."), StatusCodes.Status400BadRequest);
        if (form["confirmed"] != "yes")
            return await desk.ShowAsync(context, await ReadQuestionAsync(context, reader, time, entries, form));
        var (body, errors) = (new BatchBody(entries), new ValidationErrors());
        body.Check(errors);
        if (errors.Any)
        {
            var again = await ReadQuestionAsync(context, reader, time, entries, form) with { Fault = "Enter a reason for the rejection." };
            return await desk.ShowAsync(context, again, StatusCodes.Status422UnprocessableEntity);
        }

        var asked = body.VotesOf(context.Person(), key: null).ToList();
        var (setAside, approvable) = await CheckAsync(
            context, reader, time, asked.Where(one => one.Vote.Verdict == Verdict.Approve).Select(one => one.Id));
        RequireSignIn(context, approvable.Values, time.GetUtcNow());
        var sent = asked
            .Where(one => !setAside.ContainsKey(one.Id))
            .Select(one => WithWhatWasShown(one, approvable.GetValueOrDefault(one.Id), form));
        var votes = await approvals.SendAllAsync(sent, context.RequestAborted);
        // Read first, because concurrent reads would all write to the context.
        await ReaderTimeZone.FindAsync(context);
        var results = await Task.WhenAll(votes.Select(vote => ResultOfAsync(vote, context, reader)));
        return await desk.ShowAsync(context, results.Concat(setAside.Values).ToArray(), ViewOf(form));
    }

    /// <summary>Asks before the first vote, because the whole form is sent again afterwards.</summary>
    private static void RequireSignIn(HttpContext context, IEnumerable<Approval> approvals, DateTimeOffset now)
    {
        foreach (var approval in approvals.OfType<Approval.Pending>())
        {
            if (SignInRule.RefusalOf(approval, context.Person(), now) is { } refusal)
                throw new SignInRequiredException(refusal);
        }
    }

    /// <summary>Refuses the requests that are too long or have a warning, because a form can name any request.</summary>
    /// <returns>The refusals, and the other requests that the caller can see.</returns>
    private static async Task<(Dictionary<Guid, BatchEntryResult> Refused, Dictionary<Guid, Approval> Approvable)> CheckAsync(
        HttpContext context, IApprovalReader reader, TimeProvider time, IEnumerable<Guid> ids)
    {
        var refused = new Dictionary<Guid, BatchEntryResult>();
        var approvable = new Dictionary<Guid, Approval>();
        var reads = ids.Select(async id => (id, await Part.TryAsync(reader.FindAsync(id, context.Person(), context.RequestAborted))));
        foreach (var (id, approval) in await Task.WhenAll(reads))
        {
            var warning = await Part.TryAsync(WarningAsync(context, approval.Value, time));
            var shown = approval.Value is Approval.Pending pending ? await ShownRequest.InBulkAsync(context, pending) : null;
            if (!approval.IsThere || !warning.IsThere)
                refused[id] = new BatchEntryResult(id.ToString(), null, "The request couldn't be loaded. Please try again.");
            else if (shown is { Offer.IsOffered: false })
                refused[id] = new BatchEntryResult(id.ToString(), approval.Value, TooLong + " Open it to review.");
            else if (warning.Value is { } text)
                refused[id] = new BatchEntryResult(id.ToString(), approval.Value, $"{text} {ReviewIndividually}");
            else if (ContentWarningOf(context, approval.Value) is { } content)
                refused[id] = new BatchEntryResult(id.ToString(), approval.Value, $"{content.TrimEnd('.')}. {ReviewIndividually}");
            else if (approval.Value is { } found)
                approvable[id] = found;
        }

        return (refused, approvable);
    }

    /// <summary>The confirmation page shows the notices of a pending request, but no input values.</summary>
    private static VoteToCast WithWhatWasShown(VoteToCast entry, Approval? approval, IFormCollection form)
    {
        if (approval is null)
            return entry;
        var shown = approval is Approval.Pending ? SeenNotices.Read(form, approval) : null;
        return entry with { Vote = entry.Vote with { Inputs = VoteForm.Unseen(approval.Request) }, Shown = shown };
    }

    private static string? ContentWarningOf(HttpContext context, Approval? approval) =>
        approval is Approval.Pending ? RequestWarnings.Of(approval.Request, context.RequestAborted) : null;

    private static async Task<string?> WarningAsync(HttpContext context, Approval? approval, TimeProvider time)
    {
        if (approval is null)
            return null;
        var actions = AvailableActions.Of(approval, context.Person(), time.GetUtcNow());
        var stranded = context.RequestServices.GetRequiredService<StrandedRequests>();
        return (await stranded.WithWarningAsync(approval, actions, context.RequestAborted)).Approve.Warning;
    }

    private static List<BatchEntry> Entries(IFormCollection form) =>
    [
        .. form["ids"].OfType<string>().Distinct(StringComparer.Ordinal).Select(ticket => ticket.Split(':')).Where(parts => parts.Length == 2).Take(BatchBody.MaxDecisions).Select(parts => new BatchEntry(parts[0], form["verdict"])
        {
            Reason = form["reason"].ToString().ReplaceLineEndings("\n").Trim() is { Length: > 0 } reason ? reason : null,
            Revision = int.TryParse(parts[1], System.Globalization.CultureInfo.InvariantCulture, out var revision) ? revision : null,
        }),
    ];

    /// <summary>The query of the list in which the requests were selected. Other texts are dropped, because a form can contain any.</summary>
    private static string ViewOf(IFormCollection form) => form["view"].ToString() is ['?', ..] view ? InboxQuery.Of(view).Address()[1..] : "";

    private static async Task<BatchModel> ReadQuestionAsync(
        HttpContext context, IApprovalReader reader, TimeProvider time, List<BatchEntry> entries, IFormCollection form)
    {
        var isRejection = form["verdict"] == "reject";
        var changes = context.RequestServices.GetRequiredService<ShippedChangesReader>();
        var found = new List<BatchItem>();
        var leftOut = form[BatchModel.LeftOutField].ToString().Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var selected = entries.Concat(leftOut.Select(id => new BatchEntry(id, form["verdict"]))).Take(BatchBody.MaxDecisions);
        foreach (var (entry, approval) in await Task.WhenAll(selected.Select(ReadAsync)))
        {
            if (approval is null)
                continue;
            var item = new BatchItem(context.DatabaseClock().ViewOf(approval), $"{entry.Id}:{entry.Revision}", Warning: null)
            {
                Starters = approval is Approval.Pending ? StartersView.SummaryOf(approval.Request) : null,
                Changes = await changes.ReadAsync(approval, context.RequestAborted),
                Name = RequestName.Of(approval),
                State = context.DatabaseClock().SummaryOf(approval),
                Summary = RowSummary.Of(approval.Request, context.RequestAborted),
                Obstacle = leftOut.Contains(entry.Id, StringComparer.Ordinal) ? ReviewIndividually : null,
            };
            found.Add(isRejection ? item : await ForApprovalAsync(context, item, approval, time));
        }

        return new BatchModel(isRejection ? "reject" : "approve", found, form["reason"]) { View = ViewOf(form) };

        async Task<(BatchEntry, Approval?)> ReadAsync(BatchEntry entry)
        {
            if (!Guid.TryParseExact(entry.Id, "D", out var id))
                return (entry, null);
            return (entry, await reader.FindAsync(id, context.Person(), context.RequestAborted));
        }
    }

    /// <summary>Adds either the request's content or the reason why it is left out.</summary>
    private static async Task<BatchItem> ForApprovalAsync(HttpContext context, BatchItem item, Approval approval, TimeProvider time)
    {
        if (approval is not Approval.Pending)
            return item with { Obstacle = null };
        var warning = await WarningAsync(context, approval, time);
        var shown = await ShownRequest.InBulkAsync(context, approval);
        var obstacle = shown.Offer.Omission is { } omitted ? $"{TooLong} {omitted}" : BatchItem.ObstacleOf(approval);
        var hasWarning = warning is not null || shown.BlockingNotices.Count > 0 || ContentWarningOf(context, approval) is not null;
        obstacle ??= hasWarning ? ReviewIndividually : item.Obstacle;
        return obstacle is null
            ? item with { Shown = shown, Summary = null }
            : item with { Warning = warning, BlockingNotices = shown.BlockingNotices, Obstacle = obstacle };
    }

    private static async Task<BatchEntryResult> ResultOfAsync(BatchedVote vote, HttpContext context, IApprovalReader reader)
    {
        if (vote.Result is { Refusal: { } refusal, Approval: var current })
            return new BatchEntryResult(vote.Id.ToString(), current, await RefusalText.OfAsync(context, refusal, current));
        if (vote.Result is { } result)
            return new BatchEntryResult(vote.Id.ToString(), result.Approval, null);
        // By now the database may answer again. The title tells people more than the id.
        var now = (await Part.TryAsync(reader.FindAsync(vote.Id, context.Person(), context.RequestAborted))).Value;
        var isUnknown = vote.Failure is JournalUnavailableException { CannotWrite: false };
        return new BatchEntryResult(vote.Id.ToString(), now, isUnknown ? null : Problems.Of(vote.Failure!).Detail) { IsUnknown = isUnknown };
    }
}
