using Approvals.Domain.Principals;

namespace Approvals.Web.Components;

/// <summary>The text of a <see cref="Picker"/>, split into names by the same rules that its form applies.</summary>
public sealed record PickerText(PickerKind Kind, IReadOnlyList<string> Names)
{
    /// <summary>Marks the caret while the text is split. No valid name contains it.</summary>
    private const string Caret = "\u0001";

    /// <summary>The index of the name at the caret, which may be empty. Null if the user is not typing.</summary>
    public int? Current { get; private init; }

    /// <summary>True if saving the form creates each group that does not exist.</summary>
    public bool CreatesGroups { get; init; }

    public static PickerText Read(PickerKind kind, string text, int? caret = null)
    {
        if (caret is not { } at)
            return new PickerText(kind, Split(kind, text));
        var marked = Split(kind, text.Insert(Math.Clamp(at, 0, text.Length), Caret)).ToList();
        return new PickerText(kind, [.. marked.Select(name => name.Replace(Caret, "", StringComparison.Ordinal).Trim())])
        {
            Current = marked.FindIndex(name => name.Contains(Caret, StringComparison.Ordinal)),
        };
    }

    /// <summary>Returns null for a pattern and for an invalid name.</summary>
    public Principal? PrincipalAt(int index)
    {
        var name = Names[index];
        var text = Kind == PickerKind.Groups ? "group:" + GroupsField.WithoutKind(name) : PersonField.Principal(name);
        var isPattern = Kind == PickerKind.Principals && name.EndsWith('*');
        return !isPattern && Principal.TryParse(text, out var principal) ? principal : null;
    }

    /// <summary>The whole text of the field after one name has been replaced.</summary>
    public string With(int index, Principal chosen) => Join(Names.Select((name, at) => at == index ? TextOf(chosen) : name));

    /// <summary>Writes names as the text of this field.</summary>
    public string Join(IEnumerable<string> names)
    {
        var filled = names.Where(name => name.Length > 0);
        return Kind == PickerKind.Groups ? GroupsField.Join(filled) : PrincipalLines.Text(filled);
    }

    /// <summary>How a principal is written in this field.</summary>
    public string TextOf(Principal principal) => Kind switch
    {
        PickerKind.Person or PickerKind.Account => PersonField.Text(principal),
        PickerKind.Groups when GroupsField.WithoutKind(principal.Name) == principal.Name => principal.Name,
        _ => principal.Text,
    };

    public bool Takes(PrincipalKind kind) => Kind switch
    {
        PickerKind.Principals => true,
        PickerKind.Groups => kind == PrincipalKind.Group,
        PickerKind.Actor => kind != PrincipalKind.Group,
        _ => kind == PrincipalKind.User,
    };

    private static IReadOnlyList<string> Split(PickerKind kind, string text) => kind switch
    {
        PickerKind.Groups => GroupsField.Names(text),
        PickerKind.Principals => PrincipalLines.Names(text),
        _ => string.IsNullOrWhiteSpace(text) ? [] : [text.Trim()],
    };
}
