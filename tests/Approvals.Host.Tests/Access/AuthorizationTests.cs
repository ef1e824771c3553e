using System.Globalization;
using System.Net;
using System.Net.Http.Headers;
using System.Text;
using System.Text.RegularExpressions;
using Approvals.Application.Sessions;
using Approvals.Host.Tests.Support.Services;
using Approvals.Http.Authentication;
using Approvals.Http.Authentication.Personal;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Principal = Approvals.Domain.Principals.Principal;
using Roles = Approvals.Domain.Principals.Roles;

namespace Approvals.Host.Tests.Access;

/// <summary>
/// Calls every route of the service as everybody who can stand in some relation to an approval. The answers are in Golden/authorization.txt. A new route
/// needs an entry in <see cref="Bodies"/> or <see cref="Forms"/>, or the test fails.
/// </summary>
/// <remarks>Each state of the approval has a subclass with its own server, so that the two tables are checked concurrently.</remarks>
public abstract partial class AuthorizationTests(bool isDecided) : IAsyncLifetime
{
    private static readonly string GoldenFile = Path.Combine(AppContext.BaseDirectory, "../../../Golden/authorization.txt");
    private static readonly Lock GoldenGate = new();

    private static readonly User Root = User.Of("root@company.com", ["operator", "auditor"]);
    private static readonly User Requester = User.Of("ci@company.com", ["requester"]);
    private static readonly User Delegator = User.Approver("bob@company.com");
    private static readonly User Voter = User.Approver("vera@company.com");

    /// <summary>The columns of the table. Null: no credential.</summary>
    private readonly List<(string Name, User? User)> callers =
    [
        ("nobody", null),
        ("invalid", new User("invalid", "invalid")),
        ("requester", Requester),
        ("other-req", User.Of("other@company.com", ["requester"])),
        ("approver", User.Approver("ann@company.com")),
        ("by-group", User.Approver("gil@company.com", "payments")),
        ("delegator", Delegator),
        ("delegate", User.Approver("dora@company.com")),
        ("voter", Voter),
        ("later", User.Approver("lee@company.com")),
        ("notified", User.Approver("watch@company.com")),
        ("no-role", User.Of("ann@company.com", [])),
        ("stranger", User.Approver("sam@company.com")),
        ("auditor", User.Of("audit@company.com", ["auditor"])),
        ("operator", User.Of("ops@company.com", ["operator"])),
    ];

    /// <summary>Further columns: the personal tokens of a member of the group payments who has every role.</summary>
    private static readonly Dictionary<string, string> PersonalScopes = new(StringComparer.Ordinal)
    {
        ["cli"] = "",
        ["cli-vote"] = "vote",
        ["cli-admin"] = "admin",
    };

