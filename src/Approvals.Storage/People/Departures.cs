using Approvals.Application.Callers;
using Approvals.Application.People;
using Approvals.Domain.Audit;
using Approvals.Domain.Principals;
using Approvals.Storage.AdminLog;

namespace Approvals.Storage.People;

internal sealed class Departures(SqlDatabase database) : IDepartures
{
    public Task<IReadOnlyList<Guid>> FindAbandonedAsync(CancellationToken cancellationToken) =>
        database.Lists.QueryAsync(
            """
            SELECT r.id FROM people p CROSS JOIN person_names n CROSS JOIN approval_requests r
            WHERE p.left_at IS NOT NULL AND n.person_id = p.id AND r.requester = n.name AND r.status = 'pending'
              AND r.created_at >= n.since AND r.created_at <= n.until
              AND NOT EXISTS (SELECT 1 FROM person_names h WHERE h.name = n.name AND h.until IS NULL AND h.since <= r.created_at)
            """,
            null, row => row.GetGuid(0), cancellationToken);

    public async Task<IReadOnlySet<Principal>> FindSignedOutAsync(CancellationToken cancellationToken)
    {
        var entries = await database.Requests.QueryAsync(
            $"""
            SELECT subject, payload FROM admin_log
            WHERE type = 'person.signed-out' AND {AdminLogSql.Since("clock_timestamp() - @within")}
              AND subject IS NOT NULL AND payload IS NOT NULL
            """,
            new { within = TimeSpan.FromDays(30) },
            row => GroupsIn(row.GetString(1)).Prepend(row.GetString(0)).ToList(),
            cancellationToken);
        return entries.SelectMany(names => names).Select(Principal.Parse).ToHashSet();

        static IEnumerable<string> GroupsIn(string payload) =>
            AdminPayload.Parse(payload).Before?[SignOuts.GroupsField]?.AsArray().Select(group => (string)group!) ?? [];
    }
}
