using System.ComponentModel.DataAnnotations;
using System.Globalization;
using Approvals.Domain;
using Approvals.Domain.Creation;
using Approvals.Domain.Json;
using Approvals.Domain.Principals;
using Approvals.Domain.Reporting;
using Approvals.Domain.Requests;
using Approvals.Http.Binding;

namespace Approvals.Api.Reporting;

public sealed record ResultBody(string? Outcome, long? ExitCode, string? Message, string? Link) : ICommandBody
{
    private static readonly string ExitCodeRange = string.Create(
        CultureInfo.InvariantCulture, $"Must be between {ReportedResult.MinExitCode} and {ReportedResult.MaxExitCode}.");

    [Required]
    public string? Outcome { get; init; } = EnumNames.Normalize(Outcome, "succeeded", "failed");

    /// <summary>The revision of a decided request never changes.</summary>
    int? ICommandBody.Revision => null;

    public void Check(ValidationErrors errors)
    {
        errors.Add("outcome", "Must be one of: succeeded, failed.", when: Outcome is not ("succeeded" or "failed"));
        errors.Add("exitCode", ExitCodeRange, when: ExitCode is < ReportedResult.MinExitCode or > ReportedResult.MaxExitCode);
        TextRules.Lines(errors, "message", Message, ReportedResult.MaxMessage);
        WebAddress.Check(errors, "link", Link, CreateRequestValidator.MaxLink);
    }

    public ApprovalCommand.ReportResult CommandOf(Caller caller) =>
        new ApprovalCommand.ReportResult(caller, Outcome == "succeeded" ? ResultOutcome.Succeeded : ResultOutcome.Failed)
        {
            ExitCode = ExitCode,
            Message = Message,
            Link = Link,
        };
}
