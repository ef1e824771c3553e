using Approvals.Domain;

namespace Approvals.Web.ChangeRequests;

public sealed record ChangeRequestModel(Approval Approval, ChangeForm Form)
{
    /// <summary>The path of the form, below that of its request.</summary>
    public const string Segment = "/request-changes";

    /// <summary>False if the request has changed so that the form can only be copied.</summary>
    public bool CanSend { get; init; } = true;

    /// <summary>Why the form had no effect.</summary>
    public string? Fault { get; init; }

    public string? FeedbackError { get; init; }

    public string RequestAddress => $"/approvals/{Approval.Id}";
}
