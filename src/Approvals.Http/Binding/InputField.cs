using System.Globalization;
using Approvals.Domain.Inputs;

namespace Approvals.Http.Binding;

/// <summary>The names of the form fields for the inputs of a request.</summary>
public static class InputField
{
    public const string Prefix = "input";

    /// <summary>The hidden field with the fixed values that a form showed.</summary>
    public const string Fixed = "fixed";

    /// <summary>
    /// Returns <c>input.NAME</c>. Form fields are read without regard to case, so an input whose name differs from an earlier one only in case also
    /// gets its position: <c>input2.NAME</c>.
    /// </summary>
    public static string NameOf(InputDefinition input, IReadOnlyList<InputDefinition> inputs)
    {
        var earlier = inputs.TakeWhile(other => other.Name != input.Name).ToList();
        return earlier.Exists(other => other.Name.Equals(input.Name, StringComparison.OrdinalIgnoreCase))
            ? string.Create(CultureInfo.InvariantCulture, $"{Prefix}{earlier.Count}.{input.Name}")
            : $"{Prefix}.{input.Name}";
    }
}
