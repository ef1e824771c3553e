using Approvals.Application.Access;
using Approvals.Application.Keys;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Approvals.Http.Authentication.ApiKeys;
using Approvals.Http.Authentication.Tokens;

namespace Approvals.Api.Keys;

/// <summary>Makes and revokes API keys for operators, whether they use the API or the page.</summary>
public sealed class ApiKeyService(IApiKeyStore store, AccessCache cache, ILogger<ApiKeyDirectory> log)
{
    /// <summary>Makes a key. With an idempotency key that was used before, it makes none and returns the earlier one without its secret.</summary>
    /// <param name="body">A valid one.</param>
    /// <returns>Null when the idempotency key was used with another body.</returns>
    public async Task<CreatedKeyView?> CreateAsync(KeyBody body, Caller caller, IdempotencyKey? idempotencyKey, CancellationToken cancellationToken)
    {
        var secret = ApiKeySecret.New();
        var key = new NewApiKey
        {
            Id = Guid.CreateVersion7(),
            Digest = TokenDigest.Of(secret).ToHex(),
            Name = Principal.Service(body.Name!).Name,
            Prefix = ApiKeySecret.PrefixOf(secret),
            Roles = [.. (body.Roles ?? []).Select(role => role!).Distinct(StringComparer.Ordinal)],
            Groups = [.. (body.Groups ?? []).Select(group => Principal.Group(KeyBody.NameOf(group!)).Name).Distinct(StringComparer.Ordinal)],
            ExpiresAt = body.ExpiresAt,
            CreatedBy = caller.Name,
            Guard = idempotencyKey,
            Agent = body.StoredAgent,
        };
        var added = await store.AddAsync(key, cancellationToken);
        if (!added.IsNew)
            return added.BodyHash == idempotencyKey?.BodyHash ? CreatedKeyView.Of(added.Key, null) : null;
        await cache.CommittedAsync();
        log.LogInformation("{Operator} created API key {Prefix} for service:{Name} with roles {Roles}", caller.Name.Text, key.Prefix, key.Name, string.Join(", ", key.Roles));
        return CreatedKeyView.Of(added.Key, secret);
    }

    /// <summary>Revokes a key: immediately on this node, and within 2 seconds on the others. Returns false when there never was such a key.</summary>
    public async Task<bool> RevokeAsync(Guid id, Caller caller, CancellationToken cancellationToken)
    {
        if (!await store.RevokeAsync(id, cancellationToken))
            return false;
        await cache.CommittedAsync();
        log.LogInformation("{Operator} revoked API key {Id}", caller.Name.Text, id);
        return true;
    }
}
