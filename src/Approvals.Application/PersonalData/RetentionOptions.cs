namespace Approvals.Application.PersonalData;

/// <summary>The section <c>Retention</c>: how long the texts of decided approvals are kept.</summary>
public sealed class RetentionOptions
{
    /// <summary>One rule for each ending that has a limit. By default none has.</summary>
    public IReadOnlyList<ApprovalRetentionRule> Approvals { get; init; } = [];

    /// <summary>See <see cref="Commands.LegalHold"/>. Zero if there is no hold.</summary>
    public TimeSpan Minimum { get; init; }
}
