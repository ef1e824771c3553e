using Approvals.Domain.Principals;

namespace Approvals.Application.AdminLog;

/// <summary>The author of a change to the rules, and the approval that permits it.</summary>
public sealed record AdminCall(Principal Actor)
{
    /// <summary>The API key with which the call was made, if any.</summary>
    public Guid? KeyId { get; init; }

    /// <summary>True to roll the write back and report its changes with an <see cref="AdminTrialException"/>.</summary>
    public bool IsTrial { get; init; }

    /// <summary>The approval that the write uses up in its own transaction. Null if the call needs none.</summary>
    public AdminApproval? Approval { get; init; }

    /// <summary>A call that needs no approval.</summary>
    public static AdminCall Of(Caller caller) => new(ServerNames.OfCaller(caller.Name)) { KeyId = caller.KeyId };
}
