using Approvals.Application.Creation;
using Approvals.Domain.NamedPolicies;
using Approvals.Facts.Summary;

namespace Approvals.Web.Requests;

/// <param name="Policies">The policies that the user can choose from.</param>
/// <param name="Form">Null until a policy is chosen.</param>
public sealed record NewRequestModel(IReadOnlyList<NamedPolicy> Policies, RequestForm? Form)
{
    /// <summary>What submitting the form would lead to; null until the form is valid.</summary>
    public CreatePreview? Preview { get; init; }

    public string? Banner { get; init; }

    /// <summary>Why the user cannot choose other policies; null if the page does not need to say so.</summary>
    public string? Restriction { get; init; }

    /// <summary>The reason for the decision on the request that prefilled the form.</summary>
    public string? EarlierReason { get; init; }

    /// <summary>Set if an approver requested changes to the request that prefilled the form.</summary>
    public ChangeSummary? RequestedChanges { get; init; }

    /// <summary>Why the request was not created.</summary>
    public string? Fault { get; init; }

    public IReadOnlyDictionary<string, string[]> Errors { get; init; } = new Dictionary<string, string[]>(StringComparer.Ordinal);

    public string? ErrorOf(string field) => Errors.TryGetValue(field, out var messages) ? string.Join(' ', messages) : null;
}
