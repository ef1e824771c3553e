using ColorCode;
using ColorCode.Common;

namespace Approvals.Web.Guide;

/// <summary>A grammar for ColorCode, for the languages of the manual that it lacks. The first rule that matches applies.</summary>
internal sealed class CodeGrammar(string name, params (string Pattern, string Scope)[] rules) : ILanguage
{
    private const string Comment = @"(?<!\S)#.*";
    private const string DoubleQuoted = @"""(?:[^""\\]|\\[\s\S])*""";
    private const string SingleQuoted = @"(?<!\w)'[^']*'";
    private const string ShellKeywords = "if|then|elif|else|fi|for|while|until|do|done|case|esac|export|local|return";

    public static CodeGrammar Shell { get; } = new(
        "shell",
        (Comment, ScopeName.Comment),
        (DoubleQuoted, ScopeName.String),
        (SingleQuoted, ScopeName.String),
        (@"\$\w+|\$\{[^}\n]*\}", ScopeName.Keyword),
        (@"(?<!\S)--?[A-Za-z][\w-]*", ScopeName.Keyword),
        (@"(?<=(?:^|;)[ \t]*)(?:" + ShellKeywords + @")(?=[\s;]|$)", ScopeName.Keyword));

    /// <summary>ColorCode's own JSON grammar backtracks exponentially in an array of strings.</summary>
    public static CodeGrammar Json { get; } = new(
        "json",
        (DoubleQuoted + @"(?=\s*:)", ScopeName.Keyword),
        (DoubleQuoted, ScopeName.String),
        (@"-?\b\d[\d.]*\b|\b(?:true|false|null)\b", ScopeName.Number));

    /// <summary>YAML, INI files, environment files and Terraform, which all assign values to keys.</summary>
    public static CodeGrammar Settings { get; } = new(
        "settings",
        (Comment + "|^;.*", ScopeName.Comment),
        (@"^\[[\w ]+\]", ScopeName.Keyword),
        (@"(?<=^[ \t]*(?:- )?)\w[\w./:-]*?(?=:(?:\s|$)|[ \t]*=)", ScopeName.Keyword),
        (@"""(?:[^""\\\n]|\\.)*""|(?<!\w)'[^'\n]*'", ScopeName.String));

    /// <summary>ColorCode caches grammars by ID, so the ID must differ from those of its own grammars.</summary>
    public string Id => $"guide-{name}";

    public string Name => name;

    public string CssClassName => name;

    public string? FirstLinePattern => null;

    public IList<LanguageRule> Rules =>
        [.. rules.Select(rule => new LanguageRule(rule.Pattern, new Dictionary<int, string> { [0] = rule.Scope }))];

    public bool HasAlias(string lang) => false;
}
