using Approvals.Api.Keys;
using Approvals.Application.Keys;
using Approvals.Application.NamedPolicies;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Http.Addresses;
using Approvals.Http.Binding;
using Approvals.Http.Errors;
using Approvals.Http.Queries;
using Approvals.Web.Components;
using Approvals.Web.Errors;
using Approvals.Web.Guards;
using Approvals.Web.NamedPolicies;
using Approvals.Web.Rendering;
using Approvals.Web.Setup;

namespace Approvals.Web.Keys;

/// <summary>The pages on which operators and auditors list API keys, and operators create and revoke them.</summary>
internal static class KeyPages
{
    private const string Address = "/keys";
    private const int PageSize = 50;

    public static void MapKeyPages(this RouteGroupBuilder pages)
    {
        pages.For(Roles.Operator | Roles.Auditor, "operator or auditor").MapGet(Address, Show);
        pages.MapGet(Address + "/new", ShowForm);
        var forms = pages.MapForms();
        forms.MapPost(Address, Create).WithListFields(field => field == "roles");
        forms.MapPost(Address + "/{id}/revoke", Revoke);
    }

    /// <summary>Shows the secret of a new key.</summary>
    public static async Task<IResult> ShowCreatedAsync(HttpContext context, CreatedApiKey made, IReadOnlyList<string> warnings)
    {
        context.KeepOutOfCaches();
        var services = context.RequestServices;
        var model = await ReadAsync(context, services.GetRequiredService<IApiKeyStore>(), services.GetRequiredService<TimeProvider>());
        var pipeline = await ChecklistPages.FindPipelineAsync(context);
        if (pipeline?.Service.Name == made.Key.Name && made.Key.Roles.Contains("requester"))
            model = model with { Pipeline = pipeline };
        var keys = await services.GetRequiredService<IApiKeyStore>().OfServiceAsync(made.Key.Name, context.RequestAborted);
        var others = keys.Where(other => other.Status == ApiKeyStatus.Valid && other.Key.Id != made.Key.Id);
        model = model with { OtherPrefixes = [.. others.Select(other => other.Key.Prefix)] };
        return Page.Of<KeysPage>(model with { Made = CreatedKeyView.Of(made.Key, made.Secret), Warnings = warnings });
    }

    private static async Task<IResult> Show(HttpContext context, IApiKeyStore store, TimeProvider time) =>
        Page.Of<KeysPage>(await ReadAsync(context, store, time) with { IsRevoked = context.Request.Query.ContainsKey(FormResult.Parameter) });

    private static async Task<IResult> ShowForm(HttpContext context, string? replaces, IApiKeyStore store)
    {
        if (ForOperators(context) is { } refusal)
            return refusal;
        var keys = replaces is null ? [] : await store.AllAsync(context.RequestAborted);
        var replaced = keys.FirstOrDefault(key => key.Id.ToString() == replaces);
        var model = await ReadFormAsync(context, replaced is null ? KeyForm.Empty : KeyForm.Like(replaced));
        return Page.Of<NewKeyPage>(model with { ReplacedPrefix = replaced?.Prefix });
    }

