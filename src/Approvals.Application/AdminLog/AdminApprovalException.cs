namespace Approvals.Application.AdminLog;

/// <summary>The approval is for other changes, has been used, has expired or was revoked. Nothing was written.</summary>
public sealed class AdminApprovalException() : AdminRollbackException("The approval does not permit this change.");
