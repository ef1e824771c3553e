using System.Globalization;
using Approvals.Channels.Formatting;
using Approvals.Common.Text;
using Approvals.Domain;
using Approvals.Domain.Notifications;
using Approvals.Domain.Principals;
using Approvals.Domain.Reporting;

namespace Approvals.Channels.Templates.Model;

/// <summary>The variables about a result, as docs/reference/message-templates.md describes them.</summary>
public sealed record ResultModel
{
    public required string Title { get; init; }

    public required bool Succeeded { get; init; }

    public required string Report { get; init; }

    public required string? ExitCode { get; init; }

    public required string? Message { get; init; }

    public required DisplayTime At { get; init; }

    /// <returns>Null if no result was reported. While a later attempt runs, only the message about the failure has a result.</returns>
    internal static ResultModel? Of(OutgoingMessage message, ShownNames names)
    {
        if (message.Approval is not Approval.Decided { Result: { } result } approval)
            return null;
        if (approval.CurrentResult is null && message.Template != MessageTemplates.Failed)
            return null;
        return new ResultModel
        {
            Title = result.Outcome.ToString(),
            Succeeded = result.Outcome == ResultOutcome.Succeeded,
            Report = SentenceOf(message, result, names),
            ExitCode = result.ExitCode?.ToString(CultureInfo.InvariantCulture),
            Message = string.IsNullOrWhiteSpace(result.Message) ? null : Credentials.Mask(result.Message).Trim(),
            At = DisplayTime.Of(result.At, message.TimeZone),
        };
    }

    /// <summary>A delayed failure names the later attempt. It is still sent, because an equal failure notifies nobody.</summary>
    internal static string SentenceOf(OutgoingMessage message, ReportedResult result, ShownNames names)
    {
        var summary = message.Summarize();
        var requester = names.Text(message.Approval.Request.Requester);
        var report = $"{requester} {ResultText.Of(result.Outcome, result.ExitCode, summary.OnAttempt)}";
        return summary.Retry is { } retry ? $"{report}. {retry} since then" : report;
    }
}
