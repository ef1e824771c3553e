using Approvals.Application.Accounts;
using Approvals.Application.People;
using Approvals.Domain.Principals;
using Approvals.Http.Authentication;
using Approvals.Web.Guards;
using Approvals.Web.Rendering;

namespace Approvals.Web.Accounts;

/// <summary>Reads a person's form with its stored values, and renders the page that contains it.</summary>
internal sealed class PersonReader(AuthOptions auth, PersonDirectory people, ILocalAccountStore accounts, TimeProvider time)
{
    /// <returns>No logins for an unknown name.</returns>
    public async Task<IReadOnlyList<Principal>> LoginsAsync(Principal name, CancellationToken cancellationToken) =>
        (await people.ReadAsync(new PersonQuery(name), cancellationToken)).Person?.Logins ?? [];

    /// <summary>Renders the page of the person's local account, or else the page of an SSO or SCIM user.</summary>
    /// <returns>Null if no person has the name.</returns>
    public async Task<IResult?> PageAsync(
        HttpContext context, Principal name, Func<PersonModel, PersonModel> complete, int status = StatusCodes.Status200OK)
    {
        if (await AccountPageAsync(context, name, model => model with { Person = complete(model.Person) }, status) is { } page)
            return page;
        var access = await people.ReadAsync(new PersonQuery(name), context.RequestAborted);
        if (access is { Person: null, Permissions: null })
            return null;
        return Page.Of<PersonPage>(complete(ModelOf(name, account: null, access.Person?.Logins ?? [])), status);
    }

    /// <returns>Null if the name has no local account.</returns>
    public async Task<IResult?> AccountPageAsync(
        HttpContext context, Principal name, Func<AccountModel, AccountModel> complete, int status = StatusCodes.Status200OK)
    {
        if (!auth.LocalAccounts || await accounts.FindAsync(name, context.RequestAborted) is not { } account)
            return null;
        var history = await accounts.HistoryAsync(name, context.RequestAborted);
        var person = ModelOf(name, account, await LoginsAsync(name, context.RequestAborted));
        var model = new AccountModel(account, history, person, time.GetUtcNow())
        {
            IsOwn = context.Person().Is(name),
            IsOperator = context.Person().Is(Roles.Operator),
        };
        return Page.Of<AccountPage>(complete(model), status);
    }

    private static PersonModel ModelOf(Principal name, LocalAccount? account, IReadOnlyList<Principal> logins)
    {
        var text = LoginsField.Text(logins);
        var form = account is null ? new AccountForm(name.Name, [], "") : AccountForm.Of(account);
        var origin = new FormOrigin(account?.Version ?? 0, text, ReturnPath: null);
        return new PersonModel(name, form with { Logins = text }, origin) { HasAccount = account is not null };
    }
}
