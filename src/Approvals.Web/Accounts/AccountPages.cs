using System.Globalization;
using Approvals.Api.Accounts;
using Approvals.Application.Accounts;
using Approvals.Application.Cluster;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Http.Addresses;
using Approvals.Http.Authentication;
using Approvals.Http.Binding;
using Approvals.Http.Errors;
using Approvals.Web.Errors;
using Approvals.Web.Guards;
using Approvals.Web.Rendering;

namespace Approvals.Web.Accounts;

/// <summary>The pages on which operators invite, edit, reset and deactivate local accounts.</summary>
internal static class AccountPages
{
    private const string Stale = "Nothing was changed. Sign in again to continue.";

    public static void MapAccountPages(this RouteGroupBuilder pages)
    {
        var people = pages.MapGroup("/people").AddEndpointFilter(GuardAsync);
        people.MapGet("/invite", (HttpContext context) => Page.Of<InvitePage>(new InviteModel(AccountForm.Empty, CallerFilters.HasRecentSignIn(context))));
        people.MapGet("/account", Show);
        var forms = people.MapForms();
        forms.MapPost("/invite", Invite).WithListFields(field => field == "roles");
        forms.MapPost("/edit", Edit).WithListFields(field => field == "roles");
        forms.MapPost("/reset", (HttpContext context, Invitations invitations) => ChangeAsync(context, (account, _) => IssueAsync(context, invitations, new(account.Name, null, null))));
        forms.MapPost("/deactivate", Deactivate);
    }

    private static async ValueTask<object?> GuardAsync(EndpointFilterInvocationContext invocation, EndpointFilterDelegate next)
    {
        var context = invocation.HttpContext;
        if (!context.Person().Is(Roles.Operator))
            return Page.Of<ErrorPage>(ErrorModel.NotAllowed("operator"), StatusCodes.Status403Forbidden);
        try
        {
            return context.RequestServices.GetRequiredService<AuthOptions>().LocalAccounts ? await next(invocation) : ErrorOf(Problems.LocalAccountsOff);
        }
        catch (OlderVersionException upgrading)
        {
            return ErrorOf(Problems.Of(upgrading));
        }
    }

    private static Task<IResult> Show(HttpContext context, string? name, string? done) => PageOfAsync(context, UserNames.Parse(name), model => model with
    {
        Confirmation = done switch { "saved" => "Saved. The change applies to open sessions too.", "deactivated" => "The account has been deactivated.", _ => null },
    });

    private static async Task<IResult> Invite(HttpContext context, Invitations invitations, ILocalAccountStore accounts)
    {
        var form = Validate(AccountForm.Read(await BodyReader.ReadFormAsync(context)));
        if (!CallerFilters.HasRecentSignIn(context))
            return Page.Of<InvitePage>(new InviteModel(form, MayChange: false) { Error = Stale }, StatusCodes.Status403Forbidden);
        if (form.Errors.Count > 0)
            return Refuse(form, StatusCodes.Status422UnprocessableEntity);
        var spec = form.ToBody().ToSpec();
        // A reset has consequences that this form does not explain.
        if (await accounts.FindAsync(spec.Name, context.RequestAborted) is { Status: AccountStatus.Active or AccountStatus.Locked })
            return Refuse(form.WithError("name", "This person already has an account. To reset it, select the person on the People page."), StatusCodes.Status409Conflict);
        return await IssueAsync(context, invitations, spec) ?? Refuse(form.WithError("name", Problems.NameTaken.Detail), StatusCodes.Status409Conflict);

        static IResult Refuse(AccountForm form, int status) => Page.Of<InvitePage>(new InviteModel(form, MayChange: true) { Error = "No link was created. Fix the errors below." }, status);
    }

