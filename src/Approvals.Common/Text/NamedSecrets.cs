using System.Text;
using System.Text.RegularExpressions;

// The client library stands alone, and compiles its own copy of this file.
#if !APPROVALS_CLIENT
namespace Approvals.Common.Text;
#else
namespace Approvals.Client.Secrets;
#endif

/// <summary>Finds the values that an option, a key or a URL's parameter names as a credential.</summary>
#if APPROVALS_CLIENT
internal
#else
public
#endif
static partial class NamedSecrets
{
    /// <summary>These characters separate no words or commands, end no string, and expand nothing.</summary>
    private const string Inert = "[A-Za-z0-9+/=._@%^~!#:-]";

    private const string Scheme = "(?i:bearer|basic|token) ";

    /// <summary>It ends at its closing quote. A value that starts with one of the excluded characters is code.</summary>
    private const string Quoted = @"(?![\s""'`$\\{<(\[;&|),])(\k<quote>(\\\k<quote>)?\k<quote>|(?!\k<quote>)[^\n]){1,300}";

    private const string NextKey = @"[\w.\[\]-]{1,80}[=:]";

    /// <summary>An unquoted value ends where a shell would end it, at an escaped line break, or at the next key of a list.</summary>
    private const string Character = $@"[^\s;&|<>()\[\]}}'""`\\,]|\\(?![nrt""'\s]|\z)|,(?![\s""']|{NextKey}|\z)";

    /// <summary>Inside quotes or a header, these characters do not end a value.</summary>
    private const string Operators = $@"(?>[;&|<>()\[\]}}]+)(?![\s""'\\]|{NextKey}|\z)";

    /// <summary>A quoted value is not consumed, because it can be a script that has further secrets.</summary>
    private const string ValueStart = $@"\G((?<literal>(?<quote>[""']))({Scheme})?(?!{Scheme})(?=(?<value>{Quoted})\k<quote>)"
        + $@"|(?<literal>[""'])?(?<literal>{Scheme})?(?!{Scheme})(?![$\\{{*,;&|<>()\[\]}}]|\.[*+])";

    private const string ValueEnd = @"(?=(?<call>[(\[])?))";

    private const int ShortestPassword = 6;

    private const RegexOptions Options = RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture;

    public static bool IsInert(string text) => text.Length > 0 && InertLengthOf(text) == text.Length;

    /// <summary>True for a path, an option, a variable, a wildcard or a constant, which approvers must see.</summary>
    public static bool IsReference(string value) => Reference().IsMatch(value);

    /// <summary>True if a shell or a program computes the value.</summary>
    public static bool IsTemplate(string value) => Template().IsMatch(value);

    /// <summary>True for a word such as <c>postgres</c> or <c>production</c>, which also occurs where it is no secret.</summary>
    public static bool IsPlainWord(string value) => PlainWord().IsMatch(value);

    /// <summary>True if an option, key or argument with this name and value holds a secret.</summary>
    public static bool IsSecret(string name, string value) =>
        IsGeneratedSecret(name, value) || (CredentialNames.Includes(name) && !IsReference(value) && !IsHomonym(name, value));

    /// <summary>True if an environment variable with this name and value holds a secret.</summary>
    public static bool IsSecretVariable(string name, string value) =>
        CredentialNames.HasWord(name) && !IsReference(value) && !IsHomonym(name, value) && !IsPlainWord(value);

    /// <param name="isSource">Skips an unquoted value without a digit, which is a type or a variable in <c>token: str</c>.</param>
    public static IEnumerable<SecretSpan> In(string text, bool isSource)
    {
        if (!CredentialNames.MayBeIn(text))
            yield break;
        var done = 0;
        for (var label = Label().Match(text); label.Success; label = label.NextMatch())
        {
            var name = label.Groups["name"].Value;
            if (label.Index < done || !CredentialNames.MayBeIn(name))
                continue;
            var isParameter = label.Groups["parameter"].Success && CredentialNames.HasWord(name);
            var anyValue = IsEnclosed(label, text) ? EnclosedValue() : Value();
            var at = label.Index + label.Length;
            var isSetting = label.Groups["line"].Success && SettingValue().IsMatch(text, at);
            if (isSetting)
                anyValue = SettingValue();
            var found = (isParameter || CredentialNames.Includes(name) ? anyValue : LongValue()).Match(text, at);
            var value = found.Groups["value"].Value;
            var isSecret = IsSecret(name, value) || (isParameter && IsSecretVariable(name, value));
            var isLiteral = name.StartsWith('-') || found.Groups["literal"].Success || value.Any(char.IsAsciiDigit);
            var mayBeProse = isSource || (label.Groups["colon"].Success && !found.Groups["literal"].Success);
            done = Math.Max(done, found.Index + found.Length);
            if (isSecret && (isLiteral || !isSource) && SpanOf(found, name) is { } span)
                yield return span with { IsDoubtful = mayBeProse && !isSetting && !IsInert(value) && !HasMixedWord(value) };
        }
    }

    /// <summary>The secret that starts at this index, after an option that is known to take one; null if code follows.</summary>
    public static SecretSpan? At(string text, int index, string name) => SpanOf(Value().Match(text, index), name);

    /// <summary>For a display, which can refuse nothing. It masks each secret up to the first character that could be code.</summary>
    public static string MaskForDisplay(string text, Func<string, string> markerOf)
    {
        var masked = new StringBuilder();
        var next = 0;
        foreach (var span in In(text, isSource: true))
        {
            var end = span.Start + InertLengthOf(span.In(text));
            var isCall = text.AsSpan(end) is ['(' or '[', ..];
            if (span.Start < next || end == span.Start || isCall)
                continue;
            masked.Append(text, next, span.Start - next).Append(markerOf(text[span.Start..end]));
            next = end;
        }

        return next == 0 ? text : masked.Append(text, next, text.Length - next).ToString();
    }

