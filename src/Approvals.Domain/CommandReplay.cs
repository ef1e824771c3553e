namespace Approvals.Domain;

/// <summary>Applies commands without storing anything, to make approvals for previews and samples.</summary>
public static class CommandReplay
{
    /// <summary>Creates an approval and applies further commands to it, all at the same time.</summary>
    /// <exception cref="InvalidOperationException">A command was refused, or there was no command.</exception>
    public static Approval Play(Guid id, DateTimeOffset at, params ReadOnlySpan<ApprovalCommand> commands)
    {
        Approval? state = null;
        foreach (var command in commands)
        {
            var result = Decider.Decide(id, state, command, at);
            if (result.Refusal is { } refusal)
                throw new InvalidOperationException($"{command.GetType().Name} was refused: {refusal.Detail}");
            state = result.After;
        }

        return state ?? throw new InvalidOperationException("The commands did not create an approval.");
    }
}
