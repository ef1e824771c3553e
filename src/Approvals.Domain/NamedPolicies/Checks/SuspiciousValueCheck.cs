using System.Text.Json;
using System.Text.RegularExpressions;
using Approvals.Common.Terraform;
using Approvals.Common.Text;
using Approvals.Domain.Conditions;

namespace Approvals.Domain.NamedPolicies.Checks;

/// <summary>Finds paths and values that are written in another tool's syntax, so that the condition never holds as intended.</summary>
internal static partial class SuspiciousValueCheck
{
    private const RegexOptions Explicit = RegexOptions.ExplicitCapture;

    /// <summary>Longer values are content, such as a document, and would make the searches below slow.</summary>
    private const int MaxLength = SafePattern.MaxLength;

    /// <summary>Limits the warnings about one <c>in</c> list.</summary>
    private const int MaxPerComparison = 10;

    public static IEnumerable<PolicyWarning> Of(NamedPolicy policy)
    {
        var form = policy.FormFields().Select(field => field.Name).ToHashSet(StringComparer.Ordinal);
        foreach (var leaf in PolicyLeaf.Of(policy))
        {
            if (InPointer(leaf, form) is { } pointer)
                yield return Warning(leaf, $"the path “{ConditionText.Shortened(leaf.Pointer)}”", pointer);
            if (!leaf.Condition.IsOrdering() && PolicyLeaf.OperandsOf(leaf.Condition).Exists(IsRelativeTime))
                yield return Warning(leaf, "the relative time", new Doubt("is compared as a plain object", "Use lt, le, gt or ge."));
            var values = leaf.Texts.Where(text => text.Length <= MaxLength)
                .Select(text => (Text: text, Doubt: InValue(leaf, text) ?? AsListEntry(leaf, text, form)))
                .Where(value => value.Doubt is not null);
            foreach (var (text, doubt) in values.Take(MaxPerComparison))
                yield return Warning(leaf, $"the value “{ConditionText.Shortened(HiddenCharacters.Mark(text))}”", doubt!);
        }
    }

    private static PolicyWarning Warning(PolicyLeaf leaf, string subject, Doubt doubt) =>
        leaf.Warning(PolicyWarningCodes.SuspiciousValue, $"In {leaf.Field}, {subject} {doubt.Problem}.", doubt.Remedy);

    private static bool IsRelativeTime(JsonElement operand) =>
        RelativeTime.Of(new Condition { Op = "lt", Value = new(operand.GetRawText()) }) is not null;

    private static Doubt? InPointer(PolicyLeaf leaf, HashSet<string> form)
    {
        var names = JsonPointer.Names(leaf.Pointer).Where(name => name.Length <= MaxLength && !form.Contains(name)).ToList();
        if (names.Exists(name => name is "*" or [.., '[', '*', ']'] or [.., '[', ']']))
            return new Doubt("has a wildcard, which a path does not support", "To test the entries of a list, use some or every.");
        if (names is ["plan", var section, ..] && PlanFormat.DroppedSections.Contains(section) && section != "configuration")
            return new Doubt("is always unknown with --terraform-plan, which does not send it", "Test /plan/resource_changes instead.");
        return names.Exists(name => DottedName().IsMatch(name) && !FileOrHost().IsMatch(name))
            ? new Doubt("reads one member with a dot or brackets in its name", "Separate the names with slashes, as in /order/items/0.")
            : null;
    }

    private static Doubt? InValue(PolicyLeaf leaf, string text)
    {
        if (text.Any(character => char.IsControl(character) && character is not ('\t' or '\n' or '\r')))
            return new Doubt("contains a control character", @"In JSON and in double-quoted YAML, write a backslash twice, as in \\b.");
        if (HasDelimiters(leaf, text))
            return new Doubt("is compared with its slashes and flags", "Use matches without the slashes. To ignore case, start with (?i).");
        if (leaf.Condition.Op == "matches")
            return PatternDoubts.In(leaf, text);
        if (text == "destroy" && leaf.Pointer.EndsWith("/change/actions", StringComparison.Ordinal))
            return new Doubt("is not one of Terraform's actions", "Use delete.");
        if (leaf.Condition.Op is "in" or "runsOnly" && CommaList().IsMatch(text))
            return new Doubt("is one entry that contains a comma", "Write each value as its own entry of the list.");
        if (LooksLikePattern().IsMatch(text))
        {
            var fix = leaf.Condition.Op == "runsOnly" ? "Write only the first words of the command." : "Use matches.";
            return new Doubt($"looks like a regular expression, but {leaf.Condition.Op} compares plain text", fix);
        }

        if (!LooksLikeGlob(leaf, text))
            return null;
        var remedy = leaf.Kind == ValueKind.Command ? "Use runsOnly without the *."
            : text.IndexOf('*', StringComparison.Ordinal) == text.Length - 1 ? "Use startsWith without the *."
            : "Use matches, with .* for any text, and anchor the pattern with ^ and $.";
        return new Doubt($"looks like a glob, but {leaf.Condition.Op} compares the * as a character", remedy);
    }

