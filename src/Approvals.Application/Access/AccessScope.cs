namespace Approvals.Application.Access;

/// <summary>A part of the access cache that is invalidated as a whole. Each scope has one row in <c>access_versions</c>.</summary>
public enum AccessScope
{
    /// <summary>Names, groups, roles, sign-outs and out-of-office rules.</summary>
    People,
    Keys,
    Sessions,
    Policies,
}
