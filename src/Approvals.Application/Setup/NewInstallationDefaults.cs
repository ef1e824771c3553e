using Approvals.Domain.Requests;

namespace Approvals.Application.Setup;

/// <summary>
/// Applies the default channels of a new installation. The database is read on first use, because the server can start before the
/// database is available.
/// </summary>
/// <param name="channels">Null if <c>Channels:Default</c> is set, or if there is no channel to add.</param>
public sealed class NewInstallationDefaults(IInstallation installation, IReadOnlyList<string>? channels)
{
    private RequestDefaults? applied;

    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    public async ValueTask<RequestDefaults> ApplyToAsync(RequestDefaults configured, CancellationToken cancellationToken) =>
        applied ??= channels is null || await installation.KeepsInAppDefaultAsync(cancellationToken)
            ? configured
            : configured with { DefaultChannels = channels };
}
