using Approvals.Api.Accounts;
using Approvals.Application.Accounts;
using Approvals.Domain.Principals;
using Approvals.Http.Addresses;
using Approvals.Http.Authentication;
using Approvals.Http.Binding;
using Approvals.Http.Errors;
using Approvals.Web.Errors;
using Approvals.Web.Guards;
using Approvals.Web.Rendering;

namespace Approvals.Web.Accounts;

/// <summary>The pages on which operators reset, unlock and deactivate local accounts. Auditors read them.</summary>
internal static class AccountPages
{
    public static void MapAccountPages(this RouteGroupBuilder pages)
    {
        var readers = pages.For(Roles.Operator | Roles.Auditor, "operator or auditor");
        readers.MapGet("/people/account", Show).AddEndpointFilter(GuardAsync);
        var people = pages.For(Roles.Operator, "operator").MapGroup("/people").AddEndpointFilter(GuardAsync);
        people.MapInvitePages();
        people.MapAccessChangePages();
        var forms = people.MapForms();
        forms.MapPost("/reset", (Delegate)Reset).WithReplacement(AccessChange.Reset);
        forms.MapPost("/unlock", Unlock);
        forms.MapPost("/deactivate", Deactivate).WithReplacement(AccessChange.Deactivation);
    }

    internal static async ValueTask<object?> GuardAsync(EndpointFilterInvocationContext invocation, EndpointFilterDelegate next)
    {
        var context = invocation.HttpContext;
        return context.RequestServices.GetRequiredService<AuthOptions>().LocalAccounts ? await next(invocation) : ErrorOf(Problems.LocalAccountsOff);
    }

    private static async Task<IResult> Show(HttpContext context, string? name, string? done, RecentLinks recent)
    {
        var account = UserNames.Parse(name);
        var link = account is not null && context.Request.Query.ContainsKey("link") && context.Person().Is(Roles.Operator)
            ? await recent.FindAsync(context, account)
            : null;
        if (link is not null)
            context.KeepOutOfCaches();
        return await PageOfAsync(
            context, account, model => model with { Link = link, Person = model.Person with { Confirmation = ConfirmationOf(done) } });
    }

    private static string? ConfirmationOf(string? done) => done switch
    {
        "saved" => "Changes saved. They also apply to open sessions.",
        "deactivated" => "The account has been deactivated.",
        "emailed" => "The link has been emailed.",
        "unlocked" => "The account has been unlocked.",
        _ => null,
    };

    private static Task<IResult> Reset(HttpContext context) =>
        ChangeAsync(context, (account, fields) => IssueAsync(context, new InvitationSpec(account.Name, null, null), fields));

    private static Task<IResult> Deactivate(HttpContext context, LocalAccountService accounts) => ChangeAsync(context, async (account, _) =>
        await ResultOfAsync(context, account, await accounts.DeactivateAsync(account.Name, context.Person(), context.RequestAborted), "deactivated"));

    private static async Task<IResult> Unlock(HttpContext context, LocalAccountService accounts)
    {
        var fields = await BodyReader.ReadFormAsync(context);
        return UserNames.Parse(fields["name"]) is { } name && await accounts.UnlockAsync(name, context.Person(), context.RequestAborted)
            ? Done(name, "unlocked")
            : NoAccount;
    }

    /// <summary>Runs a change of the account that the form names.</summary>
    private static async Task<IResult> ChangeAsync(HttpContext context, Func<LocalAccount, IFormCollection, Task<IResult?>> change)
    {
        var fields = await BodyReader.ReadFormAsync(context);
        if (await FindAsync(context, UserNames.Parse(fields["name"])) is not { } account)
            return NoAccount;
        return await change(account, fields) ?? NoAccount;
    }

    /// <summary>Emails the link if that is required, or possible and not declined with <c>send=false</c>. Otherwise, shows it.</summary>
    /// <returns>Null if the name belongs to a user who has no local account, or if another person has a login.</returns>
    internal static async Task<IResult?> IssueAsync(HttpContext context, InvitationSpec spec, IFormCollection fields)
    {
        try
        {
            return await EmailOrShowAsync(context, spec, fields);
        }
        catch (AccountMailException failure)
        {
            var status = ErrorKind.EmailFailed.Status;
            return await PageOfAsync(context, spec.Name, model => model with { EmailError = failure.Message }, status);
        }
    }

    private static async Task<IResult?> EmailOrShowAsync(HttpContext context, InvitationSpec spec, IFormCollection fields)
    {
        var services = context.RequestServices;
        var emails = services.GetRequiredService<EmailInvitations>();
        var obstacle = services.GetRequiredService<IAccountMailer>().FindObstacle(spec.Name);
        if (emails.IsRequired && obstacle is not null)
            throw new AccountMailException(obstacle);
        if (emails.IsRequired || (fields["send"] != "false" && obstacle is null))
        {
            var sent = await emails.InviteAsync(spec, context.Person(), context.RequestAborted);
            return sent is null ? null : Done(spec.Name, "emailed");
        }

        var invitations = services.GetRequiredService<Invitations>();
        if (await invitations.IssueAsync(spec, context.Person(), isEmailed: false, context.RequestAborted) is not { } issued)
            return null;
        services.GetRequiredService<RecentLinks>().Remember(context, issued);
        return new SeeOther(AccountText.PathToLink(spec.Name));
    }

    internal static SeeOther Done(Principal account, string done) => new($"{AccountText.PathOf(account)}&done={done}");

    private static async Task<IResult> ResultOfAsync(HttpContext context, LocalAccount account, string? error, string done) => error is null
        ? Done(account.Name, done)
        : await PageOfAsync(
            context, account.Name, model => model with { Person = model.Person with { Error = error } }, StatusCodes.Status409Conflict);

    private static async Task<IResult> PageOfAsync(
        HttpContext context, Principal? name, Func<AccountModel, AccountModel> complete, int status = StatusCodes.Status200OK)
    {
        if (name is null)
            return NoAccount;
        return await context.RequestServices.GetRequiredService<PersonReader>().AccountPageAsync(context, name, complete, status)
            ?? NoAccount;
    }

    internal static async Task<LocalAccount?> FindAsync(HttpContext context, Principal? name) =>
        name is null ? null : await context.RequestServices.GetRequiredService<ILocalAccountStore>().FindAsync(name, context.RequestAborted);

    internal static IResult NoAccount => Page.Of<ErrorPage>(
        new ErrorModel(404, "No local account has this name", "SSO and SCIM users are managed in your identity provider."), StatusCodes.Status404NotFound);

    private static IResult ErrorOf(Problem problem) => Page.Of<ErrorPage>(new ErrorModel(problem.Status, problem.Kind.Title, problem.Detail), problem.Status);
}
