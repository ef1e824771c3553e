using Approvals.Domain.Holds;
using Approvals.Domain.NamedPolicies;

namespace Approvals.Facts.Summary;

/// <summary>Warns that a freeze outlasts a policy's validity. A ready request is rejected after <c>validForMs</c>.</summary>
public static class FreezeWarnings
{
    private const string Advice = "To let it wait, raise “Approval is valid for” (validForMs) in the policy.";

    public static IReadOnlyList<string> Of(FreezeSchedule schedule, PolicySet policies) =>
        OfLength(schedule, "The freeze lasts up to", schedule.LongestOccurrence, policies);

    /// <param name="all">The freezes that can follow this one without a gap, and so extend the wait.</param>
    public static IReadOnlyList<string> Of(Freeze freeze, FreezeSet all, PolicySet policies)
    {
        if (all.EndOfScope(freeze) is not { } end)
            return OfUnknownLength(freeze, policies);

        var subject = end == freeze.Until ? "The freeze lasts" : "With the freezes that follow it, the freeze lasts";
        return OfLength(freeze, subject, end - freeze.From, policies);
    }

    private static string[] OfLength(FreezeTerms terms, string subject, TimeSpan length, PolicySet policies)
    {
        var outlasted = Outlasted(terms, length, policies);
        if (outlasted.Length == 0)
            return [];

        var inMinutes = TimeSpan.FromMinutes(Math.Max(1, Math.Round(length.TotalMinutes)));
        return
        [
            $"{subject} {ValueText.Parts(inMinutes)}, which outlasts the validity of {outlasted}. "
            + $"A request that gets its approvals early in the freeze is rejected before the freeze ends. {Advice}",
        ];
    }

    private static string[] OfUnknownLength(Freeze freeze, PolicySet policies)
    {
        var outlasted = Outlasted(freeze, TimeSpan.MaxValue, policies);
        if (outlasted.Length == 0)
            return [];

        return
        [
            $"Requests stay frozen until a lift, which can outlast the validity of {outlasted}. "
            + $"A request that has its approvals is rejected after that time. {Advice}",
        ];
    }

    /// <summary>Names each covered policy whose validity is not longer than <paramref name="length"/>.</summary>
    private static string Outlasted(FreezeTerms terms, TimeSpan length, PolicySet policies)
    {
        var names = policies.InForce
            .Where(policy => terms.CanCover(policy.Name, policy.Document.Environment))
            .Where(policy => policy.Document.ValidForMs <= length.TotalMilliseconds)
            .Select(policy => $"{policy.Name} ({ValueText.Parts(TimeSpan.FromMilliseconds(policy.Document.ValidForMs!.Value))})");
        return string.Join(", ", names);
    }
}
