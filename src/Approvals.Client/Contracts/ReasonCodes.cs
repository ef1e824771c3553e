namespace Approvals.Client.Contracts;

/// <summary>The values of <see cref="Decision.ReasonCode"/> and <see cref="Revocation.ReasonCode"/>.</summary>
public static class ReasonCodes
{
    /// <summary>The request was rejected because of a hold.</summary>
    public const string Frozen = "frozen";

    /// <summary>The waiting program withdrew its own request, for example because it was stopped.</summary>
    public const string Withdrawn = "withdrawn";

    /// <summary>An approver rejected the request and asked for a changed one. See <see cref="Decision.Suggestion"/>.</summary>
    public const string ChangesRequested = "changes-requested";
}
