using Approvals.Application.Accounts;

namespace Approvals.Web.Accounts;

public sealed record InviteModel(AccountForm Form)
{
    public string? Error { get; init; }

    /// <summary>The account that already has the typed name, or null.</summary>
    public LocalAccount? Existing { get; init; }

    /// <summary>The unused account with a wrong address that this invitation replaces, or null.</summary>
    public LocalAccount? Replaced { get; init; }
}
