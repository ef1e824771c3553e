using Approvals.Application.Audit;

namespace Approvals.Storage.Audit;

/// <summary>An approval's state row and references to its journal rows, all from one snapshot.</summary>
/// <param name="Chain">The chain without its rows.</param>
/// <param name="Rows">Ordered by version.</param>
internal sealed record ChainOutline(StoredChain Chain, IReadOnlyList<RowReference> Rows);
