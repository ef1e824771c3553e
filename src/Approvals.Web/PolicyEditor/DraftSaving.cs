using Approvals.Application.NamedPolicies;
using Approvals.Domain;
using Approvals.Domain.NamedPolicies;
using Approvals.Http.Addresses;
using Approvals.Web.Guards;
using Approvals.Web.NamedPolicies;
using Approvals.Web.Rendering;
using Approvals.Web.Setup;

namespace Approvals.Web.PolicyEditor;

/// <summary>Reviews and saves a valid draft. If another operator has saved the policy in the meantime, it merges the two edits.</summary>
internal sealed class DraftSaving(
    NamedPolicyService policies, PolicyChanges changes, PolicyReplay replay, DraftNames names, EditorView view, PolicyChoiceFinder choices)
{
    private const int Conflict = StatusCodes.Status409Conflict;

    public async Task<IResult> ReviewOrSaveAsync(HttpContext context, IFormCollection form, EditorModel model, NamedPolicy draft)
    {
        if (!PolicyValidator.IsName(model.Name))
        {
            var error = $"Name: Must have 1 to {PolicyValidator.MaxName} lowercase letters, digits, periods, underscores, or hyphens.";
            return await view.RejectAsync(context, model, [error]);
        }

        if (model.Fields?.MissingAnswers(draft.Document).ToList() is { Count: > 0 } missing)
            return await view.RejectAsync(context, model, missing);

        var caller = context.Person();
        var isSaving = form["action"] == "save";
        var result = isSaving && !model.IsUnchanged(draft)
            ? await changes.SaveAsync(model.Name, draft.Document, caller, model.Version, context.RequestAborted)
            : await policies.PutAsync(model.Name, draft.Document, caller, [model.Version], isDryRun: true, context.RequestAborted);
        if (result.Errors is { } errors)
            return await view.RejectAsync(context, model, [.. EditorView.MessagesOf(model, errors)]);
        if (result.Refusal is { Code: RefusalCode.ChangeRefused } refused)
            return await view.RenderAsync(context, model with { Errors = [refused.Detail] }, Conflict);
        if (result.Policy is null)
            return await ResolveConflictAsync(context, form, model, draft);
        if (isSaving)
            return new SeeOther(await ChecklistPages.NextAfterSavingAsync(context) ?? $"/policies/{model.Name}?done=saved");

        var review = await ReviewAsync(context, result.Policy);
        return await view.RenderAsync(context, model with { Review = review });
    }

    private async Task<IResult> ResolveConflictAsync(HttpContext context, IFormCollection form, EditorModel model, NamedPolicy draft)
    {
        if (model.Version == 0)
            return await view.RenderAsync(context, model with { Errors = ["Name: A policy with this name already exists."] }, Conflict);
        if (await policies.FindAsync(model.Name, null, context.Person(), context.RequestAborted) is not { } theirs)
        {
            const string Deleted = "Someone deleted this policy while you were editing it. To create it again, review and save your draft.";
            return await view.RenderAsync(context, model with { Version = 0, Current = null, Errors = [Deleted] }, Conflict);
        }

        model = model with { Current = theirs };
        // If the starting version is unknown, every setting that differs is an overlap.
        var start = await policies.FindAsync(model.Name, model.Version, context.Person(), context.RequestAborted)
            ?? theirs with { Document = new PolicyDocument() };
        // A choice is valid only for the version that the operator saw.
        var isSeen = form["conflict-version"] == $"{theirs.Version}";
        var merge = PolicyMerge.Of(start.Document, theirs.Document, draft.Document, name => isSeen ? form.Typed($"keep-{name}") : null);
        if (merge.Document is not { } merged)
        {
            var conflict = new EditConflict(start, theirs, draft, merge.Overlaps);
            return await view.RenderAsync(context, model with { Conflict = conflict }, Conflict);
        }

        var banner = $"Someone saved version {theirs.Version} while you were editing. Your draft has been merged with that version"
            + $"{(merge.Overlaps.Count > 0 ? " as you chose" : "")}, and isn't saved yet.";
        model = model.Showing(merged, asJson: model.Fields is null) with { Version = theirs.Version, Banner = banner };
        var errors = new List<string>();
        var next = view.Validate(context, model, merged, errors);
        var review = next is null ? null : await ReviewAsync(context, next);
        var status = review is null || form["action"] == "save" ? Conflict : StatusCodes.Status200OK;
        return await view.RenderAsync(context, model with { Review = review, Errors = errors }, status);
    }

    private async Task<PolicyReview> ReviewAsync(HttpContext context, NamedPolicy draft)
    {
        var aborted = context.RequestAborted;
        var warnings = await changes.WarningsAsync(draft, aborted);
        var hasShortage = warnings.Any(warning => warning.Code == PolicyWarningCodes.TooFewApprovers);
        var doubts = await names.WarningsAsync(draft, hasShortage, context.Person(), aborted);
        var summary = await Part.TryAsync(ReplaySummary.RunAsync(replay, draft, context.Person(), aborted));
        var current = await policies.CurrentAsync();
        var overlaps = await choices.WarningsAsync(current, draft, aborted);
        var unbound = UnboundRequesters.After(current, [draft]);
        return new PolicyReview(draft, [.. overlaps, .. doubts, .. warnings], summary) { Unbound = unbound };
    }
}
