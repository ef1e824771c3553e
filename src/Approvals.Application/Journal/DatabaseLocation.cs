namespace Approvals.Application.Journal;

/// <summary>Names a database for an operator, without credentials.</summary>
/// <param name="Provider">The value of <c>Database:Provider</c>.</param>
/// <param name="Description">A phrase such as <c>the SQLite file /data/approvals.db</c>.</param>
public sealed record DatabaseLocation(string Provider, string Description);
