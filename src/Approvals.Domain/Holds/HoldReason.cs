namespace Approvals.Domain.Holds;

/// <summary>Names the freezes behind a hold. A routine freeze that ends later must not hide an incident from someone who exempts.</summary>
internal static class HoldReason
{
    private const int MaxNamed = 3;

    /// <param name="active">The freezes that cover the request now. The newest is named first.</param>
    /// <param name="last">The freeze with which the hold ends. It may not have begun.</param>
    public static string Of(IEnumerable<Freeze> active, Freeze last)
    {
        var reasons = active.OrderByDescending(freeze => freeze.From)
            .Select(freeze => freeze.Reason)
            .Where(reason => reason.Length > 0)
            .Distinct(StringComparer.Ordinal)
            .ToList();
        if (reasons.Count == 0)
            return last.Reason;

        var parts = reasons.Take(MaxNamed).ToList();
        if (reasons.Count > MaxNamed)
            parts.Add($"{reasons.Count - MaxNamed} more");
        if (last.Reason.Length > 0 && !reasons.Contains(last.Reason, StringComparer.Ordinal))
            parts.Add($"then {last.Reason}");
        return string.Join("; ", parts);
    }
}
