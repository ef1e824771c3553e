using Approvals.Application.Setup;

namespace Approvals.Storage.Setup;

internal sealed class SetupChecklist(SqlDatabase database) : ISetupChecklist
{
    /// <summary>An installation with more requests is past its first run. The limit also keeps the checks from scanning large tables.</summary>
    private const int MaxRequests = 100;

    public Task<SetupProgress?> ReadAsync(CancellationToken cancellationToken) => database.Lists.QuerySingleOrDefaultAsync(
        $"""
        SELECT (SELECT count(*) FROM (
            SELECT CAST(id AS text) FROM people UNION ALL
            SELECT person FROM known_people k WHERE person LIKE 'user:%' AND NOT EXISTS (SELECT 1 FROM person_names n WHERE n.name = k.person) LIMIT 2) everyone) > 1,
          EXISTS (SELECT 1 FROM approval_notifications WHERE channel <> 'in-app' AND status = 'sent'),
          EXISTS (SELECT 1 FROM policy_changes),
          EXISTS (SELECT 1 FROM approval_requests WHERE coalesce(workflow_id, '') <> '{SetupProgress.TestWorkflow}'),
          EXISTS (SELECT 1 FROM start_groups WHERE state IS NOT NULL)
        WHERE NOT EXISTS (SELECT 1 FROM completed_setup WHERE step = '{CompletedSetup.Checklist}')
          AND NOT EXISTS (SELECT 1 FROM approval_requests ORDER BY id LIMIT 1 OFFSET {MaxRequests})
        """,
        null,
        row => new SetupProgress(row.GetBoolean(0), row.GetBoolean(1), row.GetBoolean(2), row.GetBoolean(3), row.GetBoolean(4)),
        cancellationToken);

    public Task DismissAsync(CancellationToken cancellationToken) =>
        database.Requests.ExecuteAsync($"INSERT INTO completed_setup (step) VALUES ('{CompletedSetup.Checklist}') ON CONFLICT DO NOTHING", null, cancellationToken);
}
