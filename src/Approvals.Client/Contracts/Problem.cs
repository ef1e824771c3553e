namespace Approvals.Client.Contracts;

/// <summary>RFC 9457 problem details.</summary>
/// <param name="Type">The address of a page that lists the errors.</param>
/// <param name="Title">What the code means, in a few words.</param>
/// <param name="Status">The HTTP status.</param>
/// <param name="Detail">What was wrong with this request.</param>
/// <param name="Code">A stable code, such as <c>already-decided</c>; null when the answer did not come from the service.</param>
/// <param name="TraceId">The id under which the service logged the request.</param>
/// <param name="Errors">Messages by the name of the field; null when the problem is not about fields.</param>
/// <param name="Approval">The decided approval, with <c>already-decided</c>; the one for which the key was used, with
/// <c>idempotency-key-reused</c>, if the service knows it.
/// <see cref="ApprovalsClient.EnsureApprovedAsync"/> sets it to the approval that it read.</param>
public sealed record Problem(
    string? Type,
    string? Title,
    int? Status,
    string? Detail,
    string? Code,
    string? TraceId,
    IReadOnlyDictionary<string, string[]>? Errors,
    Approval? Approval)
{
    /// <summary>With <c>approval-required</c>: true if the server applies the change as soon as it is approved.</summary>
    public bool? AppliesItself { get; set; }

    /// <summary>With <c>in-progress</c>: the request whose run holds the concurrency group.</summary>
    public Guid? Running { get; set; }
}
