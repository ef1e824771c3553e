using System.Text.RegularExpressions;
using Approvals.Domain.Conditions;

namespace Approvals.Domain.NamedPolicies.Checks;

/// <summary>Finds comparisons that lead to approval although they test only part of a command, statement, path or claim.</summary>
internal static partial class PartialMatchCheck
{
    private const string WholeValue = "Compare the whole value with eq or in";
    private const string UseRunsOnly = "List the allowed commands with runsOnly, which checks every command in the line.";

    public static IEnumerable<PolicyWarning> Of(NamedPolicy policy) => PolicyLeaf.Of(policy).Select(In).OfType<PolicyWarning>();

    private static PolicyWarning? In(PolicyLeaf leaf)
    {
        if (FactOperands.ComparesPrincipals(leaf.Condition))
            return null;
        if (leaf.Condition.Op == "runsOnly")
            return leaf.RelaxesIfTrue ? Launchers.Check(leaf) : DenyList(leaf);
        if (leaf.Condition.Op is not ("startsWith" or "contains" or "matches") || leaf.Texts.FirstOrDefault() is not { } text)
            return null;
        // In autoApprove, a negated match approves everything that it overlooks. Elsewhere, it only adds review.
        if (!leaf.RelaxesIfTrue && (leaf.Field != "autoApprove" || (leaf.Condition.Op != "startsWith" && leaf.Kind != ValueKind.Command)))
            return null;
        var shape = leaf.Condition.Op == "matches" ? new PatternShape(text) : null;
        if (leaf.Condition.Claim is not null)
            return InClaim(leaf, text, shape);
        if (leaf.Condition.Op == "contains" && ValueKinds.IsPlural(leaf.Pointer) && leaf.Kind != ValueKind.Command)
            return null;
        if (leaf.RelaxesIfTrue && shape is null && EndsInHost().IsMatch(text))
            return Warning(leaf, "a host name can continue with \".other.net\"", "End a URL prefix with /, or use an anchored pattern.");
        var startsLikePath = leaf.Condition.Op == "startsWith" ? PathStart().IsMatch(text) : shape is not null && text is ['^', '/', ..];
        return (leaf.Kind == ValueKind.Other && startsLikePath ? ValueKind.Path : leaf.Kind) switch
        {
            ValueKind.Command when !leaf.RelaxesIfTrue || !IsWhole(shape, ";&|<>$`(\n") =>
                Warning(leaf, "a command can continue with \"; rm -rf ~\"", UseRunsOnly),
            ValueKind.Sql when !IsWhole(shape, ";") => Warning(
                leaf,
                "a statement can continue with \"; DROP TABLE users\"",
                $"{WholeValue}, or use an anchored pattern that cannot match a semicolon."),
            ValueKind.Path when shape is not { IsAnchoredAtEnd: true } || shape.HasWildcardFor("./") => Warning(
                leaf, "a path can continue with \"/../\"", $"{WholeValue}, or use an anchored pattern that cannot match \"..\"."),
            _ => null,
        };
    }

    private static bool IsWhole(PatternShape? shape, string separators) => shape is { IsAnchoredAtStart: true, IsAnchoredAtEnd: true }
        && !separators.Any(separator => shape.HasWildcardFor(separator.ToString()));

    /// <summary>A prefix that ends in a separator or in a single letter, such as <c>refs/tags/v</c>, is meant to be continued.</summary>
    private static PolicyWarning? InClaim(PolicyLeaf leaf, string text, PatternShape? shape)
    {
        var endsInName = text is [.., var previous, var last] && char.IsLetterOrDigit(previous) && char.IsLetterOrDigit(last);
        // A claim can be a list, in which contains compares whole entries.
        var isWhole = leaf.Condition.Op == "contains" ? PlatformClaimTypes.Of(leaf.Pointer) is null : shape?.IsAnchoredAtEnd == true;
        var remedy = $"{WholeValue}, or end the prefix with a separator such as /.";
        return endsInName && !isWhole ? Warning(leaf, "a name can continue, as \"main\" does in \"main-test\"", remedy) : null;
    }

    private static PolicyWarning DenyList(PolicyLeaf leaf) => leaf.Warning(
        PolicyWarningCodes.UnsafePrefix,
        $"{leaf.Field} uses runsOnly on {leaf.Pointer} as a deny list. It is false as soon as the line also has any other command.",
        "List the commands that are safe instead. To reject or route all others, wrap the condition in not.");

    private static PolicyWarning Warning(PolicyLeaf leaf, string example, string remedy)
    {
        var subject = leaf.Condition.Claim is null ? leaf.Pointer : $"the claim {leaf.Pointer}";
        var problem = $"{leaf.Field} uses {leaf.Condition.Op} on {subject}. A partial match does not limit the rest: {example}.";
        return leaf.Warning(PolicyWarningCodes.UnsafePrefix, problem, remedy);
    }

    [GeneratedRegex(@"\A(https?://|@)[\w-]+(\.[\w-]+)+\z", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex EndsInHost();

    [GeneratedRegex(@"\A(~|\.\.?|[A-Za-z]:)?[/\\]", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex PathStart();
}
