namespace Approvals.Application.Accounts;

/// <param name="Id">A random value that changes with the password.</param>
public sealed record StoredPassword(Guid Id, string Hash);
