using Approvals.Application.Accounts;
using Approvals.Http.Addresses;
using Approvals.Http.Answers;
using Approvals.Http.Authentication;
using Approvals.Http.Authentication.Tokens;
using Approvals.Http.Binding;
using Approvals.Http.Errors;
using Approvals.Http.OpenApi;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Approvals.Api.Accounts;

/// <summary>Describes the caller, and lets operators invite and unlock users.</summary>
internal static class AccountEndpoints
{
    public static void MapCaller(this RouteGroupBuilder api) =>
        api.MapGet("/me", Me).WithName("GetCaller").WithSummary("Returns the caller's principal, roles and groups.");

    public static void MapInvitations(this RouteGroupBuilder operators) =>
        operators.MapPost("/invitations", Invite).RequireRecentSignIn().WithName("Invite")
            .WithSummary("Creates a one-time link that sets the password of a new or existing local account, and emails it if send is true. Each call replaces the account's previous link. Requires the operator role.")
            .Produces<InvitationView>(201).ProducesProblem(ErrorKind.NameTaken)
            .ProducesProblem(ErrorKind.EmailFailed, ErrorKind.ApprovalRequired);

    public static void MapUnlock(this RouteGroupBuilder operators) =>
        operators.MapPost("/people/{name}/unlock", Unlock).WithName("UnlockPerson")
            .WithSummary("Clears the failed sign-ins of a local account, and changes nothing else. Requires the operator role.")
            .Produces<UnlockView>(200).ProducesProblem(ErrorKind.NotFound);

    private static JsonAnswer<CallerView> Me(HttpContext context)
    {
        var caller = context.GetRequiredCaller();
        return JsonAnswer.Of(new CallerView(caller.Name, RoleNames.Of(caller.Roles), [.. caller.Groups.OrderBy(group => group.Text, StringComparer.Ordinal)]));
    }

    private static async Task<Results<JsonAnswer<InvitationView>, Problem>> Invite(
        JsonBody<InvitationBody> body, AuthOptions auth, Invitations invitations, EmailInvitations emails, IAccountMailer mailer)
    {
        if (!auth.LocalAccounts)
            return Problems.LocalAccountsOff;
        var view = body.Value.Send == true || emails.IsRequired
            ? await EmailAsync(body, emails, mailer)
            : await IssueAsync(body, invitations);
        return view is null ? Problems.NameTaken : JsonAnswer.Of(view, StatusCodes.Status201Created);
    }

    private static async Task<InvitationView?> IssueAsync(JsonBody<InvitationBody> body, Invitations invitations)
    {
        var context = body.Context;
        var issued = await invitations.IssueAsync(body.Value.ToSpec(), body.Caller, isEmailed: false, context.RequestAborted);
        return issued is null ? null : new InvitationView(context.Links().To(issued.Path, context.Request), issued.Invitation.ExpiresAt);
    }

    private static async Task<InvitationView?> EmailAsync(JsonBody<InvitationBody> body, EmailInvitations emails, IAccountMailer mailer)
    {
        var spec = body.Value.ToSpec();
        if (mailer.FindObstacle(spec.Name) is { } obstacle)
            throw ProblemException.Invalid(body.Value.Send == true ? "send" : "name", obstacle);
        try
        {
            var invitation = await emails.InviteAsync(spec, body.Caller, body.Context.RequestAborted);
            return invitation is null ? null : new InvitationView(null, invitation.ExpiresAt);
        }
        catch (AccountMailException failure)
        {
            throw new ProblemException(new Problem(ErrorKind.EmailFailed, $"The link could not be emailed: {failure.Message}"));
        }
    }

    private static async Task<Results<JsonAnswer<UnlockView>, Problem>> Unlock(
        string name, HttpContext context, LocalAccountService accounts)
    {
        // A slash is the only character that stays escaped in a path.
        var text = name.Replace("%2F", "/", StringComparison.OrdinalIgnoreCase);
        var user = UserNames.Parse(text) ?? throw ProblemException.Invalid("name", UserNames.DescribeError(text));
        return await accounts.UnlockAsync(user, context.GetRequiredCaller(), context.RequestAborted)
            ? JsonAnswer.Of(new UnlockView(user))
            : new Problem(ErrorKind.NotFound, "No local account has this name.");
    }
}
