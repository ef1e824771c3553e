using System.ComponentModel.DataAnnotations;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Holds;

/// <summary>A <see cref="WeeklySpan"/> as text, before validation.</summary>
public sealed record WeeklySpanSpec([property: Required] string? From, [property: Required] string? Until)
{
    private const string Expected = "Must be a day and a time from 00:00 to 23:59, such as 'fri 16:00'.";

    /// <returns>Null if a time is missing or invalid.</returns>
    internal WeeklySpan? Read(ValidationErrors errors, string field)
    {
        var from = WeeklyTime.Parse(From);
        var until = WeeklyTime.Parse(Until);
        errors.Add($"{field}.from", Expected, when: from is null);
        errors.Add($"{field}.until", Expected, when: until is null);
        if (from is null || until is null)
            return null;

        errors.Add($"{field}.until", "Must differ from the start.", when: from == until);
        return new WeeklySpan(from.Value, until.Value);
    }
}
