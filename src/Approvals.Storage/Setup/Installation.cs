using Approvals.Application.Setup;

namespace Approvals.Storage.Setup;

internal sealed class Installation(SqlDatabase database) : IInstallation
{
    public Task<bool> KeepsInAppDefaultAsync(CancellationToken cancellationToken) => database.Requests.QuerySingleOrDefaultAsync(
        $"SELECT EXISTS (SELECT 1 FROM completed_setup WHERE step = '{CompletedSetup.DefaultChannels}')",
        null, row => row.GetBoolean(0), cancellationToken);
}
