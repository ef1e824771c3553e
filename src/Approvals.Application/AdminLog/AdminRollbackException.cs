namespace Approvals.Application.AdminLog;

/// <summary>Rolls back a change to the rules on purpose. It does not mean that the database is unavailable.</summary>
public abstract class AdminRollbackException(string message) : Exception(message);
