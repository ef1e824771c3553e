using Approvals.Domain.Silence;

namespace Approvals.Facts.Summary;

/// <summary>The words that complete "at the deadline, the request is …" for a request that approves on timeout.</summary>
internal static class ForecastText
{
    /// <param name="forecast">Null if it could not be read. The text then promises neither outcome.</param>
    public static string Of(SilenceOutcome? forecast) => forecast switch
    {
        null => "approved only if its approvers could have objected",
        { Obstacle: SilenceObstacle.Restore } => $"rejected, because {forecast.Explanation}",
        // Someone who objects must not rely on the rejection, because an approver can return after a message was sent.
        { Passes: false } => $"rejected, because {forecast.Explanation}. If that changes, it can still be approved without a vote",
        { OpensNextStage: true } => "moved to the next stage",
        _ => "approved",
    };

    public static string Warning(SilenceOutcome? forecast) => forecast switch
    {
        null => "May be approved at the deadline",
        { Passes: false } => $"At the deadline, it will be {Of(forecast)}",
        _ => $"Will be {Of(forecast)} at the deadline",
    };

    /// <summary>For a heading, which has no room for the reason of a rejection.</summary>
    public static string WithoutReason(SilenceOutcome? forecast) => forecast switch
    {
        null => "possibly approved",
        { Passes: false } => "rejected",
        _ => Of(forecast),
    };
}
