using System.Globalization;
using Approvals.Application.NamedPolicies;
using Approvals.Domain.Audit;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Principals;
using Approvals.Http.Addresses;
using Approvals.Http.Answers;
using Approvals.Http.Authentication;
using Approvals.Http.Binding;
using Approvals.Web.Errors;
using Approvals.Web.Guards;
using Approvals.Web.NamedPolicies;
using Approvals.Web.Rendering;

namespace Approvals.Web.PolicyEditor;

/// <summary>The pages on which operators create and edit policies.</summary>
internal static class EditorPages
{
    /// <summary>Not below /policies, where every path is a policy's name.</summary>
    public const string NewAddress = "/new-policy";

    private const string JsonOnly = "The form can't show this policy's stages or deadline, so it is shown as JSON.";

    public static void MapPolicyEditor(this RouteGroupBuilder pages)
    {
        var operators = pages.For(Roles.Operator, "operator");
        operators.MapGet(NewAddress, (HttpContext context) => Render(context, Open("", null)));
        operators.MapGet("/policies/{name}/edit", Show);
        var forms = operators.MapForms();
        forms.MapPost(NewAddress, Submit);
        forms.MapPost("/policies/{name}/edit", Submit);
    }

    private static async Task<IResult> Show(HttpContext context, string name, NamedPolicyService policies) =>
        await policies.FindAsync(name, null, context.Person(), context.RequestAborted) is { } policy
            ? Render(context, Open(name, policy))
            : Page.Of<ErrorPage>(ErrorModel.Unknown, StatusCodes.Status404NotFound);

    private static EditorModel Open(string name, NamedPolicy? policy)
    {
        var document = policy?.Document ?? new PolicyDocument();
        var fields = PolicyFields.Of(document);
        return new EditorModel(name, policy?.Version ?? 0, PolicyJson.Write(document), fields) { Current = policy, Notice = fields is null ? JsonOnly : null };
    }

    private static async Task<IResult> Submit(
        HttpContext context, NamedPolicyService policies, PolicyChanges changes, PolicyReplay replay, DraftNames names)
    {
        var (form, caller, aborted, errors) = (await BodyReader.ReadFormAsync(context), context.Person(), context.RequestAborted, new List<string>());
        var model = Read(context, form);
        model = model with { Current = model.Version == 0 ? null : await policies.FindAsync(model.Name, null, caller, aborted) };
        model = model with { Fields = model.Fields is null ? null : await names.QualifyGroupsAsync(model.Fields, caller, aborted) };
        var document = PolicyJson.Read(context, model.Json, errors);
        document = document is null ? null : model.Fields?.ApplyTo(document, errors) ?? document;
        if (document is null || errors.Count > 0)
            return Render(context, model with { Errors = errors }, StatusCodes.Status422UnprocessableEntity);
        if (form["action"].ToString() is "json" or "form" or "add-stage")
            return Render(context, SwitchView(model, document, form["action"]!));
        if (!PolicyValidator.IsName(model.Name))
            return Render(context, model with { Errors = [$"Name: Must have 1 to {PolicyValidator.MaxName} lowercase letters, digits, periods, underscores, or hyphens."] }, StatusCodes.Status422UnprocessableEntity);

        var digest = HashChain.Sha256(string.Join('\0', model.Name, model.Version, PolicyJson.Write(document)));
        var isSaving = form["action"] == "save" && form["reviewed"] == digest && CallerFilters.HasRecentSignIn(context);
        var result = isSaving
            ? await changes.SaveAsync(model.Name, document, caller, model.Version, aborted)
            : await policies.PutAsync(model.Name, document, caller, [model.Version], isDryRun: true, aborted);
        if (result.Policy is not { } draft)
            return Refuse(context, model, result);
        if (isSaving)
            return new SeeOther($"/policies/{draft.Name}?saved=true");

        var warnings = (await names.WarningsAsync(draft, caller, aborted)).Concat(await changes.WarningsAsync(draft, aborted));
        var review = new PolicyReview(draft, digest, [.. warnings], await Part.TryAsync(ReplaySummary.RunAsync(replay, draft, caller, aborted)));
        var notice = form["action"] != "save" ? null : form["reviewed"] == digest ? "The policy wasn't saved. Sign in again first." : "The policy wasn't saved because you changed it after the review. Review it again.";
        return Render(context, model with { Review = review, Notice = notice });
    }

    private static EditorModel Read(HttpContext context, IFormCollection form)
    {
        var name = context.Request.RouteValues["name"] as string;
        var version = name is not null && int.TryParse(form["version"], NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : 0;
        return new EditorModel(name ?? form["name"].ToString().Trim(), version, form["json"].ToString(), form["view"] == "form" ? PolicyFields.Read(form) : null);
    }

    private static EditorModel SwitchView(EditorModel model, PolicyDocument document, string action)
    {
        if (action == "add-stage" && model.Fields is { Stages.Count: < PolicyFields.MaxStages } typed)
            return model with { Fields = typed with { Stages = [.. typed.Stages, StageFields.Empty] } };
        var fields = action == "json" ? null : PolicyFields.Of(document);
        return model with { Json = PolicyJson.Write(document), Fields = fields, Notice = action != "json" && fields is null ? JsonOnly : null };
    }

    private static IResult Refuse(HttpContext context, EditorModel model, PolicyPutResult result)
    {
        if (result.Errors is { } errors)
            return Render(context, model with { Errors = [.. PolicyJson.Messages(errors)] }, StatusCodes.Status422UnprocessableEntity);
        if (model.Version == 0)
            return Render(context, model with { Errors = ["Name: A policy with this name already exists."] }, StatusCodes.Status409Conflict);
        // The next review compares the draft with the version that is current now.
        var conflict = $"Someone {(model.Current is null ? "deleted" : "changed")} this policy while you were editing it. Review your draft again to see what it would replace.";
        return Render(context, model with { Version = model.Current?.Version ?? 0, Errors = [conflict] }, StatusCodes.Status409Conflict);
    }

    private static IResult Render(HttpContext context, EditorModel model, int status = StatusCodes.Status200OK) =>
        Page.Of<EditorPage>(model with { NeedsSignIn = !CallerFilters.HasRecentSignIn(context) }, status);
}
