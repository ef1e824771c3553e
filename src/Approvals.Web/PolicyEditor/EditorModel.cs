using Approvals.Domain.NamedPolicies;

namespace Approvals.Web.PolicyEditor;

/// <param name="Version">The version that the edit started from; 0 for a new policy.</param>
/// <param name="Json">The text of the JSON view. In the form view, the policy that the fields are applied to.</param>
/// <param name="Fields">Null in the JSON view.</param>
public sealed record EditorModel(string Name, int Version, string Json, PolicyFields? Fields)
{
    /// <summary>The policy's latest version; null if there is none.</summary>
    public NamedPolicy? Current { get; init; }

    public PolicyReview? Review { get; init; }

    public string? Notice { get; init; }

    public IReadOnlyList<string> Errors { get; init; } = [];

    /// <summary>True if the user must sign in again before saving.</summary>
    public bool NeedsSignIn { get; init; }

    public string Address => Version == 0 ? EditorPages.NewAddress : $"/policies/{Name}/edit";
}