    private static Task<IResult> Edit(HttpContext context, LocalAccountService accounts) => ChangeAsync(context, async (account, fields) =>
    {
        var form = Validate(AccountForm.Read(fields));
        if (form.Errors.Count > 0)
            return await PageOfAsync(context, account.Name, model => model with { Form = form, Error = "Nothing was saved. Fix the errors below." }, StatusCodes.Status422UnprocessableEntity);
        var spec = form.ToBody().ToSpec();
        var edited = account with { Roles = spec.Roles!.Value, Groups = spec.Groups!, Version = int.TryParse(fields["version"], CultureInfo.InvariantCulture, out var version) ? version : 0 };
        return await ResultOfAsync(context, account, await accounts.EditAsync(edited, context.Person(), context.RequestAborted), "saved");
    });

    private static Task<IResult> Deactivate(HttpContext context, LocalAccountService accounts) => ChangeAsync(context, async (account, _) =>
        await ResultOfAsync(context, account, await accounts.DeactivateAsync(account.Name, context.Person(), context.RequestAborted), "deactivated"));

    /// <summary>Runs a change of the account that the form names, if the operator signed in recently.</summary>
    private static async Task<IResult> ChangeAsync(HttpContext context, Func<LocalAccount, IFormCollection, Task<IResult?>> change)
    {
        var fields = await BodyReader.ReadFormAsync(context);
        if (await FindAsync(context, UserNames.Parse(fields["name"])) is not { } account)
            return NoAccount;
        return CallerFilters.HasRecentSignIn(context)
            ? await change(account, fields) ?? NoAccount
            : await PageOfAsync(context, account.Name, model => model with { Error = Stale }, StatusCodes.Status403Forbidden);
    }

    /// <summary>Returns null if the name belongs to a user who has no local account.</summary>
    private static async Task<IResult?> IssueAsync(HttpContext context, Invitations invitations, InvitationSpec spec)
    {
        if (await invitations.IssueAsync(spec, context.Person().Name, context.RequestAborted) is not { } issued)
            return null;
        context.KeepOutOfCaches();
        return await PageOfAsync(context, spec.Name, model => model with { Link = context.Links().To(issued.Path, context.Request) });
    }

    private static async Task<IResult> ResultOfAsync(HttpContext context, LocalAccount account, string? error, string done) => error is null
        ? new SeeOther($"{AccountText.PathOf(account.Name)}&done={done}")
        : await PageOfAsync(context, account.Name, model => model with { Error = error }, StatusCodes.Status409Conflict);

    private static async Task<IResult> PageOfAsync(HttpContext context, Principal? name, Func<AccountModel, AccountModel> complete, int status = StatusCodes.Status200OK)
    {
        if (await FindAsync(context, name) is not { } account)
            return NoAccount;
        var services = context.RequestServices;
        var history = await services.GetRequiredService<ILocalAccountStore>().HistoryAsync(account.Name, context.RequestAborted);
        var model = new AccountModel(account, history, AccountForm.Of(account), CallerFilters.HasRecentSignIn(context), services.GetRequiredService<TimeProvider>().GetUtcNow());
        return Page.Of<AccountPage>(complete(model with { IsOwn = context.Person().Is(account.Name) }), status);
    }

    private static async Task<LocalAccount?> FindAsync(HttpContext context, Principal? name) =>
        name is null ? null : await context.RequestServices.GetRequiredService<ILocalAccountStore>().FindAsync(name, context.RequestAborted);

    private static AccountForm Validate(AccountForm form)
    {
        var errors = new ValidationErrors();
        form.ToBody().Check(errors);
        return form with { Errors = errors.ToErrors() };
    }

    private static IResult NoAccount => Page.Of<ErrorPage>(
        new ErrorModel(404, "No local account has this name", "SSO and SCIM users are managed in your identity provider."), StatusCodes.Status404NotFound);

    private static IResult ErrorOf(Problem problem) => Page.Of<ErrorPage>(new ErrorModel(problem.Status, problem.Kind.Title, problem.Detail), problem.Status);
}
