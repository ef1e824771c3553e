using Approvals.Domain.NamedPolicies.Fields;

namespace Approvals.Web.NamedPolicies;

/// <summary>The labels of policy fields in lists of changes.</summary>
internal static class PolicyFieldLabel
{
    /// <param name="field">The field's name in JSON. A field without a label of its own gets that name, split into words.</param>
    public static string Of(string field)
    {
        if (field == "source")
            return "Source file";
        if (PolicyFieldCatalog.Find(field)?.Label is { } label)
            return label;
        return char.ToUpperInvariant(field[0])
            + string.Concat(field[1..].Select(letter => char.IsUpper(letter) ? $" {char.ToLowerInvariant(letter)}" : $"{letter}"));
    }

    /// <summary>Whether the label is only the field's name, split into words.</summary>
    public static bool RepeatsName(string field) =>
        Of(field).Replace(" ", "", StringComparison.Ordinal).Equals(field, StringComparison.OrdinalIgnoreCase);
}
