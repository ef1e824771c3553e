using Approvals.Application.PersonalData;
using Approvals.Common.Text;

namespace Approvals.Host.Configuration;

/// <summary>Reads the section <c>Retention</c>.</summary>
internal static class RetentionSection
{
    public static RetentionOptions Read(SectionReader section)
    {
        if (section.Text(nameof(RetentionOptions.Approvals)) is not null)
        {
            section.AddError(
                nameof(RetentionOptions.Approvals),
                "is a section and cannot have a value. Set Approved, Automatic, Rejected, TimedOut or Cancelled inside it");
        }

        var approvals = section.Section(nameof(RetentionOptions.Approvals));
        var minimum = AgeOf(section, nameof(RetentionOptions.Minimum), TimeSpan.Zero) ?? TimeSpan.Zero;
        var ages = Enum.GetValues<DecidedAs>().ToDictionary(ending => ending, ending => AgeOf(approvals, ending.ToString(), minimum));
        // A period of 0 also counts, because it keeps automatic approvals indefinitely.
        var hasAutomaticPeriod = ages[DecidedAs.Automatic] is not null;
        var rules = new List<ApprovalRetentionRule>();
        foreach (var (ending, age) in ages)
        {
            if (age > TimeSpan.Zero)
                rules.Add(new(ending, age.Value) { ExcludesAutomatic = ending == DecidedAs.Approved && hasAutomaticPeriod });
        }

        return new() { Minimum = minimum, Approvals = rules };
    }

    /// <summary>Because an erasure cannot be undone, an age that can only be a mistake stops the start.</summary>
    private static TimeSpan? AgeOf(SectionReader section, string key, TimeSpan minimum)
    {
        var age = section.Duration(key, Duration.LongestRetention);
        if (age > TimeSpan.Zero && age < TimeSpan.FromDays(1))
            section.AddError(key, "must be at least 1d, or 0 to keep data indefinitely. A number without a unit is read as milliseconds, and m means minutes");
        else if (age > TimeSpan.Zero && age < minimum)
            section.AddError(key, "must not be shorter than the legal hold in Retention:Minimum");
        return age;
    }
}
