using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Maintenance;

[Trait("Tier", "CI")]
public sealed class SqliteStateRebuildTests : StateRebuildContract
{
    protected override Task<Database> NewDatabaseAsync() => SqliteFile.WithSchemaAsync();

    protected override Task TamperAsync(string sql) =>
        Database.QueryAsync($"DROP TRIGGER approval_audit_log_append_only; DROP TRIGGER approval_audit_log_never_deleted; {sql}");
}
