using Approvals.Api.Accounts;
using Approvals.Application.Protection;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Http.Binding;

namespace Approvals.Api.Membership;

/// <summary>The changes to a person. A member that is absent or null keeps its value.</summary>
public sealed record PersonPatch : IRequestBody
{
    public const int MaxLogins = 20;

    /// <summary>All of the person's names on other platforms, such as GitHub. An empty list removes them.</summary>
    public IReadOnlyList<string?>? Logins { get; init; }

    public void Check(ValidationErrors errors)
    {
        errors.Add("logins", $"A person can have at most {MaxLogins} logins.", when: Logins?.Count > MaxLogins);
        foreach (var (index, login) in (Logins ?? []).Take(MaxLogins).Index())
        {
            if (Parse(login) is null)
                errors.Add($"logins[{index}]", Principal.DescribeError("user:" + login, "Enter one login, such as annlee-acme."));
        }
    }

    /// <summary>Call this only after <see cref="Check"/> has found no errors.</summary>
    /// <returns>Null if the logins stay as they are.</returns>
    public ProtectedCall.SetLogins? ToLoginChange(Principal person) =>
        Logins is null ? null : new(person, [.. Logins.Select(login => Parse(login)!).Distinct()]);

    /// <summary>Platforms show a login as <c>@name</c>, but report it without the sign. A comma would join two logins.</summary>
    private static Principal? Parse(string? login) =>
        login is null || login.Contains(',', StringComparison.Ordinal) ? null : UserNames.Parse(login.TrimStart('@'));
}
