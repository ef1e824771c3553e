using Approvals.Application.Commands;
using Approvals.Application.Keys;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Http.Answers;
using Approvals.Http.Binding;
using Approvals.Http.Errors;
using Approvals.Http.OpenApi;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Approvals.Api.Keys;

/// <summary>Creates, lists and revokes API keys while the service runs. Auditors can only list them.</summary>
internal static class KeyEndpoints
{
    public static IServiceCollection AddKeys(this IServiceCollection services) => services.AddSingleton<ApiKeyService>();

    public static void MapKeyList(this RouteGroupBuilder api) =>
        api.MapGroup("/keys").MapGet("", List).RequireRole(Roles.Operator | Roles.Auditor, "operator or auditor").WithName("Keys")
            .WithSummary("Lists the API keys that have not been revoked, oldest first. Keys defined in the configuration are not included. "
                + "Requires the operator or auditor role.");

    public static void MapKeys(this RouteGroupBuilder operators)
    {
        var keys = operators.MapGroup("/keys");
        keys.MapPost("", Create).WithName("CreateKey")
            .WithSummary("Creates an API key. The key is returned only once: a retry with the same Idempotency-Key returns 200 without it. Requires the operator role.")
            .Accepts<KeyBody>(JsonAnswer.ContentType).Produces<CreatedKeyView>(201).ProducesProblem(ErrorKind.ApprovalRequired);
        keys.MapDelete("/{id}", Revoke).WithName("RevokeKey")
            .WithSummary("Revokes an API key on every node, within seconds. Requires the operator role.")
            .Produces(204, "The API key was revoked.");
    }

    private static async Task<Results<JsonAnswer<CreatedKeyView>, Problem>> Create(KeyRequest request, ApiKeyService keys, InFlightRequests inFlight)
    {
        using var entered = inFlight.Enter(request.IdempotencyKey, Guid.Empty);
        if (await keys.CreateAsync(request.Body.ToSpec(), request.Context.GetRequiredCaller(), request.IdempotencyKey, request.Context.RequestAborted) is not { } made)
            return Problems.KeyReused;
        return JsonAnswer.Of(CreatedKeyView.Of(made.Key, made.Secret), made.Secret is null ? StatusCodes.Status200OK : StatusCodes.Status201Created);
    }

    private static async Task<JsonAnswer<KeyList>> List(IApiKeyStore store, CancellationToken cancellationToken) =>
        JsonAnswer.Of(new KeyList([.. (await store.AllAsync(cancellationToken)).Select(KeyView.Of)]));

    private static async Task<Results<NoContent, Problem>> Revoke(ChangeRequest request, ApiKeyService keys) =>
        await keys.RevokeAsync(request.Id, request.Context.GetRequiredCaller(), request.Context.RequestAborted)
            ? TypedResults.NoContent()
            : new Problem(ErrorKind.NotFound, "The API key does not exist.");
}

public sealed record KeyRequest(HttpContext Context, KeyBody Body, IdempotencyKey? IdempotencyKey)
{
    public static async ValueTask<KeyRequest> BindAsync(HttpContext context)
    {
        var body = await BodyReader.ReadAsync<KeyBody>(context);
        var errors = new ValidationErrors();
        body.Value.Check(errors, context.RequestServices.GetRequiredService<TimeProvider>().GetUtcNow());
        await body.Value.CheckNewNameAsync(errors, context.RequestServices.GetRequiredService<IApiKeyStore>(), context.RequestAborted);
        ProblemException.ThrowIfAny(errors);
        return new KeyRequest(context, body.Value, body.Key);
    }
}