    /// <summary>What the routes of the API that change something are sent. {id} is the approval.</summary>
    internal static readonly Dictionary<string, string?> Bodies = new(StringComparer.Ordinal)
    {
        ["POST /api/approvals"] = """{"title":"Another","approvers":["user:zoe@company.com"]}""",
        ["POST /api/approvals/preview"] = """{"title":"Another","approvers":["user:zoe@company.com"]}""",
        ["POST /api/approvals/{id}/result"] = """{"outcome":"succeeded"}""",
        ["POST /api/approvals/{id}/revoke"] = """{"reason":"mistake"}""",
        ["POST /api/approvals/{id}/approve"] = null,
        ["POST /api/approvals/{id}/apply"] = null,
        ["POST /api/approvals/{id}/reject"] = """{"reason":"no"}""",
        ["DELETE /api/approvals/{id}/vote"] = null,
        ["POST /api/approvals/{id}/delegate"] = """{"to":"user:new@company.com"}""",
        ["DELETE /api/approvals/{id}/allowance"] = null,
        ["DELETE /api/approvals/{id}/delegate"] = null,
        ["POST /api/approvals/{id}/replace"] = """{"from":"user:ann@company.com","to":"user:new@company.com"}""",
        ["POST /api/approvals/{id}/cancel"] = """{"reason":"no"}""",
        ["POST /api/approvals/{id}/start"] = null,
        ["POST /api/approvals/{id}/release"] = $$"""{"running":"{{Guid.Empty}}","reason":"died"}""",
        ["POST /api/approvals/{id}/collect"] = null,
        ["POST /api/approvals/{id}/override"] = """{"outcome":"approved","reason":"urgent"}""",
        ["POST /api/approvals/{id}/remind"] = null,
        ["POST /api/approvals/{id}/comments"] = """{"text":"Why?"}""",
        ["POST /api/approvals/{id}/erase"] = """{"reason":"asked for"}""",
        ["POST /api/approvals/{id}/redeem"] = """{"audience":"vault"}""",
        ["POST /api/approvals/batch"] = """{"decisions":[{"id":"{id}","verdict":"approve"}]}""",
        ["POST /api/notifications/{id}/read"] = null,
        ["POST /api/notifications/read-all"] = null,
        ["POST /api/deliveries/{id}/retry"] = null,
        ["PUT /api/preferences"] = "{}",
        ["PUT /api/policies"] = """{"policies":{"batch":{"approvers":["group:security"]}}}""",
        ["PUT /api/policies/{name}"] = """{"approvers":["group:security"]}""",
        ["POST /api/policies/{name}/replay"] = """{"approvers":["group:security"]}""",
        ["DELETE /api/policies/{name}"] = null,
        ["POST /api/cluster/drain"] = """{"node":"unknown"}""",
        ["POST /api/people/{name}/erase"] = """{"reason":"asked for"}""",
        ["POST /api/people/{name}/sign-out"] = null,
        ["POST /api/people/{name}/unlock"] = null,
        ["PATCH /api/people/{name}"] = """{"logins":[]}""",
        ["PUT /api/groups/{name}"] = null,
        ["DELETE /api/groups/{name}"] = null,
        ["PUT /api/groups/{name}/members/{member}"] = null,
        ["DELETE /api/groups/{name}/members/{member}"] = null,
        ["POST /api/invitations"] = """{"name":"invited@company.com"}""",
        ["POST /api/keys"] = """{"name":"worker","roles":["requester"]}""",
        ["POST /api/approvals/{id}/exempt"] = """{"reason":"hotfix"}""",
        // The freeze is planned, because a current one would hold the requests of later rows.
        ["POST /api/freezes"] = """{"reason":"incident","from":"2090-12-24T00:00:00Z"}""",
        ["DELETE /api/freezes/{id}"] = null,
        // The schedule is incomplete, because a valid one would hold the requests of later rows at some time of the week.
        ["POST /api/freeze-schedules"] = """{"reason":"weekend"}""",
        ["DELETE /api/freeze-schedules/{id}"] = null,
        ["DELETE /api/keys/{id}"] = null,
        ["POST /api/agents/{name}/stop"] = null,
        ["POST /api/hooks/{**agent}"] = """{"hook_event_name":"Stop"}""",
        ["POST /api/templates/preview"] = """{"template":"approval-requested","channel":"email"}""",
        ["POST /api/webhooks/{name}/test"] = null,
        ["POST /api/embed-tokens"] = null,
        ["POST /api/device/code"] = null,
        ["POST /api/device/token"] = null,
        ["DELETE /api/device/token"] = null,
        ["CONNECT /api/stream"] = null,
        ["POST /mcp"] = """{"jsonrpc":"2.0","id":1,"method":"ping"}""",
        ["POST /api/slack/interactions"] = null,
        ["POST /api/slack/events"] = null,
        ["POST /api/github/webhooks"] = "{}",
    };

