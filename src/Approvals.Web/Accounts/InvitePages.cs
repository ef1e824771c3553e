using Approvals.Api.Accounts;
using Approvals.Application.Accounts;
using Approvals.Application.People;
using Approvals.Application.Protection;
using Approvals.Domain.Principals;
using Approvals.Http.Binding;
using Approvals.Http.Errors;
using Approvals.Web.Guards;
using Approvals.Web.Rendering;

namespace Approvals.Web.Accounts;

/// <summary>The form that creates a local account. It never overwrites an existing account, whose values it does not show.</summary>
internal static class InvitePages
{
    private const int Conflict = StatusCodes.Status409Conflict;

    /// <summary>An account's name is permanent, so a new account replaces the one with the wrong address.</summary>
    public static string CorrectionPathOf(Principal name) => "/people/invite" + QueryString.Create("replaces", name.Text);

    /// <param name="people">The group for <c>/people</c>, which admits only operators.</param>
    public static void MapInvitePages(this RouteGroupBuilder people)
    {
        people.MapGet("/invite", Show);
        people.MapForms().MapPost("/invite", Invite).WithListFields(field => field == "roles");
    }

    private static async Task<IResult> Show(HttpContext context, string? login, string? replaces, PersonReader reader)
    {
        if (await AccountPages.FindAsync(context, UserNames.Parse(replaces)) is not { Status: AccountStatus.Invited } replaced)
            return Page.Of<InvitePage>(new InviteModel(AccountForm.Empty with { Logins = login }));
        var logins = LoginsField.Text(await reader.LoginsAsync(replaced.Name, context.RequestAborted));
        return Page.Of<InvitePage>(new InviteModel(AccountForm.Of(replaced) with { Logins = logins }) { Replaced = replaced });
    }

    private static async Task<IResult> Invite(HttpContext context, LocalAccountService accounts, PersonReader reader, IProtectedCalls calls)
    {
        var aborted = context.RequestAborted;
        var fields = await BodyReader.ReadFormAsync(context);
        var replaced = await AccountPages.FindAsync(context, UserNames.Parse(fields["replaces"]));
        var form = await ValidateAsync(context, AccountForm.Read(fields));
        var model = new InviteModel(form) { Replaced = replaced?.Status == AccountStatus.Invited ? replaced : null };
        if (form.Errors.Count > 0)
            return Refuse(form, StatusCodes.Status422UnprocessableEntity);
        var spec = form.ToBody().ToSpec();
        if (await AccountPages.FindAsync(context, spec.Name) is { } existing)
            return Page.Of<InvitePage>(model with { Existing = existing }, Conflict);
        if (replaced?.Status is AccountStatus.Active or AccountStatus.Locked)
        {
            var error = $"Nothing was changed, because {replaced.Name.Name} has accepted the invitation. Submit again to keep both.";
            return Page.Of<InvitePage>(model with { Error = error }, Conflict);
        }

        spec = spec with { Manager = UserNames.Parse(form.Manager), Logins = LoginsField.Apply([], shown: "", form.Logins) };
        // Under two-person administration, removing a login needs an approval of its own.
        var freed = model.Replaced is null || calls.IsEnabled ? [] : await reader.LoginsAsync(model.Replaced.Name, aborted);
        if (await FindConflictAsync(spec.Logins?.Except(freed).ToList()) is { } conflict)
            return Refuse(conflict, Conflict);
        if (model.Replaced is not null)
            await RetireAsync(context, model.Replaced.Name, freesLogins: freed.Count > 0);
        if (await AccountPages.IssueAsync(context, spec, fields) is { } issued)
            return issued;
        return Refuse(await FindConflictAsync(spec.Logins) ?? form.WithError("name", Problems.NameTaken.Detail), Conflict);

        Task<AccountForm?> FindConflictAsync(IReadOnlyList<Principal>? logins) =>
            form.FindConflictAsync(accounts, spec.Name, spec.Manager, logins, aborted);

        IResult Refuse(AccountForm invalid, int status) =>
            Page.Of<InvitePage>(model with { Form = invalid, Error = "No link was created. Fix the errors below." }, status);
    }

    private static async Task<AccountForm> ValidateAsync(HttpContext context, AccountForm typed)
    {
        var form = typed.Validate();
        if (form.Errors.Count > 0)
            return form;
        var services = context.RequestServices;
        var name = form.ToBody().ToSpec().Name;
        var error = await UserNames.FindErrorAsync(name, services.GetRequiredService<ILocalAccountStore>(), context.RequestAborted);
        if (services.GetRequiredService<EmailInvitations>().IsRequired)
            error ??= services.GetRequiredService<IAccountMailer>().FindObstacle(name);
        return error is null ? form : form.WithError("name", error);
    }

    private static async Task RetireAsync(HttpContext context, Principal name, bool freesLogins)
    {
        var caller = context.Person();
        var aborted = context.RequestAborted;
        var services = context.RequestServices;
        // Ask before the first change, because the whole form is sent again afterward.
        RecentSignIn.Require(caller);
        if (freesLogins)
            await services.GetRequiredService<LoginService>().SetAsync(new ProtectedCall.SetLogins(name, []), caller, aborted);
        await services.GetRequiredService<LocalAccountService>().DeactivateAsync(name, caller, aborted);
    }
}
