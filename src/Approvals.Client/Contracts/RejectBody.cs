using System.Text.Json;

namespace Approvals.Client.Contracts;

/// <summary>A vote against a request.</summary>
/// <param name="Reason">Why, 1 to 4000 characters.</param>
/// <param name="Comment">At most 4000 characters.</param>
/// <param name="Inputs">As for <see cref="ApproveBody"/>, but none of the values is required.</param>
/// <param name="Revision">The <see cref="Approval.Revision"/> that was read; the vote is refused (412) when another stage has opened since.</param>
public sealed record RejectBody(string Reason, string? Comment = null, JsonElement? Inputs = null, int? Revision = null)
{
    /// <summary>True to ask the requester for a changed request. The vote is refused (409) unless it ends the request.</summary>
    public bool? ChangesRequested { get; init; }

    /// <summary>A JSON object that maps up to 20 JSON Pointers to new values. Requires <see cref="ChangesRequested"/>.</summary>
    public JsonElement? Suggestion { get; init; }
}