    /// <summary>What the forms of the pages send.</summary>
    internal static readonly Dictionary<string, string> Forms = new(StringComparer.Ordinal)
    {
        ["POST /approvals/{id}/approve"] = "confirmed=yes",
        ["POST /approvals/{id}/allow"] = "confirmed=yes&uses=1",
        ["POST /approvals/{id}/end-allowance"] = "",
        ["POST /approvals/{id}/reject"] = "confirmed=yes&reason=no",
        ["POST /approvals/{id}/retract"] = "",
        ["POST /approvals/{id}/delegate"] = "to=new@company.com",
        ["POST /approvals/{id}/replace"] = "confirmed=yes&from=ann@company.com&to=new@company.com",
        ["POST /approvals/{id}/revoke"] = "",
        ["POST /approvals/{id}/revoke-approval"] = "confirmed=yes&reason=mistake",
        ["POST /approvals/{id}/cancel"] = "confirmed=yes&reason=no",
        ["POST /approvals/{id}/override"] = "confirmed=yes&outcome=approved&reason=urgent",
        ["POST /approvals/{id}/release"] = $"confirmed=yes&reason=died&running={Guid.Empty}",
        ["POST /approvals/{id}/exempt"] = "confirmed=yes&reason=urgent",
        ["POST /approvals/{id}/remind"] = "",
        ["POST /approvals/{id}/comment"] = "text=Why%3F",
        ["POST /approvals/batch"] = "verdict=approve&ids={id}:1&confirmed=yes",
        ["POST /approvals/{id}/read"] = "",
        ["POST /approvals/{id}/request-changes"] = "confirmed=yes&comment=Less",
        ["POST /approvals/new"] = "policy=unknown&title=Another",
        ["POST /deliveries/{id}/retry"] = "",
        ["POST /deliveries/retry"] = "",
        ["POST /deployments/hide"] = "service=shop",
        ["POST /deployments/show"] = "service=shop",
        ["POST /new-policy"] = "name=draft&json=%7B%7D&action=review",
        ["POST /policies/{name}/edit"] = "version=0&json=%7B%7D&action=review",
        ["POST /policies/{name}/delete"] = "version=1",
        ["POST /groups"] = "name=security",
        ["POST /groups/add"] = "group=security&name=unknown",
        ["POST /groups/remove"] = "group=security&name=unknown",
        ["POST /groups/delete"] = "group=security",
        ["POST /views"] = "name=Mine&query=mine%3Dtrue",
        ["POST /views/remove"] = "name=Mine",
        ["POST /notifications/{id}/read"] = "",
        ["POST /notifications/read-all"] = "",
        ["POST /notifications/policy-changes/read"] = "changes=deploy:2",
        ["POST /settings"] = "",
        ["POST /settings/absence/end"] = "returnUrl=/",
        ["POST /settings/sessions/end"] = "id=unknown",
        ["POST /cluster/drain"] = "node=unknown",
        ["POST /freezes"] = "reason=Holiday&from=2090-12-24T00:00&fromZone=UTC",
        ["POST /freezes/{id}/lift"] = "",
        ["POST /freezes/schedules/{id}/remove"] = "",
        ["POST /keys"] = "name=worker&roles=requester&days=30",
        ["POST /keys/{id}/revoke"] = "",
        ["POST /agents/{name}/stop"] = "confirmed=yes",
        ["POST /people/export"] = "name=unknown",
        ["POST /approvals/{id}/apply"] = "",
        ["POST /people/erase"] = "name=unknown&reason=asked&confirmed=yes",
        ["POST /people/sign-out"] = "name=unknown",
        ["POST /people/invite"] = "name=newcomer%40company.com&roles=approver",
        ["POST /people/edit"] = "name=unknown&version=1&roles=approver",
        ["POST /people/unlock"] = "name=unknown",
        ["POST /people/logins"] = "name=unknown&logins=login",
        ["POST /forgot-password"] = "name=unknown",
        ["POST /people/reset"] = "name=unknown",
        ["POST /people/deactivate"] = "name=unknown",
        ["POST /setup/test-message"] = "",
        ["POST /setup/dismiss"] = "",
        ["POST /settings/password"] = "current=a&password=b",
        ["POST /settings/passkeys"] = "name=Laptop",
        ["POST /settings/passkeys/rename"] = "id=unknown&name=Laptop",
        ["POST /settings/passkeys/remove"] = "id=unknown",
        ["POST /passkeys/challenge"] = "ceremony=Add",
        ["POST /sign-in/passkey"] = "passkey=unknown",
        ["POST /invite/{token}"] = "password=walnut+ferry+lantern",
        ["POST /sign-in"] = "name=root%40company.com&roles=operator",
        ["POST /sign-in/again"] = "",
        ["POST /sign-out"] = "",
        ["POST /device"] = "code=BCDF-GHJK",
        ["POST /r/{token}"] = "verdict=approve",
    };

    private readonly Service service = new("sqlite", null);
    private HttpClient client = null!;

    /// <summary>The antiforgery token of each caller. A page gives a person one that is valid for that person only.</summary>
    private readonly Dictionary<string, string> formTokens = new(StringComparer.Ordinal);

    /// <summary>The entity tag that the newest approval had when it was created.</summary>
    private string entityTag = "";

    public async Task InitializeAsync()
    {
        client = service.NewClient(followsRedirects: false);
        foreach (var (name, user) in callers.Where(caller => caller.User is { Name: not "invalid" }))
        {
            using var page = await SendAsync(user, HttpMethod.Get, "/settings");
            formTokens[name] = TokenField().Match(await page.Content.ReadAsStringAsync()).Groups["token"].Value;
        }

        foreach (var (name, scope) in PersonalScopes)
            callers.Add((name, await SignInAsync(scope)));

        // One table shows the policy routes for a policy that exists, and the other for one that does not.
        if (isDecided)
            (await service.SendAsync(Root, HttpMethod.Put, "/api/policies/unknown", new { approvers = new[] { "group:security" } })).Expect(201);
    }

