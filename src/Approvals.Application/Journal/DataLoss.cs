namespace Approvals.Application.Journal;

/// <summary>Data that the rollback of a migration removes, or that the older version cannot read correctly.</summary>
/// <param name="Migration">The name of the migration, such as <c>0020_named_policies</c>.</param>
/// <param name="Data">The kind of data.</param>
/// <param name="Effect">The consequence of the loss, as a sentence.</param>
/// <param name="Count">The number of affected records.</param>
public sealed record DataLoss(string Migration, string Data, string Effect, long Count);
