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
        forms.MapPost(Address, Start).WithListFields(field => field is "policies" or "environments");
        forms.MapPost(Address + "/{id}/lift", Lift);
    }

    private static async Task<IResult> Show(HttpContext context, FreezeService freezes, FreezeScheduleService schedules)
    {
        var weekly = await schedules.ListAsync(context.Person(), context.RequestAborted);
        var open = await freezes.ListAsync(context.RequestAborted);
        HashSet<Guid?> scheduleIds = [.. weekly.Select(listed => listed.Schedule.Id)];
        var single = open.Where(freeze => !scheduleIds.Contains(freeze.ScheduleId)).ToList();
        var warnings = new Dictionary<Guid, IReadOnlyList<string>>();
        foreach (var freeze in context.Person().Is(Roles.Operator) ? single : [])
            warnings[freeze.Id] = await freezes.WarningsOfAsync(freeze, context.RequestAborted);
        return Page.Of<FreezesPage>(new FreezesModel(single, weekly, warnings));
    }

    private static async Task<IResult> ShowForm(
        HttpContext context, string? like, NamedPolicyService policies, FreezeScheduleService schedules)
    {
        var earlier = like is null ? null : await FreezeSchedulePages.FindAsync(context, like, schedules);
        var form = earlier is null ? FreezeForm.Empty : FreezeForm.Like(earlier.Schedule);
        return Page.Of<NewFreezePage>(await ModelOfAsync(form, policies));
    }

    private static async Task<IResult> Start(
        HttpContext context, FreezeService freezes, FreezeScheduleService schedules, NamedPolicyService policies)
    {
        var form = FreezeForm.Read(await BodyReader.ReadFormAsync(context));
        if (form.Validate() is { Count: > 0 } errors)
            return await ShowProblemAsync(form, Problems.Of(Refusal.Invalid(errors), null), policies);
        if (form.IsWeekly && context.Request.Form[ScheduleReview.Field] != ScheduleReview.DigestOf(form))
            return await ShowPreviewAsync(context, form, schedules, policies);
        var (next, refusal) = form.IsWeekly ? await ScheduleAsync(context, form, schedules) : await StartAsync(context, form, freezes);
        return refusal is null ? new SeeOther(next) : await ShowProblemAsync(form, Problems.Of(refusal, null), policies);
    }

    /// <summary>Only a schedule has a preview, because nothing may delay a freeze during an incident.</summary>
    private static async Task<IResult> ShowPreviewAsync(
        HttpContext context, FreezeForm form, FreezeScheduleService schedules, NamedPolicyService policies)
    {
        var (preview, refusal, _) = await schedules.PreviewAsync(form.ToScheduleSpec(), context.Person(), context.RequestAborted);
        if (refusal is not null)
            return await ShowProblemAsync(form, Problems.Of(refusal, null), policies);
        return Page.Of<NewFreezePage>(await ModelOfAsync(form, policies) with { Preview = preview });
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

    private static async Task<(string Next, Refusal? Refusal)> StartAsync(HttpContext context, FreezeForm form, FreezeService freezes)
    {
        var spec = form.ToSpec();
        var result = await new FormKey(context.Request.Form, context.Person(), "freeze", spec)
            .SubmitAsync(key => freezes.StartAsync(spec, context.Person(), key, context.RequestAborted), IsOverAsync);
        return (Address, result.Refusal);

        async Task<bool> IsOverAsync(FreezeResult started) => started is { Changed: false, Freeze: { } earlier }
            && (await freezes.ListAsync(context.RequestAborted)).All(open => open.Id != earlier.Id);
    }

    /// <summary>Continues to the schedule's page, which shows its warnings.</summary>
    private static async Task<(string Next, Refusal? Refusal)> ScheduleAsync(
        HttpContext context, FreezeForm form, FreezeScheduleService schedules)
    {
        var person = context.Person();
        var spec = form.ToScheduleSpec();
        var (listed, refusal, _) = await new FormKey(context.Request.Form, person, "freeze schedule", spec)
            .SubmitAsync(key => schedules.CreateAsync(spec, person, key, context.RequestAborted), IsRemovedAsync);
        return (listed is null ? Address : FreezeSchedulePages.PathOf(listed.Schedule.Id), refusal);

        async Task<bool> IsRemovedAsync(ScheduleResult created) => created is { Changed: false, Listed.Schedule: { } earlier }
            && (await schedules.ListAsync(person, context.RequestAborted)).All(kept => kept.Schedule.Id != earlier.Id);
    }

    private static async Task<IResult> ShowProblemAsync(FreezeForm form, Problem problem, NamedPolicyService policies)
    {
        var outcome = form.IsWeekly ? "The schedule wasn't saved." : "The freeze wasn't started.";
        var advice = problem.Errors is { Count: > 0 } ? "Fix the errors below." : problem.Detail;
        var model = await ModelOfAsync(form, policies) with { Fault = $"{outcome} {advice}", Errors = problem.Errors };
        return Page.Of<NewFreezePage>(model, problem.Status);
    }

    private static async Task<NewFreezeModel> ModelOfAsync(FreezeForm form, NamedPolicyService policies)
    {
        var inForce = (await policies.CurrentAsync()).InForce.ToList();
        var environments = inForce.Select(policy => policy.Document.Environment).OfType<string>()
            .Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal);
        return new NewFreezeModel(form, inForce.ConvertAll(policy => policy.Name), [.. environments]);
    }
}
