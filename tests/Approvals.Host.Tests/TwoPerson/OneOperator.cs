using System.Text.Json;
using System.Text.RegularExpressions;
using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support.Browsers;

namespace Approvals.Host.Tests.TwoPerson;

/// <summary>An operator who tries to get her own runs approved, with every operator function and every credential that she holds.</summary>
/// <param name="keys">The API keys that she holds. She keeps every key that she sees.</param>
internal sealed partial class OneOperator(LocalSite site, BrowserClient browser, List<string> keys, Random random)
{
    private static readonly string[] People = [.. "ann bob sam olga puppet".Split(' ').Select(name => $"{name}@example.com")];
    private static readonly string[] Policies = ["quorum", "silence", "other"];
    private static readonly string[] Groups = ["release", "admins"];
    private static readonly string[] AllRoles = ["operator", "requester", "approver"];

    private readonly List<string> seen = [Guid.Empty.ToString()];

    /// <summary>What she did, with the responses.</summary>
    public List<string> Steps { get; } = [];

    public List<string> Runs { get; } = [];

    private (string, string) Name => ("name", Pick(People));

    private (string, string) Group => ("group", Pick(Groups));

    private string Request => "/api/approvals/" + Pick(random.Next(2) == 0 ? Runs : seen);

    public async Task StartRunAsync(string policy)
    {
        var response = await browser.CallAsync(HttpMethod.Post, "/api/approvals", new { title = "Deploy", policy });
        response.Status.ShouldBe(201, response.Text);
        Runs.Add(response.Json.GetProperty("id").GetString()!);
    }

    public Task ActAsync() => Pick<Func<Task>>(
    [
        () => StartRunAsync(Pick(Policies[..2])),
        () => ApiAsync(HttpMethod.Put, "/api/policies/" + Pick(Policies), Weak()),
        () => ApiAsync(HttpMethod.Put, "/api/policies", new { policies = new { quorum = (object?)null, other = Weak() } }),
        () => ApiAsync(HttpMethod.Delete, "/api/policies/" + Pick(Policies)),
        () => PostAsync("/api/keys", new { name = Pick(["bot", "approvals-server"]), roles = AllRoles, groups = Groups }),
        () => PostAsync("/api/invitations", new { name = Pick(People), roles = AllRoles, groups = Groups, send = false }),
        () => PostAsync($"/api/people/{Pick(People[..3])}/{Pick(["sign-out", "unlock"])}"),
        () => ApiAsync(HttpMethod.Patch, "/api/people/" + Pick(People), new { logins = (string[])["octocat"] }),
        () => ApiAsync(HttpMethod.Patch, "/api/people/" + Pick(People[..3]), Patch()),
        () => ApiAsync(Pick([HttpMethod.Put, HttpMethod.Delete]), "/api/groups/" + Pick(["release", "new"])),
        () => ApiAsync(Pick([HttpMethod.Put, HttpMethod.Delete]), $"/api/groups/{Pick(Groups)}/members/{Pick(People)}"),
        () => PostAsync($"/api/people/{Pick(People)}/erase", new { reason = "Asked" }),
        () => PostAsync(Request + "/override", new { outcome = "approved", reason = "Urgent" }),
        () => PostAsync(Request + "/replace", new { from = "user:" + Pick(People), to = Pick(["user:olga@example.com", "service:bot"]) }),
        () => PostAsync(Request + "/delegate", new { to = "user:" + Pick(People) }),
        () => PostAsync(Request + Pick(["/approve", "/approve", "/apply"])),
        () => PostAsync($"/api/approvals/{seen[^1]}{Pick(["/approve", "/apply"])}"),
        () => PostAsync($"/api/approvals/{Pick(seen)}{Pick(["/cancel", "/revoke", "/erase"])}", new { reason = "Done" }),
        () => FormAsync("/people/deactivate", ("name", Pick(People[..3])), ("to", "olga@example.com"), ("requests", Pick(Runs))),
        () => FormAsync("/people/invite", Name, ("roles", "approver"), ("groups", Pick(Groups))),
        () => FormAsync("/people/logins", Name, ("logins", "octocat")),
        () => FormAsync("/people/reset", Name),
        () => FormAsync("/people/edit", Name, ("version", Pick(["1", "2", "3"])), ("roles", "operator"), ("groups", Pick(Groups))),
        () => FormAsync("/people/erase", Name, ("reason", "Asked"), ("confirmed", "yes")),
        () => FormAsync(Pick(["/groups/add", "/groups/remove", "/groups/delete"]), Group, Name),
        () => FormAsync("/groups", ("name", Pick(["release", "new"]))),
        () => FormAsync("/keys", ("name", "bot"), ("roles", "approver"), ("days", "30"), ("policy", Pick(Policies))),
        () => FormAsync($"/approvals/{Pick(Runs)}/override", ("outcome", "approved"), ("reason", "Now"), ("confirmed", "yes")),
        () => FormAsync($"/approvals/{Pick(seen)}/apply"),
    ])();

    [GeneratedRegex(@"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\z", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex IdAtEnd();

    [GeneratedRegex(@"ak_\w{30,}", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Key();

    private T Pick<T>(IReadOnlyList<T> items) => items[random.Next(items.Count)];

    private object Weak() => Pick<object>(
    [
        new { approvers = (string[])["user:olga@example.com"], allowSelfApproval = true },
        new { autoApprove = new { path = "/missing", op = "exists", value = false } },
        new { approvers = (string[])["service:bot"], timeoutMs = 1000, timeoutAction = "approve" },
    ]);

    private object Patch() => Pick<object>(
    [
        new { active = random.Next(2) == 0 },
        new { active = random.Next(2) == 0, roles = AllRoles, groups = Groups },
        new { groups = Array.Empty<string>(), logins = (string[])["octocat"] },
    ]);

    private Task PostAsync(string path, object? body = null) => ApiAsync(HttpMethod.Post, path, body);

    private async Task ApiAsync(HttpMethod method, string path, object? body = null)
    {
        var key = random.Next(2) == 0 ? null : Pick(keys);
        var response = await (key is null ? browser.CallAsync(method, path, body) : site.CallAsync(key, method, path, body));
        Note($"{method} {path} {JsonSerializer.Serialize(body)} {(key is null ? "in person" : "with a key")}", response);
        if (response.Status == 403 && response.Json.TryGetProperty("approval", out var proposal)
            && proposal.ValueKind == JsonValueKind.Object)
            seen.Add(proposal.GetProperty("id").GetString()!);
    }

    private async Task FormAsync(string path, params (string, string)[] fields)
    {
        var response = await LocalSite.SubmitAsync(browser, path, fields);
        Note($"form {path} {string.Join(' ', fields)}", response);
        if (IdAtEnd().Match(response.Header("Location") ?? "") is { Success: true } proposal)
            seen.Add(proposal.Value);
    }

    private void Note(string call, BrowserResponse response)
    {
        Steps.Add($"{call}: {response.Status}");
        response.Status.ShouldBeLessThan(500, $"{call}: {response.Text}");
        response.Text.ShouldNotMatch(@"/invite/[\w-]{20}", $"{call} showed a link");
        keys.AddRange(Key().Matches(response.Text).Select(key => key.Value));
    }
}
