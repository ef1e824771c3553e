using System.Collections.Concurrent;
using Approvals.Application.Access;
using Approvals.Application.AdminLog;
using Approvals.Application.Keys;
using Approvals.Domain.Principals;
using Approvals.Testing;

namespace Approvals.Host.Tests.Support;

/// <summary>Keeps API keys in a dictionary by digest, and counts the reads.</summary>
internal sealed class FakeApiKeyStore(MemoryAccessStore versions) : IApiKeyStore
{
    private int reads;

    public ConcurrentDictionary<string, ApiKey> Keys { get; } = new(StringComparer.Ordinal);

    public ConcurrentBag<Guid> Marked { get; } = [];

    public int Reads => Volatile.Read(ref reads);

    /// <summary>Runs in <see cref="LoadAsync"/> after the key is read and before it is returned.</summary>
    public Func<Task> Before { get; set; } = () => Task.CompletedTask;

    public Task<AddedApiKey> AddAsync(NewApiKey key, AdminCall call, CancellationToken cancellationToken)
    {
        var kept = Keys[key.Digest] = new ApiKey
        {
            Id = key.Id,
            Name = key.Name,
            Prefix = key.Prefix,
            Roles = key.Roles,
            Groups = key.Groups,
            CreatedAt = DateTimeOffset.UnixEpoch,
            ExpiresAt = key.ExpiresAt,
            LastUsedAt = null,
            Agent = key.Agent,
        };
        versions.Change(AccessScope.Keys);
        return Task.FromResult(new AddedApiKey(kept, IsNew: true, key.Guard?.BodyHash));
    }

    public async Task<Versioned<FoundApiKey?>> LoadAsync(string digest, CancellationToken cancellationToken)
    {
        Interlocked.Increment(ref reads);
        var (token, found) = (versions.TokenOf(AccessScope.Keys), Keys.GetValueOrDefault(digest));
        await Before();
        return new(token, found is null ? null : new FoundApiKey(found, ApiKeyStatus.Valid));
    }

    public Task<IReadOnlyList<ApiKey>> AllAsync(CancellationToken cancellationToken) => Task.FromResult<IReadOnlyList<ApiKey>>([.. Keys.Values]);

    public Task<IReadOnlyList<FoundApiKey>> OfServiceAsync(string name, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<FoundApiKey>>([.. Keys.Values.Where(key => key.Name == name).Select(key => new FoundApiKey(key, ApiKeyStatus.Valid))]);

    public Task<Versioned<IReadOnlyList<ApiKey>>> LoadAgentsAsync(CancellationToken cancellationToken) =>
        Task.FromResult(new Versioned<IReadOnlyList<ApiKey>>(versions.TokenOf(AccessScope.Keys), [.. Keys.Values.Where(key => key.Agent is not null)]));

    public Task<IReadOnlyList<ApiKey>> CreatedByAsync(Principal person, CancellationToken cancellationToken) => throw new NotSupportedException();

    public Task<bool> WasAnyMadeAsync(CancellationToken cancellationToken) => Task.FromResult(!Keys.IsEmpty);

    public Task<IReadOnlySet<Guid>> LiveAsync(IReadOnlyCollection<Guid> ids, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlySet<Guid>>(Keys.Values.Select(key => key.Id).Where(ids.Contains).ToHashSet());

    public Task<bool> RevokeAsync(Guid id, AdminCall call, CancellationToken cancellationToken)
    {
        var isRevoked = Keys.Where(entry => entry.Value.Id == id).ToList().TrueForAll(entry => Keys.TryRemove(entry));
        versions.Change(AccessScope.Keys);
        return Task.FromResult(isRevoked);
    }

    public Task MarkUsedAsync(Guid id, CancellationToken cancellationToken)
    {
        Marked.Add(id);
        return Task.CompletedTask;
    }
}
