namespace Approvals.Domain.Tests.Model;

/// <summary>One command of a random scenario, and the time that passes before it.</summary>
/// <param name="Who">The caller, as an index into <see cref="RandomScenario.People"/>.</param>
/// <param name="To">The delegate, as an index into <see cref="RandomScenario.Targets"/>. If it is even an override approves, else it rejects.</param>
/// <param name="Minutes">The time before the command.</param>
/// <param name="Guard">0: none; 1: the current version; 2: a stale version; 3: the current revision; 4: a stale revision.</param>
/// <param name="Key">0: none, else one of a few idempotency keys.</param>
/// <param name="LeftGroups">True if the caller is no longer a member of any group.</param>
internal sealed record ModelAction(ModelActionKind Kind, int Who, int To, int Minutes, int Guard, int Key, bool LeftGroups)
{
    /// <summary>The JSON value that an approving vote gives for the input <c>amount</c>; null if it omits the input.</summary>
    public string? Amount { get; init; }
}
