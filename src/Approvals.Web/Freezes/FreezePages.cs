using Approvals.Application.Cluster;
using Approvals.Application.Freezes;
using Approvals.Application.NamedPolicies;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Approvals.Http.Addresses;
using Approvals.Http.Binding;
using Approvals.Http.Errors;
using Approvals.Web.Errors;
using Approvals.Web.Guards;
using Approvals.Web.Rendering;

namespace Approvals.Web.Freezes;

/// <summary>The pages on which everyone lists freezes, and operators start and lift them.</summary>
internal static class FreezePages
{
    private const string Address = "/freezes";

    private static IResult NotFound => Page.Of<ErrorPage>(
        new ErrorModel(404, "Freeze not found", "It may have ended or been lifted.") { ExitPath = Address, ExitLabel = "View freezes" },
        StatusCodes.Status404NotFound);

    public static void MapFreezePages(this RouteGroupBuilder pages)
    {
        pages.MapGet(Address, Show);
        var operators = pages.For(Roles.Operator, "operator");
        operators.MapGet(Address + "/new", ShowForm);
        operators.MapGet(Address + "/{id}/lift", ShowLift);
        var forms = operators.MapForms();
        forms.MapPost(Address, Start).WithListFields(field => field == "policies");
        forms.MapPost(Address + "/{id}/lift", Lift);
    }

    private static async Task<IResult> Show(HttpContext context, FreezeService freezes) =>
        Page.Of<FreezesPage>(await freezes.ListAsync(context.RequestAborted));

    private static async Task<IResult> ShowForm(NamedPolicyService policies) =>
        Page.Of<NewFreezePage>(await ModelOfAsync(FreezeForm.Empty, policies));

    private static async Task<IResult> Start(HttpContext context, FreezeService freezes, NamedPolicyService policies)
    {
        var form = FreezeForm.Read(await BodyReader.ReadFormAsync(context));
        if (await TryStartAsync(context, form, freezes) is not { } problem)
            return new SeeOther(Address);
        var advice = problem.Errors is { Count: > 0 } ? "Fix the errors below." : problem.Detail;
        var model = await ModelOfAsync(form, policies) with { Fault = $"The freeze wasn't started. {advice}", Errors = problem.Errors };
        return Page.Of<NewFreezePage>(model, problem.Status);
    }

    private static async Task<IResult> ShowLift(HttpContext context, string id, FreezeService freezes)
    {
        if (!Guid.TryParseExact(id, "D", out var freeze))
            return NotFound;
        var preview = await freezes.PreviewLiftAsync(freeze, hotfix: null, context.RequestAborted);
        return preview is null ? NotFound : Page.Of<LiftPage>(preview);
    }

    private static async Task<IResult> Lift(HttpContext context, string id, FreezeService freezes)
    {
        if (!Guid.TryParseExact(id, "D", out var freeze))
            return NotFound;
        if (await freezes.LiftAsync(freeze, context.Person(), context.RequestAborted) is not { } refusal)
            return new SeeOther(Address);
        var problem = Problems.Of(refusal, null);
        return refusal.Code == RefusalCode.NotFound ? NotFound : Page.Of<ErrorPage>(ErrorModel.Of(problem, context), problem.Status);
    }

    private static async Task<Problem?> TryStartAsync(HttpContext context, FreezeForm form, FreezeService freezes)
    {
        if (form.Validate() is { Count: > 0 } errors)
            return Problems.Of(Refusal.Invalid(errors), null);
        try
        {
            var result = await freezes.StartAsync(form.ToSpec(), context.Person(), form.KeyFor(context.Person()), context.RequestAborted);
            return result.Refusal is { } refusal ? Problems.Of(refusal, null) : null;
        }
        catch (OlderVersionException older)
        {
            return Problems.Of(older);
        }
    }

    private static async Task<NewFreezeModel> ModelOfAsync(FreezeForm form, NamedPolicyService policies) =>
        new(form, [.. (await policies.CurrentAsync()).InForce.Select(policy => policy.Name)]);
}
