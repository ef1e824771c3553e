using System.Collections.Concurrent;
using System.Globalization;
using Approvals.Application.Access;
using Approvals.Application.Changes;
using Approvals.Application.Journal;

namespace Approvals.Testing;

/// <summary>The access tokens of in-memory stores. A store calls <see cref="Change"/> where a database would run a trigger. No signal reaches another node.</summary>
public sealed class MemoryAccessStore : IAccessStore, IReconcileSignals
{
    private readonly ConcurrentDictionary<AccessScope, int> changes = new();

    public bool IsDown { get; set; }

    public void Change(AccessScope scope)
    {
        ThrowIfDown();
        changes.AddOrUpdate(scope, 1, (_, count) => count + 1);
    }

    public string TokenOf(AccessScope scope)
    {
        ThrowIfDown();
        return changes.GetValueOrDefault(scope).ToString(CultureInfo.InvariantCulture);
    }

    public AccessCache NewCache(TimeProvider? time = null) => new(this, this, new AccessOptions(), time ?? TimeProvider.System);

    public Task<IReadOnlyDictionary<AccessScope, string>> ReadTokensAsync(CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyDictionary<AccessScope, string>>(Enum.GetValues<AccessScope>().ToDictionary(scope => scope, TokenOf));

    public Task<Versioned<OutOfOfficeRules>> LoadOutOfOfficeAsync(bool approversOnly, CancellationToken cancellationToken) =>
        Task.FromResult(new Versioned<OutOfOfficeRules>(TokenOf(AccessScope.People), OutOfOfficeRules.None));

    public void OnChanged(string name)
    {
        // Other nodes find the change with their next refresh.
    }

    private void ThrowIfDown()
    {
        if (IsDown)
            throw new JournalUnavailableException("The database is down.");
    }
}
