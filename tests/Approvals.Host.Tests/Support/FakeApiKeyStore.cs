using System.Collections.Concurrent;
using Approvals.Application.Keys;
using Approvals.Domain.Principals;

namespace Approvals.Host.Tests.Support;

/// <summary>Keeps API keys in a dictionary by digest, and counts the reads.</summary>
internal sealed class FakeApiKeyStore : IApiKeyStore
{
    private int reads;

    public ConcurrentDictionary<string, ApiKey> Keys { get; } = new(StringComparer.Ordinal);

    public ConcurrentBag<Guid> Marked { get; } = [];

    public int Reads => Volatile.Read(ref reads);

    /// <summary>Runs in <see cref="FindAsync"/> after the key is read and before it is returned.</summary>
    public Func<Task> Before { get; set; } = () => Task.CompletedTask;

    public Task<AddedApiKey> AddAsync(NewApiKey key, CancellationToken cancellationToken)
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
        return Task.FromResult(new AddedApiKey(kept, IsNew: true, key.Guard?.BodyHash));
    }

    public async Task<FoundApiKey?> FindAsync(string digest, CancellationToken cancellationToken)
    {
        Interlocked.Increment(ref reads);
        var found = Keys.GetValueOrDefault(digest);
        await Before();
        return found is null ? null : new FoundApiKey(found, ApiKeyStatus.Valid, IsUseUnknown: !Marked.Contains(found.Id));
    }

    public Task<IReadOnlyList<ApiKey>> AllAsync(CancellationToken cancellationToken) => Task.FromResult<IReadOnlyList<ApiKey>>([.. Keys.Values]);

    public Task<IReadOnlyList<FoundApiKey>> OfServiceAsync(string name, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<FoundApiKey>>([.. Keys.Values.Where(key => key.Name == name).Select(key => new FoundApiKey(key, ApiKeyStatus.Valid, IsUseUnknown: false))]);

    public Task<IReadOnlyList<ApiKey>> OfAgentsAsync(CancellationToken cancellationToken) => Task.FromResult<IReadOnlyList<ApiKey>>([.. Keys.Values.Where(key => key.Agent is not null)]);

    public Task<IReadOnlyList<ApiKey>> CreatedByAsync(Principal person, CancellationToken cancellationToken) => throw new NotSupportedException();

    public Task<bool> WasAnyMadeAsync(CancellationToken cancellationToken) => Task.FromResult(!Keys.IsEmpty);

    public Task<IReadOnlySet<Guid>> LiveAsync(IReadOnlyCollection<Guid> ids, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlySet<Guid>>(Keys.Values.Select(key => key.Id).Where(ids.Contains).ToHashSet());

    public Task<bool> RevokeAsync(Guid id, CancellationToken cancellationToken) =>
        Task.FromResult(Keys.Where(entry => entry.Value.Id == id).ToList().TrueForAll(entry => Keys.TryRemove(entry)));

    public Task MarkUsedAsync(Guid id, CancellationToken cancellationToken)
    {
        Marked.Add(id);
        return Task.CompletedTask;
    }
}
