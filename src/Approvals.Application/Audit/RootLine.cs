namespace Approvals.Application.Audit;

/// <summary>A line of an export that holds a root.</summary>
public sealed record RootLine(string Root);
