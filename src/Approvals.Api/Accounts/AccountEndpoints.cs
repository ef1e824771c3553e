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

/// <summary>Describes the caller, and lets operators invite users.</summary>
internal static class AccountEndpoints
{
    public static void MapCaller(this RouteGroupBuilder api) =>
        api.MapGet("/me", Me).WithName("GetCaller").WithSummary("Returns the caller's principal, roles and groups.");

    public static void MapInvitations(this RouteGroupBuilder operators) =>
        operators.MapPost("/invitations", Invite).RequireRecentSignIn().WithName("Invite")
            .WithSummary("Creates a one-time link that sets the password of a new or existing local account. Each call replaces the account's previous link. Requires the operator role.")
            .Produces<InvitationView>(201).ProducesProblem(ErrorKind.NameTaken);

    private static JsonAnswer<CallerView> Me(HttpContext context)
    {
        var caller = context.GetRequiredCaller();
        return JsonAnswer.Of(new CallerView(caller.Name, RoleNames.Of(caller.Roles), [.. caller.Groups.OrderBy(group => group.Text, StringComparer.Ordinal)]));
    }

    private static async Task<Results<JsonAnswer<InvitationView>, Problem>> Invite(
        JsonBody<InvitationBody> body, AuthOptions auth, Invitations invitations)
    {
        if (!auth.LocalAccounts)
            return Problems.LocalAccountsOff;
        return await invitations.IssueAsync(body.Value.ToSpec(), body.Caller.Name, body.Context.RequestAborted) is { } issued
            ? JsonAnswer.Of(new InvitationView(body.Context.Links().To(issued.Path, body.Context.Request), issued.Invitation.ExpiresAt), StatusCodes.Status201Created)
            : Problems.NameTaken;
    }
}
