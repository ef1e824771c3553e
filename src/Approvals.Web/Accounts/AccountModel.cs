using Approvals.Application.Accounts;

namespace Approvals.Web.Accounts;

/// <param name="History">Newest first.</param>
public sealed record AccountModel(LocalAccount Account, IReadOnlyList<AccountChange> History, PersonModel Person, DateTimeOffset Now)
{
    public bool IsOwn { get; init; }

    /// <summary>False for an auditor, who can only read the account.</summary>
    public bool IsOperator { get; init; }

    /// <summary>The link that was just created, or null.</summary>
    public string? Link { get; init; }

    /// <summary>Why the link could not be emailed, or null.</summary>
    public string? EmailError { get; init; }
}
