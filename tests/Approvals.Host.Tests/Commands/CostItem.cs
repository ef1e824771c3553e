namespace Approvals.Host.Tests.Commands;

/// <param name="Kind">Rows, index entries or statements.</param>
/// <param name="Name">The table and operation, the index, or a summary of the statement.</param>
internal sealed record CostItem(string Kind, string Name);
