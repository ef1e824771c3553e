using Approvals.Application.Keys;
using Approvals.Domain.Principals;

namespace Approvals.Application.Stranding;

/// <summary>Reads the services whose stored or configured API keys have the approver role.</summary>
public sealed class ApproverKeys(IApiKeyStore keys, VoterSources sources)
{
    /// <param name="validAt">Keys that have expired by this time are left out.</param>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    public async Task<List<Caller>> ReadAsync(DateTimeOffset validAt, CancellationToken cancellationToken)
    {
        var stored = (await keys.AllAsync(cancellationToken))
            .Where(key => !(key.ExpiresAt <= validAt) && key.Roles.Contains("approver", StringComparer.Ordinal))
            .Select(key => new Caller(Principal.Service(key.Name), [.. key.Groups.Select(Principal.Group)], Roles.Approver));
        // A service has one vote, even if it has several keys.
        var services = stored.Concat(sources.ConfiguredKeys.Where(key => key.Is(Roles.Approver))).GroupBy(key => key.Self);
        return [.. services.Select(same => new Caller(same.Key, [.. same.SelectMany(key => key.Groups)], Roles.Approver))];
    }
}
