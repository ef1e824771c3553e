using System.Text.RegularExpressions;
using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;

namespace Approvals.Host.Tests.Protection;

/// <summary>Classifies every write that only operators can make, and shows how to make it.</summary>
internal sealed partial class OperatorActions(LocalSite site, BrowserClient browser, bool usesCookie = false)
{
    private const string Policy = """{"approvers":["group:security"],"requesters":["service:other"]}""";

    private const string Erasure = "account.deactivated person.signed-out person.erased";

    private const string Member = "/api/groups/team/members/bob@example.com";

    private static readonly string Requester = Tokens.Create("ci@example.com", ["requester"], []);

    /// <summary>The actions that change no rule, with the reason.</summary>
    public static IReadOnlyDictionary<string, string> WithoutRuleChange { get; } = new Dictionary<string, string>(StringComparer.Ordinal)
    {
        ["POST /api/approvals/{id}/apply"] = "It only repeats a protected action, which is checked and logged as usual.",
        ["POST /approvals/{id}/apply"] = "It only repeats a protected action, which is checked and logged as usual.",
        ["POST /api/templates/preview"] = "It only renders a template.",
        ["POST /api/webhooks/{name}/test"] = "It only sends a test message.",
        ["POST /approvals/{id}/allow"] = "It is an approver's vote. The example request offers no allowance, so everyone is refused.",
        ["POST /people/export"] = "It only redirects to a download.",
        ["POST /setup/dismiss"] = "It only hides the checklist.",
        ["POST /setup/test-message"] = "It creates an ordinary request.",
    };

