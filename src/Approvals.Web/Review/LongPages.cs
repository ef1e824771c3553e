using System.Globalization;
using System.Text;
using System.Text.Json;
using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.Conditions;
using Approvals.Domain.Context;
using Approvals.Domain.Json;
using Approvals.Facts.Secrets;
using Approvals.Facts.Summary;
using Approvals.Web.Components;
using Approvals.Web.Errors;
using Approvals.Web.Guards;
using Approvals.Web.Rendering;

namespace Approvals.Web.Review;

/// <summary>
/// Pages for content that is too long for the page of an approval: all facts of its context, a single long value, the context as JSON, and the whole
/// timeline.
/// </summary>
internal static class LongPages
{
    private const int MaxWord = 200;

    public static void MapLong(this RouteGroupBuilder pages)
    {
        pages.MapGet("/approvals/{id}/context", Show);
        pages.MapGet("/approvals/{id}/context.json", Download);
        pages.MapGet("/approvals/{id}/timeline", ShowTimeline);
    }

    private static async Task<IResult> Show(HttpContext context, ReviewReader reader, IEarlierApprovals earlier)
    {
        if (await reader.FindAsync(context) is not { } stored)
            return NotFound;
        var before = await Part.TryAsync(earlier.ApprovedBeforeAsync(stored, context.Person(), context.RequestAborted));
        var masker = new SecretMasker(context.RequestAborted);
        var approval = masker.Mask(stored);
        before = before with { Value = masker.Mask(before.Value) };
        var query = context.Request.Query;
        if ((string?)query["at"] is { } pointer)
        {
            // An erased context has no values, so what the earlier one has must not be called gone.
            return ShowValue(approval, approval is Approval.Decided { Erased: true } ? null : before.Value, pointer, Number(query["from"]));
        }

        var word = ((string?)query["q"])?.Trim() is { Length: > 0 and <= MaxWord } text ? text : null;
        return Page.Of<ContextPage>(ContextModel.Of(approval, before, word, Number(query["page"]), reader.Now));
    }

    private static IResult ShowValue(Approval approval, Approval? before, string pointer, int from)
    {
        if (!JsonPointer.IsValid(pointer))
            return NotFound;
        var (now, then) = (JsonPointer.Find(approval.Request.Context.Parse(), pointer), before is null ? null : JsonPointer.Find(before.Request.Context.Parse(), pointer));
        if ((now ?? then) is not { } value)
            return NotFound;
        var (shown, kind) = FactText.Of(value);
        // A text is not quoted here, because people copy it from this page. The label says that it is a text.
        var text = value.ValueKind == JsonValueKind.String ? value.GetString()! : shown;
        var label = now is null ? string.Join(", ", new[] { "removed; showing the previous value", kind }.OfType<string>()) : kind;
        var start = Math.Clamp(from, 0, Math.Max(0, text.Length - 1));
        if (start > 0 && char.IsLowSurrogate(text[start]))
            start--;
        var rest = text[start..];
        var difference = now is { } present && then is { } former && CanonicalJson.Write(present) != CanonicalJson.Write(former) ? TextDifference.Between(present, former) : null;
        return Page.Of<ContextValuePage>(new ContextValueModel
        {
            Approval = approval,
            Pointer = pointer,
            Label = label,
            Text = rest[..HtmlSize.Fit(rest, ContextValueModel.BytesOfPart)],
            From = start,
            Length = text.Length,
            Difference = difference,
        });
    }

    /// <summary>The context as JSON, because other programs can search a long context better than a page can.</summary>
    private static async Task<IResult> Download(HttpContext context, ReviewReader reader) => await reader.FindAsync(context) is { } approval
        ? Results.File(Encoding.UTF8.GetBytes(approval.Request.Context.Text), "application/json", $"context-{approval.Id}.json")
        : NotFound;

    private static async Task<IResult> ShowTimeline(HttpContext context, ReviewReader reader, IApprovalReader approvals)
    {
        if (await reader.FindAsync(context) is not { } approval)
            return NotFound;
        var journal = await CheckedJournal.ReadAsync(approvals, approval, context.RequestAborted);
        var (rows, fault) = (journal.ShownRows.ToList(), journal.Fault);
        var number = Math.Clamp(Number(context.Request.Query["page"]), 1, TimelineModel.PagesOf(rows.Count));
        await ReaderTimeZone.FindAsync(context);
        var stories = rows.Skip((number - 1) * TimelineModel.PageSize).Take(TimelineModel.PageSize)
            .Select(row => TimelineText.Of(approval, row))
            .Select(entry => entry.IsDecision ? entry with { Quote = ReasonTimes.Format(approval, entry.Quote, context.Moment) } : entry);
        return Page.Of<TimelinePage>(new TimelineModel(approval, [.. stories]) { Count = rows.Count, Number = number, Fault = fault, Now = reader.Now });
    }

    private static IResult NotFound => Page.Of<ErrorPage>(ErrorModel.NoApproval, StatusCodes.Status404NotFound);

    private static int Number(string? text) => int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : 0;
}
