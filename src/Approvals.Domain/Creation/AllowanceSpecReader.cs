using Approvals.Domain.Allowances;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Creation;

/// <summary>Reads what a policy offers, and what a vote grants.</summary>
public static class AllowanceSpecReader
{
    private const int MaxPointers = 8;

    internal static AllowanceOffer? Read(ValidationErrors errors, AllowanceSpec? spec)
    {
        if (spec is null)
            return null;
        var pointers = spec.SameAs ?? [];
        errors.Add("allowance.sameAs", $"Must list 1 to {MaxPointers} JSON Pointers, such as /tool, to the context values that must match.", when: pointers.Count is 0 or > MaxPointers);
        for (var i = 0; i < Math.Min(pointers.Count, MaxPointers); i++)
        {
            errors.Add($"allowance.sameAs[{i}]", "Must be a JSON Pointer (RFC 6901), such as /tool.", when: pointers[i] is null);
            HighlightSpecReader.CheckPointer(errors, $"allowance.sameAs[{i}]", pointers[i]);
        }

        var (uses, time) = Figures(errors, spec.Uses, spec.ForMs);
        return new AllowanceOffer([.. pointers.OfType<string>().Distinct(StringComparer.Ordinal)], uses, time);
    }

    /// <summary>Checks how often and how long, both of which must be said, because nobody should allow more than they meant.</summary>
    public static (int Uses, long ForMs) Figures(ValidationErrors errors, int? uses, long? time)
    {
        errors.Add("allowance.uses", $"Must be between 1 and {Allowance.MaxUses}.", when: uses is null or < 1 or > Allowance.MaxUses);
        errors.Add("allowance.forMs", $"Must be between 1 and {Allowance.MaxMs} (24 hours).", when: time is null or < 1 or > Allowance.MaxMs);
        return (uses ?? 0, time ?? 0);
    }
}
