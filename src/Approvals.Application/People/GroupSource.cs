namespace Approvals.Application.People;

/// <summary>Where a group comes from. A group that several sources know has the first of them.</summary>
public enum GroupSource
{
    Scim,
    Local,

    /// <summary>The group is known only from the tokens and sign-ins of its members.</summary>
    Token,
}
