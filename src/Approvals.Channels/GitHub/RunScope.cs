using System.Globalization;
using Approvals.Domain;
using Approvals.Domain.Allowances;
using Approvals.Domain.Audit;
using Approvals.Domain.Policy;

namespace Approvals.Channels.GitHub;

/// <summary>
/// Identifies the runs that share one approval. The repository and the environment are not part of it, because idempotency keys are unique per requester.
/// </summary>
internal sealed record RunScope(string Digest)
{
    /// <param name="policy">The current policy of the deployment; null if it has none.</param>
    public static RunScope Of(WorkflowRun run, PolicyReference? policy)
    {
        var target = CallTarget.IsDeterminedByCommit(run.Event) && run is { Path: not null, HeadBranch: not null }
            ? string.Join('\n', run.Event, run.HeadSha, run.HeadBranch, run.Path)
            : run.Id.ToString(CultureInfo.InvariantCulture);
        return new RunScope(HashChain.Sha256(string.Create(CultureInfo.InvariantCulture, $"{policy?.Name}\n{policy?.Version}\n{target}")));
    }

    /// <param name="number">The position of the request among the requests of this scope, from 1.</param>
    public IdempotencyKey KeyOf(int number)
    {
        var text = string.Create(CultureInfo.InvariantCulture, $"github-{Digest}-{number}");
        return new IdempotencyKey(text, text, "");
    }
}
