using Approvals.Api.Keys;
using Approvals.Domain.NamedPolicies;

namespace Approvals.Web.Keys;

/// <param name="Keys">The keys that work or have expired, oldest first.</param>
/// <param name="MayChange">False some minutes after the sign-in. Then the person has to sign in again before making or revoking a key.</param>
public sealed record KeysModel(IReadOnlyList<KeyView> Keys, KeyForm Form, bool MayChange, DateTimeOffset Now)
{
    /// <summary>The key that was just made, with its secret unless the form was sent twice; null: none was.</summary>
    public CreatedKeyView? Made { get; init; }

    /// <summary>Names in the new key that may be misspelled.</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>The policies that can bind a new key.</summary>
    public IReadOnlyList<NamedPolicy> Policies { get; init; } = [];

    /// <summary>Whether a key was just revoked.</summary>
    public bool IsRevoked { get; init; }

    /// <summary>Why nothing was done; null when something was, and at first.</summary>
    public string? Fault { get; init; }

    /// <summary>Validation errors by field.</summary>
    public IReadOnlyDictionary<string, string[]> Errors { get; init; } = new Dictionary<string, string[]>(StringComparer.Ordinal);

    public string? ErrorOf(string field) => Errors.TryGetValue(field, out var messages) ? string.Join(' ', messages) : null;
}