    private static SecretSpan? SpanOf(Match found, string name)
    {
        var value = found.Groups["value"];
        if (!found.Success || found.Groups["call"].Success || IsReference(value.Value) || IsTemplate(value.Value))
            return null;
        return new SecretSpan(value.Index, value.Index + value.Length, name);
    }

    /// <summary>True for a header, and for an assignment at the start of a string, as in <c>echo "PASSWORD=a&amp;b"</c>.</summary>
    private static bool IsEnclosed(Match label, string text)
    {
        if (label.Groups["name"].Value.Equals("authorization", StringComparison.OrdinalIgnoreCase))
            return true;
        return label.Index > 0 && text[label.Index - 1] is '"' or '\'' && label.Value.EndsWith('=');
    }

    private static int InertLengthOf(string text) => InertStart().Match(text).Length;

    /// <summary>A word with letters and digits is rare in a sentence, and usual in a password.</summary>
    private static bool HasMixedWord(string value) =>
        value.Split(' ').Any(word => word.Length >= ShortestPassword && word.Any(char.IsAsciiLetter) && word.Any(char.IsAsciiDigit));

    /// <summary>A sentence, a URL or a file's name stays visible, even if a part of it is generated.</summary>
    private static bool IsGeneratedSecret(string name, string value) =>
        GeneratedRun().IsMatch(value) && CredentialNames.Suggests(name) && IsInert(value) && !IsReference(value)
        && !FileOrUrl().IsMatch(value);

    /// <summary>PWD is also the working directory, and a token is also a currency such as USDC.</summary>
    private static bool IsHomonym(string name, string value) => name is "PWD" or "OLDPWD"
        ? AbsolutePath().IsMatch(value)
        : name.EndsWith("token", StringComparison.OrdinalIgnoreCase) && Symbol().IsMatch(value);

    /// <summary>A name, and what separates it from its value.</summary>
    [GeneratedRegex(
        @"(?<![A-Za-z0-9_.${-])(?<parameter>(?<=[?&]))?(?<line>(?<=(\A|\n)[ \t]{0,90}(export |- )?))?"
        + @"((?<name>-(?>[A-Za-z0-9_.-]{1,100})) {1,3}|(?<name>(?>[A-Za-z0-9_.-]{1,100}))"
        + @"(=|[""']: {0,3}|(?<colon>:) {1,3}| = (?=[""'])|(?<=(?i:password|passphrase)) {1,3}(?=[""'])))",
        Options,
        Timeout.Infinite)]
    private static partial Regex Label();

    [GeneratedRegex($"{ValueStart}(?<value>(?>({Character})+)){ValueEnd}", Options, Timeout.Infinite)]
    private static partial Regex Value();

    [GeneratedRegex($"{ValueStart}(?<value>(?>({Character}|{Operators})+)){ValueEnd}", Options, Timeout.Infinite)]
    private static partial Regex EnclosedValue();

    /// <summary>In a settings file, operators do not end a value. A line that ends in a bracket or a separator is code.</summary>
    [GeneratedRegex(
        $@"\G(?=\w\S{{0,300}}[;&|<>()\[\]}}])(?<value>(?>((?![,;&]{NextKey})[^\s""'`\\])+))(?<![,;>()\[\]{{}}])(?=[ \t]*([#\r\n]|\z))",
        Options,
        Timeout.Infinite)]
    private static partial Regex SettingValue();

    /// <summary>A value that is long enough to be generated, and that is not itself an assignment.</summary>
    [GeneratedRegex(
        $@"\G(?<literal>[""'])?(?<value>(?>((?![=:]){Inert}){{20,}}={{0,2}}))(?!{Inert}|[(\[])", Options, Timeout.Infinite)]
    private static partial Regex LongValue();

    [GeneratedRegex(@"\$[({]|=\$|\{\w+\}|\{\{|`[^`]*`", Options, Timeout.Infinite)]
    private static partial Regex Template();

    [GeneratedRegex(@":|\.[a-z0-9]{1,7}\z", Options, Timeout.Infinite)]
    private static partial Regex FileOrUrl();

    [GeneratedRegex(@"\A(/|\\\\|[A-Za-z]:)", Options, Timeout.Infinite)]
    private static partial Regex AbsolutePath();

    [GeneratedRegex(@"\A[A-Z]{1,5}\z", Options, Timeout.Infinite)]
    private static partial Regex Symbol();

    [GeneratedRegex(
        @"\A(|(~|\.\.?)/\S*|/[a-z0-9_.-]+(/\S*)?|--?[a-z][a-z-]*(=\S*)?|[=.+*]+|\$\{?[A-Z_][A-Z0-9_]*\}?"
        + @"|(?i:true|false|null|none|enabled|disabled))\z",
        Options,
        Timeout.Infinite)]
    private static partial Regex Reference();

    [GeneratedRegex(@"\A([a-z]{1,12}|[A-Z]{1,12})\z", Options, Timeout.Infinite)]
    private static partial Regex PlainWord();

    [GeneratedRegex("(?=[A-Za-z]{0,19}[0-9])[A-Za-z0-9]{20}", Options, Timeout.Infinite)]
    private static partial Regex GeneratedRun();

    [GeneratedRegex($@"\A{Inert}*", Options, Timeout.Infinite)]
    private static partial Regex InertStart();
}
