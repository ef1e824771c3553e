using Approvals.Application.Journal;

namespace Approvals.Storage.Migrations;

internal interface IRestoredSchema
{
    /// <summary>
    /// Like <see cref="ISchema.PrepareAsync"/>, but also migrates a retired database. The mark stays until the restore is recorded.
    /// </summary>
    Task PrepareForRestoreAsync(Action<long, string> progress, CancellationToken cancellationToken);
}
