using System.Text.Json;
using Approvals.Testing;

namespace Approvals.Host.Tests.Guards;

/// <summary>The forms of operators, by route. A word after the route distinguishes several uses of one form.</summary>
internal static class OperatorForms
{
    private const string Bob = "bob@example.com";

    public static Dictionary<string, Func<FormSite, Task<FormUse>>> All { get; } = new(StringComparer.Ordinal)
    {
        ["/freezes"] = site => Task.FromResult(Create(site, "/freezes/new", "/freezes", "/api/freezes", ("reason", "Single"))),
        ["/freezes weekly"] = site => Task.FromResult(Schedule(site)),
        ["/freezes/{id}/lift"] = site => EndAsync(site, "/api/freezes", "/freezes/{0}/lift", new { reason = "Ended" }),
        ["/freezes/schedules/{id}/remove"] = site =>
            EndAsync(site, "/api/freeze-schedules", "/freezes/schedules/{0}/remove", new { reason = "Ended", timeZone = "UTC", Weekly }),
        ["/keys"] = site => Task.FromResult(Create(site, "/keys/new", "/keys", "/api/keys", ("name", "created"))),
        ["/keys/{id}/revoke"] = RevokeKeyAsync,
        ["/agents/{name}/stop"] = StopAgentAsync,
        ["/groups"] = site => Task.FromResult(CreateGroup(site)),
        ["/groups/add"] = site => SetMemberAsync(site, "add", isMember: true),
        ["/groups/remove"] = site => SetMemberAsync(site, "remove", isMember: false),
        ["/groups/delete"] = DeleteGroupAsync,
        ["/people/invite"] = site => Task.FromResult(Invite(site)),
        ["/people/reset"] = ResetAsync,
        ["/people/deactivate"] = DeactivateAsync,
        ["/people/unlock"] = UnlockAsync,
        ["/people/edit"] = EditAccountAsync,
        ["/new-policy"] = site => Task.FromResult(SavePolicy(site, "created", "/new-policy")),
        ["/policies/{name}/edit"] = EditPolicyAsync,
        ["/policies/{name}/delete"] = DeletePolicyAsync,
        ["/deliveries/retry"] = RetryDeliveriesAsync,
        ["/deployments/hide"] = site => SetHiddenAsync(site, "hide", "show"),
        ["/deployments/show"] = site => SetHiddenAsync(site, "show", "hide"),
    };

    private static object[] Weekly => [new { from = "fri 16:00", until = "fri 16:01" }];

    private static object Policy => new { approvers = (string[])["user:" + Bob], requesters = (string[])["service:other"] };

    private static FormUse Create(FormSite site, string page, string action, string list, (string Name, string Value) label) =>
        new(page, action, async () => (await site.FindAsync(list, label.Name, label.Value)).Count)
        {
            Typed = [label],
            IsUndoneAtEnd = true,
            Undo = async () => await site.DeleteAsync($"{list}/{(await site.FindAsync(list, label.Name, label.Value)).Single()}"),
        };

    private static FormUse Schedule(FormSite site)
    {
        var use = Create(site, "/freezes/new", "/freezes", "/api/freeze-schedules", ("reason", "Weekly"));
        return use with { Typed = [.. use.Typed, ("repeat", "weekly"), ("timeZone", "UTC")], Confirmation = [] };
    }

    private static async Task<FormUse> EndAsync(FormSite site, string list, string route, object body)
    {
        var id = (await site.PostAsync(list, body)).GetProperty("id").GetString()!;
        var path = route.Replace("{0}", id, StringComparison.Ordinal);
        return new FormUse(path, path, async () => 1 - (await site.FindAsync(list, "id", id)).Count);
    }

    private static async Task<FormUse> RevokeKeyAsync(FormSite site)
    {
        var id = (await site.PostAsync("/api/keys", new { name = "revoked" })).GetProperty("id").GetString()!;
        return new FormUse("/keys", $"/keys/{id}/revoke", async () => 1 - (await site.FindAsync("/api/keys", "id", id)).Count);
    }

