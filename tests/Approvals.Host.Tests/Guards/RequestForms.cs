namespace Approvals.Host.Tests.Guards;

/// <summary>The forms that create or change a request, by route.</summary>
internal static class RequestForms
{
    private const string Bob = "user:bob@example.com";
    private const string Root = "user:" + FormSite.Root;

    private static readonly (string, string) Reason = ("reason", "Not today");

    public static Dictionary<string, Func<FormSite, Task<FormUse>>> All { get; } = new(StringComparer.Ordinal)
    {
        ["/approvals/new"] = CreateAsync,
        ["/approvals/{id}/approve"] = site => VoteAsync(site, "approve"),
        ["/approvals/{id}/reject"] = site => VoteAsync(site, "reject"),
        ["/approvals/{id}/retract"] = RetractAsync,
        ["/approvals/{id}/delegate"] = DelegateAsync,
        ["/approvals/{id}/revoke"] = RevokeDelegationAsync,
        ["/approvals/{id}/override"] = OverrideAsync,
        ["/approvals/{id}/comment"] = site => RecordAsync(site, "comment", "commented", page: "", ("text", "Why?")),
        ["/approvals/{id}/remind"] = site => RecordAsync(site, "remind", "reminded", page: ""),
        ["/approvals/{id}/cancel"] = site => RecordAsync(site, "cancel", "decided", page: "/cancel", Reason),
        ["/approvals/{id}/revoke-approval"] = RevokeApprovalAsync,
        ["/approvals/{id}/request-changes"] = RequestChangesAsync,
        ["/approvals/{id}/allow"] = AllowAsync,
        ["/approvals/{id}/end-allowance"] = EndAllowanceAsync,
        ["/approvals/batch"] = VoteInBulkAsync,
    };

    /// <summary>No single vote decides this request.</summary>
    private static Task<string> AskAsync(FormSite site, string title = "Deploy") => site.AskAsync(new
    {
        title,
        approvers = (string[])[Root, Bob, "user:cy@example.com"],
        requireMinApprovers = 2,
        requireMinRejections = 2,
    });

    private static Task<int> CountEventsAsync(FormSite site, string request, string type) =>
        site.CountRowsAsync($"approval_audit_log WHERE approval_id = '{request.Split('/')[^1]}' AND type = '{type}'");

    private static async Task<int> CountAsync(FormSite site, string request, string list) =>
        (await site.GetAsync("/api" + request)).GetProperty(list).GetArrayLength();

    private static async Task<FormUse> CreateAsync(FormSite site)
    {
        await site.PutAsync("/api/policies/expense", new { approvers = (string[])[Bob], requesters = (string[])[Root] });
        return new FormUse("/approvals/new?policy=expense", "/approvals/new", async () => (await FindAsync()).Count)
        {
            Typed = [("title", "A train ticket")],
            Confirmation = [],
            Undo = async () => await site.PostAsync($"/api/approvals/{(await FindAsync()).Single()}/cancel"),
        };

        Task<List<string>> FindAsync() => site.FindAsync("/api/approvals/pending?policy=expense", "title", "A train ticket");
    }

    private static async Task<FormUse> VoteAsync(FormSite site, string verdict)
    {
        var request = await AskAsync(site);
        return new FormUse($"{request}/{verdict}", $"{request}/{verdict}", () => CountAsync(site, request, "votes"))
        {
            Typed = [("confirmed", "yes"), ("comment", "Checked")],
            Undo = () => site.SubmitAsync($"{request}/retract"),
        };
    }

    private static async Task<FormUse> RetractAsync(FormSite site)
    {
        var request = await AskAsync(site);
        await ApproveAsync();
        return new FormUse(request, $"{request}/retract", async () => 1 - await CountAsync(site, request, "votes")) { Undo = ApproveAsync };

        Task ApproveAsync() => site.PostAsync($"/api{request}/approve");
    }

    private static async Task<FormUse> DelegateAsync(FormSite site)
    {
        var request = await AskAsync(site);
        return new FormUse($"{request}/delegate", $"{request}/delegate", () => CountDelegationsAsync(site, request))
        {
            Typed = [("to", "dee@example.com"), ("sure", "dee@example.com"), ("confirmed", "yes")],
            Undo = () => site.SubmitAsync($"{request}/revoke"),
        };
    }

