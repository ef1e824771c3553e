using Approvals.Application.Accounts;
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
        operators.MapPost("/invitations", Invite).WithName("Invite")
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
        var groups = caller.Groups.OrderBy(group => group.Text, StringComparer.Ordinal);
        var expiry = context.GetIdentity() is { IsPersonalToken: true } personal ? personal.Expires : null;
        return JsonAnswer.Of(new CallerView(caller.Name, RoleNames.Of(caller.Roles), [.. groups]) { SignInExpiresAt = expiry });
    }

    private static async Task<Results<JsonAnswer<InvitationView>, Problem>> Invite(
        JsonBody<InvitationBody> body, AuthOptions auth, InvitationLinks links, ILocalAccountStore accounts)
    {
        if (!auth.LocalAccounts)
            return Problems.LocalAccountsOff;
        var spec = body.Value.ToSpec();
        if (await UserNames.FindErrorAsync(spec.Name, accounts, body.Context.RequestAborted) is { } error)
            throw ProblemException.Invalid("name", error);
        var view = await links.IssueAsync(body.Context, spec, send: body.Value.Send == true);
        return JsonAnswer.Of(view, StatusCodes.Status201Created);
    }

    private static async Task<Results<JsonAnswer<UnlockView>, Problem>> Unlock(
        string name, HttpContext context, LocalAccountService accounts)
    {
        var user = UserNames.FromPath(name, "name");
        return await accounts.UnlockAsync(user, context.GetRequiredCaller(), context.RequestAborted)
            ? JsonAnswer.Of(new UnlockView(user))
            : new Problem(ErrorKind.NotFound, "No local account has this name.");
    }
}
