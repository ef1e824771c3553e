using System.Globalization;
using Approvals.Domain.Reporting;

namespace Approvals.Channels.Formatting;

/// <summary>The words for a result, shared by pages and messages.</summary>
public static class ResultText
{
    /// <summary>Completes a sentence whose subject is the requester, as in "reported that the action failed with exit code 1".</summary>
    /// <param name="onAttempt">See <see cref="Facts.Summary.RequestSummary.OnAttempt"/>.</param>
    public static string Of(ResultOutcome outcome, long? exitCode, string onAttempt = "")
    {
        var code = exitCode is null ? "" : string.Create(CultureInfo.InvariantCulture, $" with exit code {exitCode}");
        return $"reported that the action {(outcome == ResultOutcome.Succeeded ? "succeeded" : "failed")}{onAttempt}{code}";
    }
}
