using Approvals.Application.Cluster;
using Approvals.Application.Gateway;
using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Approvals.Domain.Starting;

namespace Approvals.Application.Commands;

/// <summary>
/// Excludes older versions that would drop a command's effect. The command is tried on the stored state first, because a refused command
/// must not prevent a rollback.
/// </summary>
public sealed class CommandSchemaGuard(IApprovalReader reader, IOlderVersions older)
{
    /// <returns>The refusal; null if the command can be sent.</returns>
    /// <exception cref="OlderVersionException">A node of an older version is running.</exception>
    public async Task<CommandResult?> CheckAsync(Guid id, ApprovalCommand command, CancellationToken cancellationToken)
    {
        if (RequiredSchema.Of(command) is not var (requirement, caller))
            return null;
        return await CheckAsync(id, command, requirement, caller, cancellationToken);
    }

    /// <inheritdoc cref="CheckAsync(Guid, ApprovalCommand, CancellationToken)"/>
    public async Task<CommandResult?> CheckAsync(
        Guid id, ApprovalCommand command, SchemaRequirement requirement, Caller caller, CancellationToken cancellationToken)
    {
        var approval = await reader.FindAsync(id, caller, cancellationToken);
        var trial = Decider.Decide(id, approval, StartFacts.AssumedFor(approval), command, approval?.UpdatedAt ?? default);
        if (trial.Refusal is { } refusal)
            return new CommandResult(approval, refusal, Changed: false);
        await older.RequireAsync(requirement, cancellationToken);
        return null;
    }
}
