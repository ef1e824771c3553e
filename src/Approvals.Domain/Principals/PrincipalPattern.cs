namespace Approvals.Domain.Principals;

/// <summary>A principal, or with <c>*</c> at its end all principals that begin like it: <c>service:ci-*</c>.</summary>
public sealed record PrincipalPattern
{
    /// <summary>Stands for what follows the beginning of a name.</summary>
    private const string Rest = "x";

    private const string Group = "group:";

    private readonly string text;
    private readonly bool isPrefix;

    private PrincipalPattern(string text, bool isPrefix)
    {
        this.text = text;
        this.isPrefix = isPrefix;
    }

    /// <summary>Reads a pattern. Returns false if the text without the <c>*</c> is not the beginning of a principal.</summary>
    public static bool TryParse(string? text, out PrincipalPattern pattern)
    {
        pattern = null!;
        if (text is "*")
        {
            pattern = new PrincipalPattern("", isPrefix: true);
            return true;
        }

        var endsOpen = text is [.., '*'];
        // With a letter in place of the rest it is a principal, whose name is folded as every name is.
        if (text?.IndexOf('*', StringComparison.Ordinal) is { } star and >= 0 && star < text.Length - 1 || !Principal.TryParse(endsOpen ? text![..^1] + Rest : text, out var principal))
            return false;
        pattern = new PrincipalPattern(endsOpen ? principal.Text[..^Rest.Length] : principal.Text, endsOpen);
        return true;
    }

    /// <summary>True if the pattern names a group, or several.</summary>
    public bool NamesGroups => text.StartsWith(Group, StringComparison.Ordinal) || isPrefix && Group.StartsWith(text, StringComparison.Ordinal);

    /// <summary>Higher for a pattern that fewer principals match. A whole name is more exact than any beginning of it.</summary>
    public int Exactness => isPrefix ? text.Length : int.MaxValue;

    /// <summary>The only principal that matches; null if the pattern has a wildcard.</summary>
    public Principal? Exact => isPrefix ? null : Principal.Parse(text);

    /// <summary>The text between <c>group:</c> and the wildcard; null for any other pattern.</summary>
    public string? GroupPrefix => isPrefix && text.StartsWith(Group, StringComparison.Ordinal) ? text[Group.Length..] : null;

    /// <summary>True if this pattern matches every principal that the other pattern matches.</summary>
    public bool Covers(PrincipalPattern other) => isPrefix ? other.text.StartsWith(text, StringComparison.Ordinal) : this == other;

    /// <summary>True if the pattern names this principal.</summary>
    public bool Matches(Principal principal) => isPrefix ? principal.Text.StartsWith(text, StringComparison.Ordinal) : principal.Text == text;

    /// <summary>True if it names the caller, by any of their names, or one of the caller's groups.</summary>
    public bool Matches(Caller caller) => Matches(caller.Self) || caller.Groups.Any(Matches) || caller.Person?.NamesNow.Any(Matches) == true;

    public override string ToString() => isPrefix ? text + "*" : text;
}
