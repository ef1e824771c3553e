using Approvals.Domain.Principals;

namespace Approvals.Web.Accounts;

/// <summary>The form that edits a local, SSO or SCIM user.</summary>
public sealed record PersonModel(Principal Name, AccountForm Form, FormOrigin Origin)
{
    public bool HasAccount { get; init; }

    /// <summary>The login that a link has added to the form, and that is not saved yet.</summary>
    public string? AddedLogin { get; init; }

    public string? Confirmation { get; init; }

    public string? Error { get; init; }
}
