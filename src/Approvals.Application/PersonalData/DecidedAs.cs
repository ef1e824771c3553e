namespace Approvals.Application.PersonalData;

/// <summary>How an approval ended, as far as retention tells approvals apart.</summary>
public enum DecidedAs
{
    Approved,

    /// <summary>By votes, by an operator, or because nobody could meet the policy any more.</summary>
    Rejected,

    /// <summary>Rejected because the deadline passed.</summary>
    TimedOut,
    Cancelled,

    /// <summary>Approved by an auto-approval rule or an allowance.</summary>
    Automatic,
}
