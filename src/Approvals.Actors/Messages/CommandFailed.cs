using System.Text.Json.Serialization;

namespace Approvals.Actors.Messages;

/// <summary>
/// The entity did not execute the command, or does not know the outcome. This is a message, because exceptions are not sent between nodes.
/// </summary>
public sealed record CommandFailed(Guid ApprovalId, CommandFailure Failure, string Detail) : IWithApprovalId
{
    /// <summary>The database is full or read-only. It is not a <see cref="CommandFailure"/>, which older nodes could not read.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool CannotWrite { get; init; }
}