    /// <summary>Each action can use what the earlier ones created.</summary>
    public static IReadOnlyList<OperatorAction> All { get; } =
    [
        Protected(
            "PUT /api/policies/{name}", "policy.created",
            s => s.ApiAsync(HttpMethod.Put, "/api/policies/api", new { approvers = Ann })),
        Protected(
            "PUT /api/policies", "policy.created",
            s => s.ApiAsync(HttpMethod.Put, "/api/policies", new { policies = new { batch = DeploymentPolicy } })),
        Protected("DELETE /api/policies/{name}", "policy.deleted", s => s.ApiAsync(HttpMethod.Delete, "/api/policies/api")),
        Protected("POST /new-policy", "policy.created", s => s.SavePolicyAsync("/new-policy", "0", Policy)),
        Protected(
            "POST /policies/{name}/edit", "policy.updated",
            s => s.SavePolicyAsync("/policies/page/edit", "1", Policy.Replace("security", "legal", StringComparison.Ordinal))),
        Protected("POST /api/keys", "key.created", s => s.CreateKeysAsync("first", "second", "third", "fourth")),
        Protected(
            "POST /keys", "key.created policy.updated",
            s => s.FormAsync("/keys", ("name", "ci"), ("roles", "requester"), ("days", "30"), ("policy", "page"))),
        Protected("POST /policies/{name}/delete", "policy.deleted", s => s.FormAsync("/policies/page/delete", ("version", "3"))),
        NeverDelayed("DELETE /api/keys/{id}", "key.revoked", s => s.ApiAsync(HttpMethod.Delete, $"/api/keys/{s.Ids["first"]}")),
        NeverDelayed("POST /keys/{id}/revoke", "key.revoked", s => s.FormAsync($"/keys/{s.Ids["second"]}/revoke")),
        NeverDelayed("POST /api/agents/{name}/stop", "key.revoked agent.stopped", s => s.PostAsync("/api/agents/third/stop")),
        NeverDelayed("POST /agents/{name}/stop", "key.revoked agent.stopped", s => s.FormAsync("/agents/fourth/stop", Confirmed)),
        Protected("POST /api/invitations", "account.invited", s => s.PostAsync("/api/invitations", new { name = "dan@example.com" })),
        Protected(
            "POST /people/invite", "account.invited group.member-added",
            s => s.FormAsync("/people/invite", ("name", "eve@example.com"), ("roles", "approver"), ("groups", "legal"))),
        Protected("POST /people/reset", "account.reset", s => s.FormAsync("/people/reset", Bob)),
        Protected("POST /people/edit", "account.updated", s => s.FormAsync("/people/edit", Bob, ("version", "2"), ("roles", "auditor"))),
        Protected(
            "PATCH /api/people/{name}", "person.updated",
            s => s.ApiAsync(HttpMethod.Patch, "/api/people/bob@example.com", new { logins = (string[])["bob-acme"] })),
        Protected("POST /people/logins", "person.updated", s => s.FormAsync("/people/logins", Bob, ("logins", "bob-acme\r\nbobby"))),
        Protected("POST /groups", "group.created", s => s.FormAsync("/groups", ("name", "team"))),
        Protected("POST /groups/add", "account.updated group.member-added", s => s.FormAsync("/groups/add", Team, Bob))
            with { Proposed = ["group.member-added"] },
        Protected("POST /groups/remove", "account.updated group.member-removed", s => s.FormAsync("/groups/remove", Team, Bob))
            with { Proposed = ["group.member-removed"] },
        Protected("POST /groups/delete", "group.deleted", s => s.FormAsync("/groups/delete", Team)),
        Protected("PUT /api/groups/{name}", "group.created", s => s.ApiAsync(HttpMethod.Put, "/api/groups/team")),
        Protected("PUT /api/groups/{name}/members/{member}", "account.updated group.member-added", s => s.ApiAsync(HttpMethod.Put, Member))
            with { Proposed = ["group.member-added"] },
        Protected(
            "DELETE /api/groups/{name}/members/{member}", "account.updated group.member-removed",
            s => s.ApiAsync(HttpMethod.Delete, Member))
            with { Proposed = ["group.member-removed"] },
        Protected("DELETE /api/groups/{name}", "group.deleted", s => s.ApiAsync(HttpMethod.Delete, "/api/groups/team")),
        NeverDelayed("POST /api/people/{name}/unlock", "account.unlocked", s => s.PostAsync("/api/people/bob@example.com/unlock")),
        NeverDelayed("POST /people/unlock", "account.unlocked", s => s.FormAsync("/people/unlock", Bob)),
        NeverDelayed("POST /api/people/{name}/sign-out", "person.signed-out", s => s.PostAsync("/api/people/bob@example.com/sign-out")),
        NeverDelayed("POST /people/sign-out", "person.signed-out", s => s.FormAsync("/people/sign-out", Bob)),
        NeverDelayed("POST /people/deactivate", "account.deactivated", s => s.FormAsync("/people/deactivate", Bob)),
        Protected("POST /api/people/{name}/erase", Erasure, s => s.PostAsync("/api/people/dan@example.com/erase", Reason))
            with { Proposed = ["person.erased"] },
        Protected("POST /people/erase", "person.signed-out person.erased", s => s.FormAsync("/people/erase", Bob, Asked, Confirmed))
            with { Proposed = ["person.erased"] },
        NeverDelayed("POST /api/freezes", "freeze.started", s => s.StartFreezeAsync()),
        Protected(
            "POST /api/approvals/{id}/exempt", "request.exempted",
            async s => await s.PostAsync($"/api/approvals/{await s.AskAsync()}/exempt", Reason)),
        Protected("DELETE /api/freezes/{id}", "freeze.lifted", s => s.ApiAsync(HttpMethod.Delete, $"/api/freezes/{s.Ids["freeze"]}")),
        NeverDelayed("POST /freezes", "freeze.started", s => s.FormAsync("/freezes", Asked)),
        Protected(
            "POST /approvals/{id}/exempt", "request.exempted",
            async s => await s.FormAsync($"/approvals/{await s.AskAsync()}/exempt", Asked, Confirmed)),
        Protected("POST /freezes/{id}/lift", "freeze.lifted", async s => await s.FormAsync($"/freezes/{await s.FindFreezeAsync()}/lift")),
        NeverDelayed("POST /api/freeze-schedules", "freeze.scheduled freeze.started", s => s.CreateSchedulesAsync("schedule", "weekly")),
        Protected(
            "DELETE /api/freeze-schedules/{id}", "freeze.schedule-removed freeze.lifted",
            s => s.ApiAsync(HttpMethod.Delete, $"/api/freeze-schedules/{s.Ids["schedule"]}"))
            with { Proposed = ["freeze.schedule-removed"] },
        Protected(
            "POST /freezes/schedules/{id}/remove", "freeze.schedule-removed freeze.lifted",
            s => s.FormAsync($"/freezes/schedules/{s.Ids["weekly"]}/remove"))
            with { Proposed = ["freeze.schedule-removed"] },
        Protected(
            "POST /api/approvals/{id}/replace", "request.approver-replaced",
            async s => await s.PostAsync($"/api/approvals/{await s.AskAsync()}/replace", new { from = Ann[0], to = "user:new" })),
        Protected(
            "POST /approvals/{id}/replace", "request.approver-replaced",
            async s => await s.FormAsync(
                $"/approvals/{await s.AskAsync()}/replace", ("from", Ann[0]), ("to", "user:new"), ("sure", "user:new"), Confirmed)),
        Protected(
            "POST /approvals/{id}/override", "request.overridden",
            async s => await s.FormAsync(
                $"/approvals/{await s.AskAsync()}/override", ("outcome", "approved"), ("reason", "Now"), Confirmed)),
        Protected(
            "POST /api/approvals/{id}/override", "request.overridden",
            async s => await s.PostAsync($"/api/approvals/{await s.AskAsync()}/override", new { outcome = "approved", reason = "Now" })),
        NeverDelayed(
            "POST /api/deliveries/{id}/retry", "delivery.retried",
            async s => await s.PostAsync($"/api/deliveries/{await s.FindDeliveryAsync()}/retry")),
        NeverDelayed(
            "POST /deliveries/{id}/retry", "delivery.retried",
            async s => await s.FormAsync($"/deliveries/{await s.FindDeliveryAsync()}/retry")),
        NeverDelayed("POST /deliveries/retry", "delivery.retried", s => s.RetryFailedAsync()),
        Protected("POST /api/approvals/{id}/erase", "request.erased", s => s.PostAsync($"/api/approvals/{s.Ids["request"]}/erase", Reason)),
        NeverDelayed(
            "POST /deployments/hide", "deployment.hidden", async s => await s.FormAsync("/deployments/hide", await s.DeployAsync())),
        NeverDelayed("POST /deployments/show", "deployment.unhidden", s => s.FormAsync("/deployments/show", ("service", "shop"))),
        NeverDelayed("POST /api/cluster/drain", "node.drained", s => s.PostAsync("/api/cluster/drain", new { node = "other" })),
        NeverDelayed("POST /cluster/drain", "node.drained", s => s.FormAsync("/cluster/drain", ("node", "other"))),
    ];