    /// <summary>Finds a search in a list of arguments or files that leads toward approval if it overlooks an entry.</summary>
    private static Doubt? AsListEntry(PolicyLeaf leaf, string text, HashSet<string> form)
    {
        if (leaf is not { RelaxesIfTrue: false, Condition: { Op: "contains", Path: ['/', .. var name] } } || form.Contains(name))
            return null;
        // approvals run sends its command as a list of arguments.
        var isList = name == "command" || (ValueKinds.IsPlural(name) && leaf.Kind != ValueKind.Other);
        if (!isList || (leaf.Kind == ValueKind.Path && FileName().IsMatch(text)))
            return null;
        return new Doubt(
            $"must equal a whole entry if {leaf.Pointer} is a list, so the condition overlooks an entry that has more text",
            "For a list, use some, and test each entry with contains or eq. For a string, use matches.");
    }

    /// <summary>A directory such as <c>/etc/</c> is also between slashes.</summary>
    private static bool HasDelimiters(PolicyLeaf leaf, string text) => Delimited().IsMatch(text)
        || (leaf is { Condition.Op: "matches", Kind: ValueKind.Other or ValueKind.Sql } && text is ['/', _, .., '/']
            && !Location().IsMatch(leaf.Pointer));

    /// <summary>Access policies contain values such as <c>*</c> and <c>s3:*</c>, and commands and SQL contain <c>*</c> as a word.</summary>
    private static bool LooksLikeGlob(PolicyLeaf leaf, string text) => (leaf.Condition.Op, leaf.Kind) switch
    {
        ("contains", ValueKind.Command or ValueKind.Sql) => false,
        (_, ValueKind.Command) => text.EndsWith('*'),
        _ when text.StartsWith("arn:", StringComparison.Ordinal) && leaf.Condition.Op != "startsWith" => false,
        ("startsWith", not ValueKind.Sql) => text.Contains('*', StringComparison.Ordinal),
        _ => Glob().IsMatch(text),
    };

    [GeneratedRegex(@"\A(\$\.)?[A-Za-z_]\w*(\.[A-Za-z_]\w*|\.[0-9]+|\[[0-9]+\])+\z", Explicit, Timeout.Infinite)]
    private static partial Regex DottedName();

    [GeneratedRegex(@"\.(io|com|org|net|dev|json|ya?ml|toml|xml|tf|md|txt|sql|sh|js|ts|py|crt|pem|conf)\z", Explicit, Timeout.Infinite)]
    private static partial Regex FileOrHost();

    [GeneratedRegex(@"\A/(.+/(?!(sms|six|gui)\z)[gimsux]{1,3}|\^.*/|.*\$/|[^/]*[ |\\][^/]*/)\z", Explicit, Timeout.Infinite)]
    private static partial Regex Delimited();

    [GeneratedRegex(@"\A[a-z][a-z0-9_-]*(, ?[a-z][a-z0-9_-]*)+\z", Explicit, Timeout.Infinite)]
    private static partial Regex CommaList();

    [GeneratedRegex(@"\w\.\w+\z", Explicit, Timeout.Infinite)]
    private static partial Regex FileName();

    [GeneratedRegex("(?i)ur[il]|ref|link|endpoint|route", Explicit, Timeout.Infinite)]
    private static partial Regex Location();

    [GeneratedRegex(
        @"\A\^[^0-9]|\A\(\?i\)|[\w)]\$\z|[\w/-]\.[*+]|\A\.\*.|\\[sdw][*+]|\[\[:\w+:\]|\([\w-]+(\|[\w-]+)+\)", Explicit, Timeout.Infinite)]
    private static partial Regex LooksLikePattern();

    [GeneratedRegex(@"\A[^\s:]*([\w/.-]\*|\*[\w/.-])[^\s:]*\z", Explicit, Timeout.Infinite)]
    private static partial Regex Glob();
}
