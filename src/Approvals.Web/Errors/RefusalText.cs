using Approvals.Application.Commands;
using Approvals.Application.People;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Approvals.Facts.Summary;
using Approvals.Web.Rendering;

namespace Approvals.Web.Errors;

/// <summary>
/// Words a refusal for a page, with full names and the reader's time zone. The API's detail is kept only for the codes whose
/// details contain no timestamp, revision or HTTP term.
/// </summary>
internal static class RefusalText
{
    public const string KeyReused = "This form was already submitted with other values. Reload the page, and try again.";

    /// <param name="approval">The request's current state; null if the reader cannot see it.</param>
    public static async Task<string> OfAsync(HttpContext context, Refusal refusal, Approval? approval)
    {
        if (approval is Approval.Decided decided && IsAboutDecision(refusal.Code))
            return await DescribeDecisionAsync(context, refusal.Code, decided);
        return Of(refusal, approval);
    }

    /// <summary>For a refusal that is not about a decision, and therefore needs no names or times.</summary>
    public static string Of(Refusal refusal, Approval? approval) => refusal.Code switch
    {
        RefusalCode.VersionMismatch when refusal == ShownNotices.Outdated => refusal.Detail,
        // With several stages, the detail names the stage that has opened.
        RefusalCode.VersionMismatch when approval?.Request.Stages.Count == 1 =>
            "The request has changed since you opened it. Review the request, and try again.",
        RefusalCode.IdempotencyKeyReused => KeyReused,
        RefusalCode.InvalidRequest => "Nothing was changed, because a value is missing or invalid.",
        _ => refusal.Detail,
    };

    private static bool IsAboutDecision(RefusalCode code) =>
        code is RefusalCode.AlreadyDecided or RefusalCode.VersionMismatch or RefusalCode.Expired or RefusalCode.Revoked;

    private static async Task<string> DescribeDecisionAsync(HttpContext context, RefusalCode code, Approval.Decided decided)
    {
        await ReaderTimeZone.FindAsync(context);
        if (code == RefusalCode.Expired && decided is { Revocation: null, ValidUntil: { } end })
            return $"This approval expired on {context.Moment(end)}.";

        var people = ShownNames.In(decided).ToList();
        var store = context.RequestServices.GetRequiredService<IDisplayNames>();
        var names = ShownNames.WholeOf(people, await store.TryFindAsync(people, decided.CreatedAt, context.RequestAborted));
        var text = $"This request is no longer pending. {Describe(DecisionSummary.Of(decided))}";
        return decided.Revocation is { } revocation ? $"{text} {Describe(DecisionSummary.Of(revocation))}" : text;

        string Describe(DecisionSummary decision) => $"{decision.Text.ToText(names)}, {context.Moment(decision.At)}.";
    }
}
