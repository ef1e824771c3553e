using Approvals.Storage.Migrations;

namespace Approvals.Host.Operations.Commands;

/// <summary>Says whether the previous release can still start on the database.</summary>
internal static class RollbackCheck
{
    private const string Part = "rollback";

    public static async Task<Finding> RunAsync(IServiceProvider storage, CancellationToken cancellationToken)
    {
        const string Release = $"version {RollbackPlan.PreviousRelease}";
        var plan = await RollbackPlan.ReadAsync(storage, cancellationToken);
        var finding = plan switch
        {
            null => Finding.Ok(Part, $"{Release} can start on this database"),
            { IsRequired: true } => Finding.Warning(Part, $"{Release} can no longer start on this database", plan.Instructions()),
            _ => Finding.Warning(Part, $"{Release} can start on this database, but ignores: {plan.DescribeLosses()}"),
        };
        return finding with { Code = Part };
    }
}
