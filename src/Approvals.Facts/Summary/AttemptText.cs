using System.Globalization;
using Approvals.Domain;

namespace Approvals.Facts.Summary;

/// <summary>Names the latest attempt of an action. The first attempt has no name, because most actions need no other.</summary>
internal static class AttemptText
{
    private static readonly string[] Ordinals = ["second", "third", "fourth", "fifth", "sixth", "seventh", "eighth", "ninth", "tenth"];

    /// <summary>Such as "the fourth attempt", or "attempt 12". Null before the second attempt.</summary>
    public static string? Name(Approval.Decided approval)
    {
        var number = approval.AttemptCount;
        if (number < 2)
            return null;
        if (Ordinals.ElementAtOrDefault(number - 2) is { } ordinal)
            return $"the {ordinal} attempt";
        return string.Create(CultureInfo.InvariantCulture, $"attempt {number}");
    }

    /// <summary>Follows "succeeded" or "failed", and begins with a space. Empty unless a later attempt has reported the result.</summary>
    public static string AfterOutcome(Approval.Decided approval) =>
        approval.CurrentResult is not null && Name(approval) is { } name ? $" on {name}" : "";

    /// <summary>Such as "Started the second attempt", without a period. Null unless a later attempt has no result yet.</summary>
    public static string? Retry(Approval.Decided approval) =>
        approval.CurrentResult is null && Name(approval) is { } name ? $"Started {name}" : null;
}
