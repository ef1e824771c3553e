using Approvals.Application.PersonalData;

namespace Approvals.Host.Configuration;

/// <summary>The section <c>Retention</c>: how long the texts of decided approvals are kept.</summary>
public sealed class RetentionOptions
{
    /// <summary>One rule for each ending that has a limit. By default none has.</summary>
    public IReadOnlyList<ApprovalRetentionRule> Approvals { get; init; } = [];

    public static RetentionOptions Read(SectionReader section)
    {
        if (section.Text(nameof(Approvals)) is not null)
            section.AddError(nameof(Approvals), "is a section and cannot have a value. Set Approved, Rejected, TimedOut or Cancelled inside it");
        var approvals = section.Section(nameof(Approvals));
        return new()
        {
            Approvals = [.. from ending in Enum.GetValues<DecidedAs>()
                let age = AgeOf(approvals, ending.ToString())
                where age > TimeSpan.Zero
                select new ApprovalRetentionRule(ending, age.Value)],
        };
    }

    /// <summary>Because an erasure cannot be undone, an age that can only be a mistake stops the start.</summary>
    private static TimeSpan? AgeOf(SectionReader section, string key)
    {
        var age = section.Duration(key, Duration.LongestRetention);
        if (age > TimeSpan.Zero && age < TimeSpan.FromDays(1))
            section.AddError(key, "must be at least 1d, or 0 to keep data indefinitely. A number without a unit is read as milliseconds, and m means minutes");
        return age;
    }
}
