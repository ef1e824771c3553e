using Approvals.Application.PersonalData;
using Approvals.Domain.Principals;

namespace Approvals.Storage.PersonalData;

internal sealed class HeldErasures(SqlDatabase database) : IHeldErasures
{
    public Task AddAsync(HeldErasure erasure, CancellationToken cancellationToken) => database.Requests.ExecuteAsync(
        "INSERT INTO held_erasures (approval_id, person, reason) VALUES (@ApprovalId, @Text, @Reason) ON CONFLICT DO NOTHING",
        new { erasure.ApprovalId, erasure.Person.Text, erasure.Reason }, cancellationToken);

    public Task<IReadOnlyList<HeldErasure>> ListDueAsync(TimeSpan hold, CancellationToken cancellationToken) =>
        database.Background.QueryAsync(
            """
            SELECT h.approval_id, h.person, h.reason FROM held_erasures h
            WHERE (SELECT r.decided_at FROM approval_requests r WHERE r.id = h.approval_id) <= now() - @hold ORDER BY 1, 2
            """,
            new { hold }, row => new HeldErasure(row.GetGuid(0), Principal.Parse(row.GetString(1)), row.GetString(2)), cancellationToken);

    public Task RemoveAsync(HeldErasure erasure, CancellationToken cancellationToken) => database.Requests.ExecuteAsync(
        "DELETE FROM held_erasures WHERE approval_id = @ApprovalId AND person = @Text",
        new { erasure.ApprovalId, erasure.Person.Text }, cancellationToken);
}
