using Approvals.Domain;
using Approvals.Domain.Principals;

namespace Approvals.Application.Cluster;

/// <summary>Says which schema each kind of write requires. <see cref="SchemaGuard"/> enforces the result.</summary>
public static class RequiredSchema
{
    /// <summary>For a command on an existing request. The result includes the caller, for whom the command is tried first.</summary>
    /// <returns>Null if the previous release can execute the command.</returns>
    public static (SchemaRequirement Requirement, Caller Caller)? Of(Guid id, ApprovalCommand command) => command switch
    {
        ApprovalCommand.ReleaseRun own when own.Running == id => (new(NewFeature.OwnRelease, PreventsRollback: false), own.Caller),
        _ => null,
    };

    /// <summary>For a command whose events the previous release can read, although its entities would not write them.</summary>
    /// <returns>Null if an entity of any running version can decide the command.</returns>
    public static NewFeature? FeatureOfEntity(ApprovalCommand command) => command switch
    {
        ApprovalCommand.Start { ReportsResult: true } or ApprovalCommand.Start { LeavesUnclaimed: true } => NewFeature.Attempts,
        ApprovalCommand.Replace or ApprovalCommand.RevokeDelegation => NewFeature.FinalReplacements,
        ApprovalCommand.ReportResult => NewFeature.Attempts,
        ApprovalCommand.CastVote { Changes: not null } => NewFeature.ChangeRequests,
        ApprovalCommand.Create { Request.FixesArguments: true } => NewFeature.CallArguments,
        ApprovalCommand.CastVote { Inputs: not null } or ApprovalCommand.Override { Inputs: not null } => NewFeature.CallArguments,
        ApprovalCommand.AddComment => NewFeature.CommenterRights,
        _ => null,
    };
}