    private static async Task<FormUse> RevokeDelegationAsync(FormSite site)
    {
        var request = await AskAsync(site);
        await UndoAsync();
        return new FormUse(request, $"{request}/revoke", async () => 1 - await CountDelegationsAsync(site, request)) { Undo = UndoAsync };

        Task UndoAsync() => site.PostAsync($"/api{request}/delegate", new { to = "user:dee@example.com" });
    }

    private static async Task<int> CountDelegationsAsync(FormSite site, string request) =>
        await CountEventsAsync(site, request, "delegated") - await CountEventsAsync(site, request, "delegation-revoked");

    private static async Task<FormUse> OverrideAsync(FormSite site)
    {
        var request = await AskAsync(site);
        return new FormUse($"{request}/override", $"{request}/override", CountApprovalsAsync)
        {
            Typed = [("outcome", "approved"), ("confirmed", "yes"), Reason],
            Undo = () => site.PostAsync($"/api{request}/revoke", new { reason = "A mistake" }),
            MayBeOutdated = true,
        };

        async Task<int> CountApprovalsAsync() =>
            await CountEventsAsync(site, request, "decided") - await CountEventsAsync(site, request, "revoked");
    }

    private static async Task<FormUse> RevokeApprovalAsync(FormSite site)
    {
        var request = await site.AskAsync(new { title = "Deploy", approvers = (string[])[Root] });
        await site.PostAsync($"/api{request}/approve");
        var path = $"{request}/revoke-approval";
        return new FormUse(path, path, () => CountEventsAsync(site, request, "revoked")) { Typed = [("confirmed", "yes"), Reason] };
    }

    private static async Task<FormUse> RequestChangesAsync(FormSite site)
    {
        var request = await site.AskAsync(new { title = "Deploy", approvers = (string[])[Root] });
        var path = $"{request}/request-changes";
        return new FormUse(path, path, () => CountEventsAsync(site, request, "decided")) { Typed = [("comment", "Add a test")] };
    }

    private static async Task<FormUse> VoteInBulkAsync(FormSite site)
    {
        // A request like one that was rejected has a warning, and cannot be approved in bulk.
        var request = await AskAsync(site, "Restart");
        return new FormUse("/", "/approvals/batch", () => CountAsync(site, request, "votes"))
        {
            Typed = [("ids", request.Split('/')[^1] + ":1"), ("verdict", "approve"), ("confirmed", "yes")],
            Undo = () => site.SubmitAsync($"{request}/retract"),
        };
    }

    private static async Task<string> AskWithAllowanceAsync(FormSite site, string file)
    {
        const string Agent = "agent@example.com";
        var allowance = new { sameAs = (string[])["/file"], uses = 5, forMs = 3_600_000 };
        string[] requesters = ["user:" + Agent];
        await site.PutAsync("/api/policies/agent", new { approvers = (string[])[Root], requesters, allowance });
        return await site.AskAsync(new { policy = "agent", title = "Write", context = new { file } }, Agent);
    }

    private static async Task<FormUse> AllowAsync(FormSite site)
    {
        var request = await AskWithAllowanceAsync(site, "allowed");
        return new FormUse($"{request}/allow", $"{request}/allow", CountAllowancesAsync)
        {
            Typed = [("confirmed", "yes")],
            Undo = () => site.SubmitAsync($"{request}/end-allowance"),
            MayBeOutdated = true,
        };

        async Task<int> CountAllowancesAsync() =>
            await CountEventsAsync(site, request, "decided") - await CountEventsAsync(site, request, "allowance-ended");
    }

    private static async Task<FormUse> EndAllowanceAsync(FormSite site)
    {
        var request = await AskWithAllowanceAsync(site, "ended");
        await site.PostAsync($"/api{request}/approve", new { allowance = new { uses = 2, forMs = 3_600_000 } });
        return new FormUse(request, $"{request}/end-allowance", () => CountEventsAsync(site, request, "allowance-ended"));
    }

    /// <summary>An action that adds one event, and that nothing undoes.</summary>
    private static async Task<FormUse> RecordAsync(FormSite site, string action, string type, string page, params (string, string)[] typed)
    {
        var request = await AskAsync(site);
        return new FormUse(request + page, $"{request}/{action}", () => CountEventsAsync(site, request, type))
        {
            Typed = [("confirmed", "yes"), .. typed],
        };
    }
}
