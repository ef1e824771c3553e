namespace Approvals.Application.Access;

/// <summary>A value, and the token that its <see cref="AccessScope"/> had in the same database snapshot.</summary>
public sealed record Versioned<T>(string Token, T Value);
