using System.Collections.Frozen;
using Approvals.Application.Keys;
using Approvals.Domain.Principals;

namespace Approvals.Http.Authentication.ApiKeys;

/// <summary>The API keys of the configuration, kept as digests.</summary>
/// <param name="workloads">The services of <c>Auth:Workloads</c>, which only the configuration can revoke too.</param>
public sealed class ConfiguredApiKeys(IEnumerable<ApiKeyOptions> keys, IEnumerable<Principal>? workloads = null) : IConfiguredApiKeys
{
    private readonly (TokenDigest Digest, Identity Identity)[] entries =
        [.. keys.Select(key => (TokenDigest.From(key.Digest), new Identity(key.Self, key.Groups.ToFrozenSet(), key.Roles) { MayEmbed = key.Embeds }))];

    public IEnumerable<Caller> Callers => entries
        .Select(entry => new Caller(entry.Identity.Self, entry.Identity.Groups, entry.Identity.Roles))
        .Concat((workloads ?? []).Select(service => new Caller(service, [], Roles.Requester)));

    public bool Has(Principal service) =>
        Array.Exists(entries, entry => entry.Identity.Self == service) || workloads?.Contains(service) == true;

    /// <summary>Compares with every key, even after a match, so that the duration does not depend on the key.</summary>
    public Identity? Find(ReadOnlySpan<char> key)
    {
        var digest = TokenDigest.Of(key);
        Identity? found = null;
        foreach (var entry in entries)
        {
            if (entry.Digest.Matches(digest))
                found = entry.Identity;
        }

        return found;
    }
}
