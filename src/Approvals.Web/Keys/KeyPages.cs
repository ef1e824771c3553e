using System.Text.Json;
using Approvals.Api.Keys;
using Approvals.Application.Keys;
using Approvals.Application.NamedPolicies;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Http.Addresses;
using Approvals.Http.Binding;
using Approvals.Http.Errors;
using Approvals.Web.Components;
using Approvals.Web.Errors;
using Approvals.Web.Guards;
using Approvals.Web.NamedPolicies;
using Approvals.Web.Rendering;

namespace Approvals.Web.Keys;

/// <summary>The page on which operators make and revoke the API keys of programs.</summary>
internal static class KeyPages
{
    private const string Address = "/keys";

    public static void MapKeyPages(this RouteGroupBuilder pages)
    {
        pages.MapGet(Address, Show);
        var forms = pages.MapForms();
        forms.MapPost(Address, Create).WithListFields(field => field == "roles");
        forms.MapPost(Address + "/{id}/revoke", Revoke);
    }

    private static async Task<IResult> Show(HttpContext context, IApiKeyStore store, TimeProvider time)
    {
        if (ForOperators(context) is { } refusal)
            return refusal;
        return Page.Of<KeysPage>(await ReadAsync(context, store, time, KeyForm.Empty) with { IsRevoked = context.Request.Query.ContainsKey("revoked") });
    }

    private static async Task<IResult> Create(HttpContext context, IApiKeyStore store, ApiKeyService keys, PolicyChanges policies, TimeProvider time)
    {
        if (ForOperators(context) is { } refusal)
            return refusal;
        var form = KeyForm.Read(await BodyReader.ReadFormAsync(context));
        if (!CallerFilters.HasRecentSignIn(context))
            return Page.Of<KeysPage>(await ReadAsync(context, store, time, form) with { Fault = "The key wasn't created. Sign in again to continue." }, StatusCodes.Status403Forbidden);
        var (body, errors) = (form.ToBody(time.GetUtcNow()), new ValidationErrors());
        body.Check(errors, time.GetUtcNow());
        if (errors.Any)
            return Page.Of<KeysPage>(await ReadAsync(context, store, time, form) with { Fault = "The key wasn't created. Fix the errors below.", Errors = errors.ToErrors() }, StatusCodes.Status422UnprocessableEntity);
        // The binding comes first, so that the key never works without it.
        if (form.Policy.Length > 0 && await policies.BindAsync(form.Policy, Principal.Service(body.ToSpec().Name), context.Person(), context.RequestAborted) is { } reason)
            return Page.Of<KeysPage>(await ReadAsync(context, store, time, form) with { Fault = $"The key wasn't created. {reason}" }, StatusCodes.Status409Conflict);
        if (await keys.CreateAsync(body.ToSpec(), context.Person(), IdempotencyKeyOf(form, context.Person()), context.RequestAborted) is not { } made)
            return Page.Of<ErrorPage>(ErrorModel.Of(Problems.KeyReused, context), Problems.KeyReused.Status);
        context.KeepOutOfCaches();
        var model = await ReadAsync(context, store, time, KeyForm.Empty);
        var warnings = await WarningsAsync(context, form);
        return Page.Of<KeysPage>(model with { Made = CreatedKeyView.Of(made.Key, made.Secret), Warnings = warnings });
    }

    private static async Task<IResult> Revoke(HttpContext context, string id, IApiKeyStore store, ApiKeyService keys, TimeProvider time)
    {
        if (ForOperators(context) is { } refusal)
            return refusal;
        if (!CallerFilters.HasRecentSignIn(context))
            return Page.Of<KeysPage>(await ReadAsync(context, store, time, KeyForm.Empty) with { Fault = "The key wasn't revoked. Sign in again to continue." }, StatusCodes.Status403Forbidden);
        return Guid.TryParseExact(id, "D", out var key) && await keys.RevokeAsync(key, context.Person(), context.RequestAborted)
            ? new SeeOther(Address + "?revoked=true")
            : Page.Of<ErrorPage>(ErrorModel.Unknown, StatusCodes.Status404NotFound);
    }

    private static async Task<KeysModel> ReadAsync(HttpContext context, IApiKeyStore store, TimeProvider time, KeyForm form) => new(
        [.. (await store.AllAsync(context.RequestAborted)).Select(KeyView.Of)], form, CallerFilters.HasRecentSignIn(context), time.GetUtcNow())
    {
        Policies = [.. (await context.RequestServices.GetRequiredService<NamedPolicyService>().CurrentAsync()).InForce],
    };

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

    /// <summary>The time of expiry is not part of the digest, because it is counted from the moment at which the form arrives.</summary>
    private static IdempotencyKey? IdempotencyKeyOf(KeyForm form, Caller caller) => form.Key.Length is 0 or > IdempotencyKeyHeader.MaxLength
        ? null
        : IdempotencyKeyHeader.Scope(form.Key, caller, "web keys", BodyReader.Hash(JsonSerializer.SerializeToElement(form.Text)));

    private static IResult? ForOperators(HttpContext context) =>
        context.Person().Is(Roles.Operator) ? null : Page.Of<ErrorPage>(ErrorModel.NotAllowed("operator"), StatusCodes.Status403Forbidden);
}
