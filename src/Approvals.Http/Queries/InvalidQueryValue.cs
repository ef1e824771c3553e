namespace Approvals.Http.Queries;

/// <summary>A query value that could not be read, as it was given, with the reason.</summary>
public sealed record InvalidQueryValue(string Name, string Value, string Message);
