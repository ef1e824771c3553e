using Approvals.Application.Access;
using Approvals.Application.AdminLog;
using Approvals.Application.NamedPolicies;
using Approvals.Domain.NamedPolicies;
using Approvals.Testing;

namespace Approvals.Host.Tests.Support.Api;

/// <summary>Keeps the changes of named policies in a list.</summary>
internal sealed class FakePolicies(MemoryAccessStore versions) : INamedPolicyStore
{
    private static readonly DateTimeOffset Now = new(2026, 1, 31, 9, 30, 0, TimeSpan.Zero);

    private readonly Lock sync = new();
    private List<PolicyChange> changes = [];

    public async Task<Versioned<PolicySet>> LoadAsync(CancellationToken cancellationToken)
    {
        var (token, count) = (versions.TokenOf(AccessScope.Policies), changes.Count);
        return new(token, new PolicySet((await NewestAsync(cancellationToken)).Select(change => change.ToPolicy()), count));
    }

    public Task<IReadOnlyList<PolicyChange>> NewestAsync(CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<PolicyChange>>([.. changes.GroupBy(change => change.Name, StringComparer.Ordinal).Select(policy => policy.Last())]);

    public Task<(PolicyChange? Last, DateTimeOffset Now)> LastAsync(string name, CancellationToken cancellationToken) =>
        Task.FromResult((changes.FindLast(change => change.Name == name), Now));

    public Task<IReadOnlyList<PolicyChange>> HistoryAsync(string name, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<PolicyChange>>([.. changes.Where(change => change.Name == name)]);

    public Task<bool> AppendAsync(IReadOnlyList<PolicyChange> batch, AdminCall call, CancellationToken cancellationToken)
    {
        lock (sync)
        {
            var isNext = batch.All(change =>
                change.Row.Version == (changes.FindLast(known => known.Name == change.Name)?.Row.Version ?? 0) + 1);
            if (isNext)
                changes = [.. changes, .. batch];
            versions.Change(AccessScope.Policies);
            return Task.FromResult(isNext);
        }
    }
}
