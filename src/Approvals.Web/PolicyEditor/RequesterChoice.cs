using Approvals.Domain.NamedPolicies;

namespace Approvals.Web.PolicyEditor;

/// <summary>The answers to "Who can request?".</summary>
internal static class RequesterChoice
{
    public const string Everyone = "everyone";
    public const string Listed = "listed";
    public const string Unlisted = "unlisted";

    public static string Of(PolicyDocument policy)
    {
        if (policy.Everyone == true)
            return Everyone;
        return policy.Requesters?.Count > 0 ? Listed : Unlisted;
    }

    /// <returns>Null if the policy does what the answer says.</returns>
    public static string? FindError(string? answer, PolicyDocument policy) => (answer, Of(policy)) switch
    {
        (Listed, Unlisted) => "Listed requesters: Add a person, group or API key, or choose Everyone.",
        (Unlisted, Listed) => "Listed requesters: Clear this field, or choose Only the listed requesters.",
        _ => null,
    };
}
