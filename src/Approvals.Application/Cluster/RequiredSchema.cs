using Approvals.Domain;
using Approvals.Domain.Principals;

namespace Approvals.Application.Cluster;

/// <summary>Says which schema each kind of write requires. <see cref="SchemaGuard"/> enforces the result.</summary>
public static class RequiredSchema
{
    /// <summary>For a command on an existing request. The result includes the caller, for whom the command is tried first.</summary>
    /// <returns>Null if the previous release can execute the command.</returns>
    public static (SchemaRequirement Requirement, Caller Caller)? Of(ApprovalCommand command) => command switch
    {
        _ => null,
    };
}