    private static string[] Ann => ["user:ann@example.com"];

    private static object DeploymentPolicy => new { approvers = Ann, environment = "production" };

    private static object Reason => new { reason = "Asked" };

    private static (string, string) Bob => ("name", "bob@example.com");

    private static (string, string) Team => ("group", "team");

    private static (string, string) Asked => ("reason", "Asked");

    private static (string, string) Confirmed => ("confirmed", "yes");

    private Dictionary<string, string> Ids { get; } = new(StringComparer.Ordinal);

    private static OperatorAction Protected(string route, string types, Func<OperatorActions, Task<BrowserResponse>> run) =>
        new(route, IsProtected: true, types.Split(' '), run);

    private static OperatorAction NeverDelayed(string route, string types, Func<OperatorActions, Task<BrowserResponse>> run) =>
        new(route, IsProtected: false, types.Split(' '), run);

    [GeneratedRegex("name=\"reviewed\" value=\"(?<digest>[^\"]+)", RegexOptions.None, 5000)]
    private static partial Regex ReviewedField();

    private Task<BrowserResponse> ApiAsync(HttpMethod method, string path, object? body = null) =>
        usesCookie ? browser.CallAsync(method, path, body) : site.CallAsync(LocalSite.Operator, method, path, body);

    private Task<BrowserResponse> PostAsync(string path, object? body = null) => ApiAsync(HttpMethod.Post, path, body);

    private Task<BrowserResponse> FormAsync(string path, params (string, string)[] fields) => LocalSite.SubmitAsync(browser, path, fields);

    private async Task<BrowserResponse> SavePolicyAsync(string path, string version, string json)
    {
        (string, string)[] fields = [("name", "page"), ("version", version), ("json", json)];
        var review = await FormAsync(path, [.. fields, ("action", "review")]);
        var digest = ReviewedField().Match(review.Text).Groups["digest"].Value;
        return await FormAsync(path, [.. fields, ("action", "save"), ("reviewed", digest)]);
    }

    private async Task<BrowserResponse> CreateKeysAsync(params string[] names)
    {
        BrowserResponse response = null!;
        foreach (var name in names)
        {
            response = await PostAsync("/api/keys", new { name });
            if (response.Status != 201)
                return response;
            Ids[name] = response.Json.GetProperty("id").GetString()!;
        }

        return response;
    }

    private async Task<BrowserResponse> StartFreezeAsync()
    {
        var response = await PostAsync("/api/freezes", Reason);
        Ids["freeze"] = response.Json.GetProperty("id").GetString()!;
        return response;
    }

    private async Task<BrowserResponse> CreateSchedulesAsync(params string[] reasons)
    {
        BrowserResponse response = null!;
        object[] weekly = [new { from = "fri 16:00", until = "mon 08:00" }];
        foreach (var reason in reasons)
        {
            response = await PostAsync("/api/freeze-schedules", new { reason, timeZone = "UTC", weekly });
            Ids[reason] = response.Json.GetProperty("id").GetString()!;
        }

        return response;
    }

    private async Task<string> FindFreezeAsync() =>
        (await ApiAsync(HttpMethod.Get, "/api/freezes")).Json.GetProperty("items")[0].GetProperty("id").GetString()!;

    private async Task<string> AskAsync()
    {
        var response = await site.CallAsync(Requester, HttpMethod.Post, "/api/approvals", new { title = "Deploy", approvers = Ann });
        response.Status.ShouldBe(201, response.Text);
        return Ids["request"] = response.Json.GetProperty("id").GetString()!;
    }

    private async Task<(string, string)> DeployAsync()
    {
        var body = new { policy = "batch", service = "shop" };
        var response = await site.CallAsync(Requester, HttpMethod.Post, "/api/approvals", body);
        response.Status.ShouldBe(201, response.Text);
        return ("service", "shop");
    }

    /// <summary>Marks only finished deliveries as failed, because the server may still change the others.</summary>
    private async Task<BrowserResponse> RetryFailedAsync()
    {
        const string Sql = "UPDATE approval_notifications SET status = 'failed' WHERE status <> 'pending' RETURNING 1";
        await Eventually.Async(async () => await site.SqlAsync(Sql) is not null, because: "no delivery has finished");
        return await FormAsync("/deliveries/retry");
    }

    private async Task<string> FindDeliveryAsync()
    {
        const string Sql = "SELECT min(id) FROM approval_notifications";
        await Eventually.Async(async () => await site.SqlAsync(Sql) is string, because: "no delivery was planned");
        return (string)(await site.SqlAsync(Sql))!;
    }
}
