using Approvals.Api.PersonalData;
using Approvals.Web.Accounts;
using Approvals.Web.Rendering;

namespace Approvals.Web.PersonalData;

/// <param name="Name">The person, as typed.</param>
public sealed record PersonalDataModel(string Name)
{
    /// <summary>Why nothing was done; null when something was, and at first.</summary>
    public string? Error { get; init; }

    public Part<PeopleTableModel> Everyone { get; init; } = new(null, IsThere: false);

    /// <summary>What was just erased; null: nothing was.</summary>
    public PersonErasureView? Erasure { get; init; }

    /// <summary>Why it was erased.</summary>
    public string Reason { get; init; } = "";

    /// <summary>Who was just signed out; null: nobody was.</summary>
    public PersonSignOutView? SignOut { get; init; }

    /// <summary>Said when the person who was signed out was never seen here, because the name may be misspelt; null otherwise.</summary>
    public string? SignOutWarning { get; init; }
}
