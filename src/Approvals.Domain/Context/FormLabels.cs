using Approvals.Common.Text;

namespace Approvals.Domain.Context;

/// <summary>Finds the form field of a value, and names the value for people.</summary>
/// <param name="fields">Null if the request has recorded no form.</param>
public sealed class FormLabels(IReadOnlyList<FieldFormat>? fields)
{
    /// <summary>A longer name cannot look like a label, and comparing it would be slow.</summary>
    private const int LongestCompared = 400;

    private readonly HashSet<string> looks = new(
        (fields ?? []).Select(format => format.Label).OfType<string>().Select(LookOf), StringComparer.Ordinal);

    public static FormLabels None { get; } = new(fields: null);

    /// <returns>Null if the value at this JSON Pointer does not belong to the form.</returns>
    public FieldFormat? At(string? path) => fields?.FirstOrDefault(format => format.Path == path);

    /// <summary>The label of a form value. Any other value keeps its name, and is marked if that name imitates a label.</summary>
    public string NameOf(string? path, string name)
    {
        if (At(path)?.Label is { } label)
            return label;
        var imitatesLabel = looks.Count > 0 && name.Length <= LongestCompared && looks.Contains(LookOf(name));
        return imitatesLabel ? $"{name} (not the form field)" : name;
    }

    internal static string LookOf(string name) => Confusables.Skeleton(name.Trim('"', ' ').ToLowerInvariant());

    /// <param name="earlier">The form of the request that the fact was compared with. It can have another currency.</param>
    internal Fact Apply(Fact fact, FormLabels earlier)
    {
        // Form fields are members of the context itself.
        if (fact.Pointer.LastIndexOf('/') > 0)
            return fact;
        return fact with { Name = NameOf(fact.Pointer, fact.Name), Field = At(fact.Pointer), FieldBefore = earlier.At(fact.Pointer) };
    }
}