    private static async Task<FormUse> StopAgentAsync(FormSite site)
    {
        await CreateKeyAsync();
        return new FormUse("/agents", "/agents/helper/stop", async () => 1 - (await site.FindAsync("/api/keys", "name", "helper")).Count)
        {
            Undo = CreateKeyAsync,
        };

        Task CreateKeyAsync() => site.PostAsync("/api/keys", new { name = "helper", agent = new { owner = "user:" + FormSite.Root } });
    }

    private static FormUse CreateGroup(FormSite site) =>
        new("/groups", "/groups", () => site.CountRowsAsync("local_groups WHERE name = 'group:created'"))
        {
            Typed = [("name", "created")],
            Undo = () => site.DeleteAsync("/api/groups/created"),
        };

    private static async Task<FormUse> SetMemberAsync(FormSite site, string group, bool isMember)
    {
        var member = $"/api/groups/{group}/members/{Bob}";
        await site.PutAsync($"/api/groups/{group}");
        await UndoAsync();
        var accounts = $"local_accounts WHERE name = 'user:{Bob}' AND groups {(isMember ? "" : "NOT")} LIKE '%{group}%'";
        return new FormUse($"/groups/members?group={group}", $"/groups/{group}", () => site.CountRowsAsync(accounts))
        {
            Typed = [("name", Bob)],
            Undo = UndoAsync,
        };

        Task UndoAsync() => isMember ? site.DeleteAsync(member) : site.PutAsync(member);
    }

    private static async Task<FormUse> DeleteGroupAsync(FormSite site)
    {
        await site.PutAsync("/api/groups/deleted");
        return new FormUse("/groups/members?group=deleted", "/groups/delete", CountAsync)
        {
            Undo = () => site.PutAsync("/api/groups/deleted"),
        };

        async Task<int> CountAsync() => 1 - await site.CountRowsAsync("local_groups WHERE name = 'group:deleted'");
    }

    private static Task<int> CountLinksAsync(FormSite site, string name) =>
        site.CountRowsAsync($"invitations JOIN local_accounts USING (person_id) WHERE name = 'user:{name}'");

    private static FormUse Invite(FormSite site) => new("/people/invite", "/people/invite", () => CountLinksAsync(site, "new@example.com"))
    {
        Typed = [("name", "new@example.com")],
        Undo = () => site.SubmitAsync("/people/deactivate", ("name", "new@example.com")),
        MayBeOutdated = true,
    };

    private static async Task<FormUse> ResetAsync(FormSite site)
    {
        const string Name = "reset@example.com";
        (await site.Site.JoinAsync(Name)).Dispose();
        return new FormUse($"/people/reset?name={Name}", "/people/reset", () => CountLinksAsync(site, Name))
        {
            Undo = () => site.SubmitAsync("/people/deactivate", ("name", Name)),
        };
    }

    private static async Task<FormUse> DeactivateAsync(FormSite site)
    {
        const string Name = "leaver@example.com";
        await JoinAsync();
        var withoutPassword = $"local_accounts WHERE name = 'user:{Name}' AND password_hash IS NULL";
        return new FormUse($"/people/deactivate?name={Name}", "/people/deactivate", () => site.CountRowsAsync(withoutPassword))
        {
            Undo = JoinAsync,
        };

        async Task JoinAsync() => (await site.Site.JoinAsync(Name)).Dispose();
    }

    private static async Task<FormUse> UnlockAsync(FormSite site)
    {
        const string Name = "locked@example.com";
        (await site.Site.JoinAsync(Name)).Dispose();
        await LockAsync();
        var unlocked = $"local_accounts WHERE name = 'user:{Name}' AND failures = 0";
        return new FormUse($"/people/account?name={Name}", "/people/unlock", () => site.CountRowsAsync(unlocked)) { Undo = LockAsync };

        Task LockAsync() => site.Site.SqlAsync($"UPDATE local_accounts SET failures = 1000 WHERE name = 'user:{Name}'");
    }

