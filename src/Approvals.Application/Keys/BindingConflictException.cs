using Approvals.Application.AdminLog;

namespace Approvals.Application.Keys;

/// <summary>A key was not created, because the policy that was to bind it changed at the same time.</summary>
public sealed class BindingConflictException() : AdminRollbackException("The policy has just changed. Try again.");
