using Approvals.Client.Contracts;

namespace Approvals.Cli.Service;

/// <summary>The first of the requests that a lift releases, and the number of all.</summary>
internal sealed record FreezeReleases(IReadOnlyList<Approval> Items, int Total, string[][] Notices, string Note);