    private static async Task<IResult> Create(
        HttpContext context, ApiKeyService keys, IApiKeyStore store, PolicyChanges policies, TimeProvider time)
    {
        if (ForOperators(context) is { } refusal)
            return refusal;
        var form = KeyForm.Read(await BodyReader.ReadFormAsync(context));
        var errors = new ValidationErrors();
        var body = form.ToBody(time.GetUtcNow());
        body.Check(errors, time.GetUtcNow());
        await body.CheckNewNameAsync(errors, store, context.RequestAborted);
        if (errors.Any)
            return await RefuseAsync("Fix the errors below.", StatusCodes.Status422UnprocessableEntity);
        var spec = body.ToSpec() with { LifetimeDays = form.LifetimeDays };
        if (form.Policy.Length > 0)
        {
            var (binding, reason) = await context.RequestServices.GetRequiredService<NamedPolicyService>()
                .PrepareBindingAsync(form.Policy, Principal.Service(spec.Name), context.Person(), context.RequestAborted);
            if (reason is not null)
                return await RefuseAsync(reason, StatusCodes.Status409Conflict);
            spec = spec with { Binding = binding };
        }

        CreatedApiKey? made;
        try
        {
            // The form is compared as typed, because the key's expiry is counted from the moment at which the form arrives.
            made = await new FormKey(context.Request.Form, context.Person(), "API key", form)
                .SubmitAsync(key => keys.CreateAsync(spec, context.Person(), key, context.RequestAborted), IsRevokedAsync);
        }
        catch (BindingConflictException conflict)
        {
            return await RefuseAsync(conflict.Message, StatusCodes.Status409Conflict);
        }

        if (made is null)
            return Page.Of<ErrorPage>(ErrorModel.Of(Problems.KeyReused, context), Problems.KeyReused.Status);
        if (made.Secret is not null && spec.Binding is { } saved)
            await policies.CompleteAsync(saved.ToPolicy(), context.Person(), context.RequestAborted);
        return await ShowCreatedAsync(context, made, await WarningsAsync(context, form));

        async Task<bool> IsRevokedAsync(CreatedApiKey? created) =>
            created is { Secret: null } && (await store.LiveAsync([created.Key.Id], context.RequestAborted)).Count == 0;

        async Task<IResult> RefuseAsync(string advice, int status) => Page.Of<NewKeyPage>(
            await ReadFormAsync(context, form) with { Fault = $"The key wasn't created. {advice}", Errors = errors.ToErrors() }, status);
    }

    private static async Task<IResult> Revoke(HttpContext context, string id, ApiKeyService keys)
    {
        if (ForOperators(context) is { } refusal)
            return refusal;
        return Guid.TryParseExact(id, "D", out var key) && await keys.RevokeAsync(key, context.Person(), context.RequestAborted)
            ? new SeeOther(Address + "?done=revoked")
            : Page.Of<ErrorPage>(ErrorModel.Unknown, StatusCodes.Status404NotFound);
    }

    private static async Task<KeysModel> ReadAsync(HttpContext context, IApiKeyStore store, TimeProvider time)
    {
        var all = await store.AllAsync(context.RequestAborted);
        var lastPage = Math.Max(1, (all.Count + PageSize - 1) / PageSize);
        var page = Math.Min(new QueryReader(context.Request).Number("page", 1, int.MaxValue, 1), lastPage);
        var keys = all.OrderBy(key => key.Name, StringComparer.Ordinal).Skip((page - 1) * PageSize).Take(PageSize).ToList();
        var lineage = context.RequestServices.GetRequiredService<KeyLineage>();
        var suspended = new HashSet<Guid>();
        foreach (var key in keys)
        {
            if (await lineage.IsSuspendedAsync(key))
                suspended.Add(key.Id);
        }

        return new KeysModel([.. keys.Select(KeyView.Of)], time.GetUtcNow())
        {
            Total = all.Count,
            Creators = keys.ToDictionary(key => key.Id, key => key.CreatedBy),
            Suspended = suspended,
            IsOperator = context.Person().Is(Roles.Operator),
            First = page > 1 ? Address : null,
            Next = page < lastPage ? $"{Address}?page={page + 1}" : null,
        };
    }

    private static async Task<NewKeyModel> ReadFormAsync(HttpContext context, KeyForm form)
    {
        var policies = await context.RequestServices.GetRequiredService<NamedPolicyService>().CurrentAsync();
        return new NewKeyModel(form, [.. policies.InForce]);
    }

    private static async Task<IReadOnlyList<string>> WarningsAsync(HttpContext context, KeyForm form)
    {
        var check = context.RequestServices.GetRequiredService<NameCheck>();
        PickerText[] fields = [PickerText.Read(PickerKind.Groups, form.Groups), PickerText.Read(PickerKind.Person, form.Owner)];
        var messages = new List<string>();
        foreach (var text in fields)
        {
            var warnings = await check.WarningsAsync(context.Person(), text, context.RequestAborted);
            messages.AddRange(warnings.Select(warning => $"{warning.Problem} {warning.RemedyIn(text)}"));
        }

        return messages;
    }

    private static IResult? ForOperators(HttpContext context) =>
        context.Person().Is(Roles.Operator) ? null : Page.Of<ErrorPage>(ErrorModel.NotAllowed("operator"), StatusCodes.Status403Forbidden);
}
