using Approvals.Application.Journal;

namespace Approvals.Host.Tests.Support;

/// <summary>A schema whose first calls throw the given exceptions in this order. Later calls succeed.</summary>
public sealed class FakeSchema(params Exception[] faults) : ISchema
{
    private int calls;

    public int Calls => Volatile.Read(ref calls);

    public Task<SchemaDifference> PrepareAsync(CancellationToken cancellationToken, Action<long, string>? progress = null)
    {
        var call = Interlocked.Increment(ref calls);
        return call <= faults.Length ? Task.FromException<SchemaDifference>(faults[call - 1]) : Task.FromResult(new SchemaDifference([], []));
    }

    public Task<SchemaDifference> CompareAsync(CancellationToken cancellationToken) => throw new NotSupportedException();

    public Task<IReadOnlyList<string>> RevertAsync(int version, bool allowDataLoss, CancellationToken cancellationToken) => throw new NotSupportedException();

    public Task<IReadOnlyList<string>> OutdatedIndexesAsync(CancellationToken cancellationToken) => throw new NotSupportedException();
}
