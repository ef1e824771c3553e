using Approvals.Application.Setup;

namespace Approvals.Testing;

/// <summary>A database that the current version created.</summary>
public sealed class NewInstallation : IInstallation
{
    public Task<bool> KeepsInAppDefaultAsync(CancellationToken cancellationToken) => Task.FromResult(false);
}
