using Approvals.Storage.Migrations;

namespace Approvals.Host.Operations.Commands;

/// <summary>Says whether the previous release can still start on the database.</summary>
internal static class RollbackCheck
{
    private const string Part = "rollback";

    /// <summary>The previous release ignores the order of starts, and cannot read the events "started" and "run-released".</summary>
    private const string Limits = "It accepts superseded approvals that have not expired, so revoke them first, "
        + "including automatic approvals. Also cancel pending requests whose page says they can't start. "
        + "For a request that this version started, it cannot show the whole timeline, rebuild, "
        + "carry the start over in a restore, export evidence of an override, or export or erase a person";

    public static async Task<Finding> RunAsync(IServiceProvider storage, CancellationToken cancellationToken)
    {
        if (await RollbackPlan.ReadAsync(storage, RollbackPlan.PreviousSchema, cancellationToken) is not { } plan)
            return Finding.Ok(Part, $"version {RollbackPlan.PreviousRelease} can start on this database. {Limits}") with { Code = Part };
        var text = $"version {RollbackPlan.PreviousRelease} can no longer start on this database";
        return Finding.Warning(Part, text, plan.Instructions()) with { Code = Part };
    }
}
