using Approvals.Domain.Requests;

namespace Approvals.Web.PolicyEditor;

/// <summary>Converts between a JSON Pointer and what an operator types: the name of a field, or a pointer to a nested value.</summary>
internal static class FieldPointer
{
    public static string Of(string typed, IReadOnlyList<InputSpec> form)
    {
        if (form.Any(input => input.Name == typed))
            return PointerTo(typed);
        return typed.StartsWith('/') ? typed : "/" + typed;
    }

    public static string NameOf(string path, IReadOnlyList<InputSpec> form)
    {
        var isMember = path.StartsWith('/') && !path.AsSpan(1).ContainsAny('/', '~');
        var name = isMember ? path[1..] : path;
        return (InputAt(path, form)?.Name ?? name).Trim();
    }

    public static InputSpec? InputAt(string? path, IReadOnlyList<InputSpec> form) =>
        form.FirstOrDefault(input => input.Name is { } name && PointerTo(name) == path);

    private static string PointerTo(string name) =>
        "/" + name.Replace("~", "~0", StringComparison.Ordinal).Replace("/", "~1", StringComparison.Ordinal);
}
