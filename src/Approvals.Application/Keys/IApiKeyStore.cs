using Approvals.Application.Access;
using Approvals.Application.AdminLog;
using Approvals.Application.Journal;
using Approvals.Domain.Principals;

namespace Approvals.Application.Keys;

/// <summary>
/// The API keys that operators make. Only the digest of a key is stored. All methods throw <see cref="JournalUnavailableException"/> when the
/// database does not answer.
/// </summary>
public interface IApiKeyStore
{
    /// <summary>
    /// Stores a key. If its <see cref="NewApiKey.Guard"/> was used before, nothing is stored, and the result is the key that was stored then.
    /// </summary>
    /// <exception cref="BindingConflictException">The policy has changed.</exception>
    Task<AddedApiKey> AddAsync(NewApiKey key, AdminCall call, CancellationToken cancellationToken);

    /// <summary>Finds a key with one read by index, also one that was revoked or has expired. Null if there never was such a key.</summary>
    /// <param name="digest">Lower-case hex SHA-256 of the key.</param>
    Task<Versioned<FoundApiKey?>> LoadAsync(string digest, CancellationToken cancellationToken);

    /// <summary>All keys that are not revoked, including expired ones, the oldest first.</summary>
    Task<IReadOnlyList<ApiKey>> AllAsync(CancellationToken cancellationToken);

    /// <summary>The keys of one service, also those that were revoked or have expired, the newest first.</summary>
    /// <param name="name">The keys act as <c>service:NAME</c>.</param>
    Task<IReadOnlyList<FoundApiKey>> OfServiceAsync(string name, CancellationToken cancellationToken);

    /// <summary>The valid keys of agents, the newest first.</summary>
    Task<Versioned<IReadOnlyList<ApiKey>>> LoadAgentsAsync(CancellationToken cancellationToken);

    /// <summary>The valid keys that this person made, the oldest first.</summary>
    Task<IReadOnlyList<ApiKey>> CreatedByAsync(Principal person, CancellationToken cancellationToken);

    /// <summary>True if there ever was a key, even if it was revoked.</summary>
    Task<bool> WasAnyMadeAsync(CancellationToken cancellationToken);

    /// <summary>Those of the ids whose keys are neither revoked nor expired.</summary>
    Task<IReadOnlySet<Guid>> LiveAsync(IReadOnlyCollection<Guid> ids, CancellationToken cancellationToken);

    /// <summary>Revokes a key. A repeat changes nothing. Returns false if there never was such a key.</summary>
    Task<bool> RevokeAsync(Guid id, AdminCall call, CancellationToken cancellationToken);

    /// <summary>Stores that the key was used now, unless a use within the last minute is stored.</summary>
    Task MarkUsedAsync(Guid id, CancellationToken cancellationToken);
}