    public async Task DisposeAsync()
    {
        client.Dispose();
        await service.DisposeAsync();
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Every_route_answers_every_caller_as_the_table_says_and_a_refused_call_changes_nothing()
    {
        var state = isDecided ? "decided" : "pending";
        var table = new StringBuilder($"approval is {state}".PadRight(48));
        table.AppendJoin("", callers.Select(caller => caller.Name.PadLeft(10)));
        var approval = await CreateAsync();
        foreach (var route in RoutesOf(service))
        {
            table.Append(CultureInfo.InvariantCulture, $"\n{route,-48}");
            var mayChange = MayChangeApproval(route);
            foreach (var (name, user) in callers)
            {
                var status = await StatusAsync(route, name, user, approval);
                status.ShouldBeLessThan(500, $"{name}, {state}: {route}");
                table.Append(CultureInfo.InvariantCulture, $"{status,10}");
                if (mayChange && !await IsUnchangedAsync(approval))
                {
                    status.ShouldBeLessThan(400, $"{name}, {state}: {route} changed the approval");
                    approval = await CreateAsync();
                }
            }

            if (!mayChange)
                (await IsUnchangedAsync(approval)).ShouldBeTrue($"{state}: {route} changed the approval");
        }

        CompareWithGolden(table.ToString());
    }

    [Fact]
    public async Task Votes_and_reads_answer_every_caller_as_the_table_says()
    {
        var table = (await File.ReadAllTextAsync(GoldenFile)).Split("\n\n")[isDecided ? 1 : 0].Split('\n');
        foreach (var route in (string[])["GET /api/approvals/{id}", "POST /api/approvals/{id}/approve"])
        {
            var statuses = new List<string>();
            foreach (var (name, user) in callers)
                statuses.Add((await StatusAsync(route, name, user, await CreateAsync())).ToString(CultureInfo.InvariantCulture));

            var row = table.Single(line => line.StartsWith(route + " ", StringComparison.Ordinal));
            statuses.ShouldBe([.. row[route.Length..].Split(' ', StringSplitOptions.RemoveEmptyEntries)], route);
        }
    }

    /// <summary>No caller may change the approval through any other route, so one check after the last caller is enough there.</summary>
    private static bool MayChangeApproval(string route) =>
        !route.StartsWith("GET ", StringComparison.Ordinal) && route.Contains("/approvals/", StringComparison.Ordinal);

    /// <summary>The golden file has one table for each state of the approval, and an empty line after each table.</summary>
    private void CompareWithGolden(string table)
    {
        var position = isDecided ? 1 : 0;
        lock (GoldenGate)
        {
            var tables = File.ReadAllText(GoldenFile).Split("\n\n");
            if (Environment.GetEnvironmentVariable("UPDATE_GOLDEN") == "1")
            {
                tables[position] = table;
                File.WriteAllText(GoldenFile, string.Join("\n\n", tables));
            }

            table.ShouldBe(tables[position]);
        }
    }

    /// <summary>All routes of the service, with each form of the approval page by itself.</summary>
    internal static IEnumerable<string> RoutesOf(Service service) => service.Services.GetRequiredService<EndpointDataSource>().Endpoints
        .OfType<RouteEndpoint>()
        .SelectMany(
            endpoint => endpoint.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods ?? ["GET"],
            (endpoint, method) => $"{method} /{endpoint.RoutePattern.RawText!.Trim('/')}")
        .SelectMany(route => route == "POST /approvals/{id}/{action}" ? Forms.Keys.Where(form => form.StartsWith("POST /approvals/{id}/", StringComparison.Ordinal)) : [route])
        .Distinct(StringComparer.Ordinal)
        .Order(StringComparer.Ordinal);

    /// <summary>
    /// An approval in which each caller has the relation to it that the column says. It waits for two more votes of the first stage, so that one vote does not
    /// decide it.
    /// </summary>
    private async Task<Approval> CreateAsync()
    {
        var approval = await service.CreateAsync(Requester, new
        {
            title = "Deploy",
            stages = new[]
            {
                new { name = "team", rules = new[] { new { from = new[] { "user:ann@company.com", "user:bob@company.com", "user:vera@company.com", "group:payments" }, min = 3 } } },
                new { name = "board", rules = new[] { new { from = new[] { "user:lee@company.com" }, min = 1 } } },
            },
            notifyUsers = new[] { "watch@company.com" },
            requireMinRejections = 3,
        });
        (await approval.Approve(Voter)).Expect(200);
        (await approval.Post(Delegator, "/delegate", new { to = "user:dora@company.com" })).Expect(200);
        if (isDecided)
            (await approval.Post(Root, "/override", new { outcome = "approved", reason = "urgent" })).Expect(200);
        using var response = await SendAsync(Root, HttpMethod.Get, "/api/approvals/" + approval.Id);
        entityTag = response.Headers.ETag!.Tag;
        return approval;
    }

    /// <summary>The status of the answer. The answer to a batch is always 200 and has the status of the vote in it.</summary>
    private async Task<int> StatusAsync(string route, string name, User? user, Approval approval)
    {
        var parts = route.Split(' ');
        if (route == "DELETE /api/device/token" && PersonalScopes.TryGetValue(name, out var scope))
            user = await SignInAsync(scope);
        var path = parts[1].Replace("{id}", approval.Id, StringComparison.Ordinal).Replace("{action}", "approve", StringComparison.Ordinal)
            .Replace("{documentName}", "v1", StringComparison.Ordinal).Replace("{name}", "unknown", StringComparison.Ordinal).Replace("{token}", "unknown", StringComparison.Ordinal)
            .Replace("{**agent}", "claude-code", StringComparison.Ordinal).Replace("{member}", "unknown", StringComparison.Ordinal);
        using var response = await SendAsync(user, new HttpMethod(parts[0]), path, ContentOf(route, name, approval));
        return response.IsSuccessStatusCode && path == "/api/approvals/batch"
            ? new Reply(200, await response.Content.ReadAsStringAsync()).Json.GetProperty("results")[0].GetProperty("status").GetInt32()
            : (int)response.StatusCode;
    }

    private async Task<User> SignInAsync(string scope)
    {
        var tokens = service.Services.GetRequiredService<PersonalTokens>();
        var roles = Roles.Requester | Roles.Approver | Roles.Auditor | Roles.Operator;
        var person = new Identity(Principal.User("pat@company.com"), [Principal.Group("payments")], roles)
        {
            AsOf = TimeProvider.System.GetUtcNow(),
        };
        return new User(person.Self.Name, tokens.Write(await tokens.StartAsync(person, new DeviceRequest("", scope, null, null), default)));
    }

    private StringContent? ContentOf(string route, string name, Approval approval)
    {
        if (route.StartsWith("GET ", StringComparison.Ordinal))
            return null;
        if (Forms.TryGetValue(route, out var form))
        {
            var fields = form.Replace("{id}", approval.Id, StringComparison.Ordinal);
            return new StringContent($"{fields}&__RequestVerificationToken={Uri.EscapeDataString(formTokens.GetValueOrDefault(name, ""))}", Encoding.UTF8, "application/x-www-form-urlencoded");
        }

        Bodies.ShouldContainKey(route, "the table needs to know what to send to a new route");
        return Bodies[route] is { } body ? new StringContent(body.Replace("{id}", approval.Id, StringComparison.Ordinal), Encoding.UTF8, "application/json") : null;
    }

    private async Task<bool> IsUnchangedAsync(Approval approval)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, "/api/approvals/" + approval.Id);
        request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", Root.Token);
        request.Headers.TryAddWithoutValidation("If-None-Match", entityTag);
        using var response = await client.SendAsync(request);
        if (response.StatusCode == HttpStatusCode.NotModified)
            return true;

        // After the first freeze, an open request is always returned in full.
        var body = await response.Content.ReadAsStringAsync();
        return response.Headers.ETag?.Tag == entityTag && !body.Contains("\"collectedAt\":\"", StringComparison.Ordinal);
    }

    private async Task<HttpResponseMessage> SendAsync(User? user, HttpMethod method, string path, HttpContent? content = null)
    {
        using var request = new HttpRequestMessage(method, path) { Content = content };
        if (user is not null)
            request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", user.Token);
        request.Headers.TryAddWithoutValidation("Accept", "application/json, text/event-stream, text/html");
        // The body is not awaited, because the event stream of a pending approval does not end.
        return await client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
    }

    [GeneratedRegex("""name="__RequestVerificationToken" value="(?<token>[^"]+)""", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    internal static partial Regex TokenField();
}
