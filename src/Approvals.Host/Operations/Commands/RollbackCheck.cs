using Approvals.Storage.Migrations;

namespace Approvals.Host.Operations.Commands;

/// <summary>Says whether the previous release can still start on the database.</summary>
internal static class RollbackCheck
{
    private const string Part = "rollback";

    public static async Task<Finding> RunAsync(IServiceProvider storage, CancellationToken cancellationToken)
    {
        if (await RollbackPlan.ReadAsync(storage, RollbackPlan.PreviousSchema, cancellationToken) is not { } plan)
            return Finding.Ok(Part, $"version {RollbackPlan.PreviousRelease} can start on this database") with { Code = Part };
        var text = plan.IsRequired
            ? $"version {RollbackPlan.PreviousRelease} can no longer start on this database"
            : $"version {RollbackPlan.PreviousRelease} can start on this database, but would ignore some of its data";
        return Finding.Warning(Part, text, plan.Instructions()) with { Code = Part };
    }
}
