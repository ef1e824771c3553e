using System.Data.Common;
using System.Globalization;
using Approvals.Domain;
using Approvals.Storage;
using Approvals.Testing;
using Microsoft.Data.Sqlite;

namespace Approvals.Host.Tests.Operations;

[Trait("Tier", "CI")]
public sealed class SqliteAuditCommandTests : AuditCommandTests
{
    protected override string WithoutTriggers =>
        "DROP TRIGGER IF EXISTS approval_audit_log_never_deleted; DROP TRIGGER IF EXISTS approval_audit_log_append_only; "
        + "DROP TRIGGER IF EXISTS admin_log_never_deleted; DROP TRIGGER IF EXISTS admin_log_append_only; ";

    protected override string[] StrayIds(Guid id) => [.. base.StrayIds(id), $"-{id}", id.ToString().ToUpperInvariant()];

    protected override Task<(DatabaseOptions Database, IReadOnlyList<Approval> Approvals)> NewDatabaseAsync(string directory) => FillAsync(new DatabaseOptions
    {
        Provider = DatabaseOptions.Sqlite,
        ConnectionString = Path.Combine(directory, "approvals.db"),
        TimeLimits = TestTimeLimits.High,
    });

    protected override string TimeLiteral(DateTimeOffset time) => time.ToUnixTimeMilliseconds().ToString(CultureInfo.InvariantCulture);

    protected override DbConnection Connect() =>
        new SqliteConnection($"Data Source={Database.ConnectionString};Pooling=false");
}