    private static async Task<FormUse> EditAccountAsync(FormSite site)
    {
        const string Name = "edited@example.com";
        (await site.Site.JoinAsync(Name)).Dispose();
        var inGroup = $"local_accounts WHERE name = 'user:{Name}' AND groups LIKE '%edited%'";
        return new FormUse($"/people/account?name={Name}", "/people/edit", () => site.CountRowsAsync(inGroup))
        {
            Typed = [("groups", "edited")],
            Undo = () => site.DeleteAsync($"/api/groups/edited/members/{Name}"),
            MayBeOutdated = true,
        };
    }

    private static FormUse SavePolicy(FormSite site, string name, string path) => new(path, path, () => CountPoliciesAsync(site, name))
    {
        Typed = [("name", name), ("view", "json"), ("json", JsonSerializer.Serialize(Policy)), ("action", "review")],
        Confirmation = [("action", "save")],
        Undo = () => site.DeleteAsync($"/api/policies/{name}"),
        MayBeOutdated = true,
    };

    private static async Task<FormUse> EditPolicyAsync(FormSite site)
    {
        await UndoAsync();
        return SavePolicy(site, "edited", "/policies/edited/edit") with { Undo = UndoAsync };

        Task UndoAsync() => site.PutAsync("/api/policies/edited", new { approvers = (string[])["user:" + FormSite.Root] });
    }

    private static async Task<FormUse> DeletePolicyAsync(FormSite site)
    {
        const string Path = "/policies/deleted/delete";
        await UndoAsync();
        return new FormUse(Path, Path, async () => 1 - await CountPoliciesAsync(site, "deleted"))
        {
            Undo = UndoAsync,
            MayBeOutdated = true,
        };

        Task UndoAsync() => site.PutAsync("/api/policies/deleted", Policy);
    }

    private static async Task<FormUse> RetryDeliveriesAsync(FormSite site)
    {
        var request = await site.AskAsync(new { title = "Deploy", approvers = (string[])["user:" + Bob] });
        var rows = $"approval_id = '{request.Split('/')[^1]}'";
        await FailAsync();
        var retried = $"approval_notifications WHERE {rows} AND status <> 'failed'";
        return new FormUse("/deliveries", "/deliveries/retry", () => site.CountRowsAsync(retried)) { Undo = FailAsync };

        Task FailAsync()
        {
            var sql = $"UPDATE approval_notifications SET status = 'failed' WHERE {rows} AND status = 'sent' RETURNING 1";
            return Eventually.Async(async () => await site.Site.SqlAsync(sql) is not null, because: "the delivery has not finished");
        }
    }

    private static async Task<int> CountPoliciesAsync(FormSite site, string name)
    {
        var policy = await site.Browser.CallAsync(HttpMethod.Get, $"/api/policies/{name}");
        return policy.Status == 200 && policy.Text.Contains("service:other", StringComparison.Ordinal) ? 1 : 0;
    }

    private static async Task<FormUse> SetHiddenAsync(FormSite site, string action, string opposite)
    {
        var requesters = (string[])["user:deployer@example.com"];
        await site.PutAsync("/api/policies/deploy", new { approvers = (string[])["user:" + Bob], environment = "production", requesters });
        await site.AskAsync(new { policy = "deploy", service = action }, "deployer@example.com");
        await UndoAsync();
        return new FormUse($"/deployments?service={action}", $"/deployments/{action}", CountAsync) { Undo = UndoAsync };

        Task UndoAsync() => site.SubmitAsync($"/deployments/{opposite}", ("service", action));

        async Task<int> CountAsync()
        {
            var hidden = await site.CountRowsAsync($"hidden_deployments WHERE target LIKE '%{action}%'");
            return action == "hide" ? hidden : 1 - hidden;
        }
    }
}
