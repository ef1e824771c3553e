using Approvals.Api.PersonalData;
using Approvals.Application.People;
using Approvals.Http.Answers;
using Approvals.Http.Binding;
using Approvals.Http.Errors;
using Approvals.Http.OpenApi;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Approvals.Api.Membership;

/// <summary>Lets operators change a person.</summary>
internal static class PersonEndpoints
{
    public static void MapPersonChanges(this RouteGroupBuilder operators) =>
        operators.MapPatch("/people/{name}", Change).RequireRecentSignIn().WithName("ChangePerson")
            .WithSummary("Sets the logins that a local, SSO or SCIM user has on other platforms. Requires the operator role.")
            .Produces<PersonView>(200).ProducesProblem(ErrorKind.NotFound, ErrorKind.NameTaken, ErrorKind.ApprovalRequired);

    private static async Task<Results<JsonAnswer<PersonView>, Problem>> Change(
        string name, JsonBody<PersonPatch> body, LoginService logins, PersonDirectory people)
    {
        var cancellationToken = body.Context.RequestAborted;
        var user = PersonRequest.Read(name, cursor: null).Person;
        var change = body.Value.ToLoginChange(user);
        if (change is not null && await logins.SetAsync(change, body.Caller, cancellationToken) is { } refusal)
            return ProblemOf(refusal);

        var access = await people.ReadAsync(new PersonQuery(user), cancellationToken);
        if (access is { Person: null, Permissions: null })
            return ProblemOf(new LoginRefusal.UnknownPerson());
        return JsonAnswer.Of(new PersonView(user, [.. (access.Person?.Logins ?? []).Select(login => login.Name)]));
    }

    private static Problem ProblemOf(LoginRefusal refusal) =>
        new(refusal is LoginRefusal.Taken ? ErrorKind.NameTaken : ErrorKind.NotFound, refusal.Message);
}
