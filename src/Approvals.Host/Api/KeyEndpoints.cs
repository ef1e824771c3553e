using Approvals.Application.Keys;
using Approvals.Domain;
using Approvals.Domain.Requests;
using Approvals.Host.Api.Answers;
using Approvals.Host.Api.Binding;
using Approvals.Host.Api.Errors;
using Approvals.Host.Api.OpenApi;
using Approvals.Host.Auth.ApiKeys;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Approvals.Host.Api;

/// <summary>Creates, lists and revokes API keys for operators while the service runs.</summary>
internal static class KeyEndpoints
{
    public static void MapKeys(this RouteGroupBuilder operators)
    {
        var keys = operators.MapGroup("/keys");
        keys.MapPost("", Create).RequireRecentSignIn().WithName("CreateKey").WithSummary("Makes an API key, which is shown this once; operators. A repeat with the same Idempotency-Key answers 200 without it.")
            .Accepts<KeyBody>(JsonAnswer.ContentType).Produces<CreatedKeyView>(201);
        keys.MapGet("", List).WithName("Keys").WithSummary("The API keys that were made and not revoked, oldest first; operators. Those of the configuration are not among them.");
        keys.MapDelete("/{id}", Revoke).RequireRecentSignIn().WithName("RevokeKey").WithSummary("Revokes an API key: at once on this node, within 5 seconds on the others; operators.")
            .Produces(204, "The key is revoked.");
    }

    private static async Task<Results<JsonAnswer<CreatedKeyView>, Problem>> Create(KeyRequest request, ApiKeyService keys, InFlightRequests inFlight)
    {
        using var entered = inFlight.Enter(request.IdempotencyKey, Guid.Empty);
        if (await keys.CreateAsync(request.Body, request.Context.GetRequiredCaller(), request.IdempotencyKey, request.Context.RequestAborted) is not { } made)
            return Problems.KeyReused;
        return JsonAnswer.Of(made, made.Key is null ? StatusCodes.Status200OK : StatusCodes.Status201Created);
    }

    private static async Task<JsonAnswer<KeyList>> List(IApiKeyStore store, CancellationToken cancellationToken) =>
        JsonAnswer.Of(new KeyList([.. (await store.AllAsync(cancellationToken)).Select(KeyView.Of)]));

    private static async Task<Results<NoContent, Problem>> Revoke(ChangeRequest request, ApiKeyService keys) =>
        await keys.RevokeAsync(request.Id, request.Context.GetRequiredCaller(), request.Context.RequestAborted)
            ? TypedResults.NoContent()
            : new Problem(ErrorKind.NotFound, "There is no such key.");
}

public sealed record KeyRequest(HttpContext Context, KeyBody Body, IdempotencyKey? IdempotencyKey)
{
    public static async ValueTask<KeyRequest> BindAsync(HttpContext context)
    {
        var body = await BodyReader.ReadAsync<KeyBody>(context);
        var errors = new ValidationErrors();
        body.Value.Check(errors, context.RequestServices.GetRequiredService<TimeProvider>().GetUtcNow());
        ProblemException.ThrowIfAny(errors);
        return new KeyRequest(context, body.Value, body.Key);
    }
}
