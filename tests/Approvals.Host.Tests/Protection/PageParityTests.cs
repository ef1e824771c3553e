using Approvals.Api.Membership;
using Approvals.Host.Tests.Access;
using Approvals.Host.Tests.Support.Services;
using Approvals.Web.Accounts;

namespace Approvals.Host.Tests.Protection;

/// <summary>Everything that an operator can do to people and groups on a page also has a route and a CLI command.</summary>
[Collection(WithSqliteServices.Name)]
public sealed class PageParityTests(SqliteServices services)
{
    private const string Patch = "PATCH /api/people/{name}";

    private static readonly Dictionary<string, (string Route, string Command)> Equivalents = new(StringComparer.Ordinal)
    {
        ["POST /people/invite"] = ("POST /api/invitations", "person invite"),
        ["POST /people/reset"] = ("POST /api/invitations", "person invite"),
        ["POST /people/edit"] = (Patch, "person edit"),
        ["POST /people/logins"] = (Patch, "person edit"),
        ["POST /people/deactivate"] = (Patch, "person deactivate"),
        ["POST /people/unlock"] = ("POST /api/people/{name}/unlock", "person unlock"),
        ["POST /people/sign-out"] = ("POST /api/people/{name}/sign-out", "person sign-out"),
        ["POST /people/export"] = ("GET /api/people/{name}/export", "person export"),
        ["POST /people/erase"] = ("POST /api/people/{name}/erase", "person erase"),
        ["POST /groups"] = ("PUT /api/groups/{name}", "group create"),
        ["POST /groups/delete"] = ("DELETE /api/groups/{name}", "group delete"),
        ["POST /groups/add"] = ("PUT /api/groups/{name}/members/{member}", "group add"),
        ["POST /groups/remove"] = ("DELETE /api/groups/{name}/members/{member}", "group remove"),
    };

    [Fact]
    public async Task Every_page_action_on_people_and_groups_has_a_route_and_a_command()
    {
        var routes = AuthorizationTests.RoutesOf(services.One).ToList();
        // The CLI's own tests keep this page equal to its command tree.
        var reference = Path.Combine(AppContext.BaseDirectory, "../../../../../docs/reference/command-line.md");
        var commands = await File.ReadAllTextAsync(reference);

        var actions = routes.Where(route => route.Split('/') is [not "GET ", "people" or "groups", ..]);

        actions.ShouldBe(Equivalents.Keys, ignoreOrder: true, "Give each page action a route and a command, and list them here.");
        foreach (var (action, (route, command)) in Equivalents)
        {
            routes.ShouldContain(route, action);
            commands.ShouldContain($"\n### `approvals {command}`\n", Case.Sensitive, action);
        }
    }

    [Fact]
    public void Every_field_of_the_account_form_can_be_patched()
    {
        string[] others = [nameof(AccountForm.Empty), nameof(AccountForm.Name), nameof(AccountForm.Errors)];

        var fields = typeof(AccountForm).GetProperties().Select(field => field.Name).Except(others, StringComparer.Ordinal);

        fields.ShouldBeSubsetOf(typeof(PersonPatch).GetProperties().Select(member => member.Name));
    }
}
