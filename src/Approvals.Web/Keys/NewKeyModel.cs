using Approvals.Domain.NamedPolicies;

namespace Approvals.Web.Keys;

/// <param name="Policies">The policies that can bind the key.</param>
public sealed record NewKeyModel(KeyForm Form, IReadOnlyList<NamedPolicy> Policies)
{
    /// <summary>Why the key was not created, or null.</summary>
    public string? Fault { get; init; }

    /// <summary>The key whose values the form starts with, or null.</summary>
    public string? ReplacedPrefix { get; init; }

    /// <summary>Validation errors by field.</summary>
    public IReadOnlyDictionary<string, string[]> Errors { get; init; } = new Dictionary<string, string[]>(StringComparer.Ordinal);

    public string? ErrorOf(string field) => Errors.TryGetValue(field, out var messages) ? string.Join(' ', messages) : null;
}
