using Approvals.Application.Access;
using Approvals.Application.AdminLog;
using Approvals.Application.Protection;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Microsoft.Extensions.Logging;

namespace Approvals.Application.Keys;

/// <summary>Makes and revokes API keys for operators, whether they use the API or the page.</summary>
public sealed class ApiKeyService(IApiKeyStore store, AccessCache cache, IProtectedCalls calls, ILogger<ApiKeyService> log)
{
    /// <summary>Makes a key. With an idempotency key that was used before, it makes none and returns the earlier one without its secret.</summary>
    /// <returns>Null when the idempotency key was used with another body.</returns>
    public async Task<CreatedApiKey?> CreateAsync(ApiKeySpec spec, Caller caller, IdempotencyKey? idempotencyKey, CancellationToken cancellationToken)
    {
        var secret = ApiKeySecret.New();
        var key = new NewApiKey
        {
            Id = Guid.CreateVersion7(),
            Digest = TokenDigest.Of(secret).ToHex(),
            Name = spec.Name,
            Prefix = ApiKeySecret.PrefixOf(secret),
            Roles = spec.Roles,
            Groups = spec.Groups,
            ExpiresAt = spec.ExpiresAt,
            CreatedBy = caller.Name,
            Guard = idempotencyKey,
            Agent = spec.Agent,
            LifetimeDays = spec.LifetimeDays,
            Binding = spec.Binding,
        };
        var create = new ProtectedCall.CreateKey(spec.Name, spec.Roles, spec.Groups)
        {
            ExpiresAt = spec.ExpiresAt,
            LifetimeDays = spec.LifetimeDays,
            Agent = spec.Agent,
            Policy = spec.Binding?.Name,
        };
        var added = await calls.RunAsync(caller, create, call => store.AddAsync(key, call, cancellationToken), cancellationToken);
        if (!added.IsNew)
            return added.BodyHash == idempotencyKey?.BodyHash ? new CreatedApiKey(added.Key, null) : null;
        await cache.CommittedAsync();
        log.LogInformation("{Operator} created API key {Prefix} for service:{Name} with roles {Roles}", caller.Name.Text, key.Prefix, key.Name, string.Join(", ", key.Roles));
        return new CreatedApiKey(added.Key, secret);
    }

    /// <summary>Revokes a key: immediately on this node, and within 2 seconds on the others. Returns false when there never was such a key.</summary>
    public async Task<bool> RevokeAsync(Guid id, Caller caller, CancellationToken cancellationToken)
    {
        if (!await store.RevokeAsync(id, AdminCall.Of(caller), cancellationToken))
            return false;
        await cache.CommittedAsync();
        log.LogInformation("{Operator} revoked API key {Id}", caller.Name.Text, id);
        return true;
    }
}
