namespace Approvals.Domain.Holds;

/// <summary>Delays the decision to approve a request, or the start of an approved action.</summary>
/// <param name="Reason">The reasons for the freezes; null for a start time.</param>
/// <param name="Until">Null if the hold lasts until the freeze is lifted.</param>
/// <param name="Ready">True if the request needs no more votes.</param>
public sealed record Hold(HoldKind Kind, string? Reason, DateTimeOffset? Until, bool Ready)
{
    /// <summary>The text for refusals and rejection reasons, which have no reader's time zone.</summary>
    internal string Describe()
    {
        var end = Until is null ? "it is lifted" : $"{Until:yyyy-MM-ddTHH:mm:ssZ}";
        return Kind == HoldKind.StartTime ? $"The start time is {end}." : $"A freeze applies until {end}. Reason: {Reason}";
    }
}
