using Approvals.Application.Groups;
using Approvals.Domain.Principals;

namespace Approvals.Storage.Groups;

internal sealed class LocalGroupStore(SqlDatabase database) : ILocalGroupStore
{
    public Task AddAsync(Principal group, CancellationToken cancellationToken) => database.Requests.ExecuteAsync(
        "INSERT INTO local_groups (name) VALUES (@Text) ON CONFLICT DO NOTHING", new { group.Text }, cancellationToken);

    public Task RemoveAsync(Principal group, CancellationToken cancellationToken) =>
        database.Requests.ExecuteAsync("DELETE FROM local_groups WHERE name = @Text", new { group.Text }, cancellationToken);
}
