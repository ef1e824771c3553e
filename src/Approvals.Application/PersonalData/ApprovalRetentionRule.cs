namespace Approvals.Application.PersonalData;

/// <summary>How long the content of decided requests is kept. Requests that no rule covers keep their content indefinitely.</summary>
public sealed record ApprovalRetentionRule(DecidedAs Ending, TimeSpan Age)
{
    /// <summary>True for the rule of <see cref="DecidedAs.Approved"/> if automatic approvals have their own setting.</summary>
    public bool ExcludesAutomatic { get; init; }
}
