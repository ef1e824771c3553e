using System.Text.Json;
using Approvals.Testing;

namespace Approvals.Ui.Tests.Support;

/// <summary>
/// A site with the demo, lists that fill a screen, and content that is hard to lay out. Only the demo's requests are assigned to the
/// demo's users. The other requests are assigned to <see cref="Approver"/>.
/// </summary>
public sealed class TeamSite : BrowserTestSite
{
    public const string Approver = "ada@example.com";
    public const string Policy = "worst-case";

    private static readonly string[] Approvers = ["user:" + Approver, "group:operations"];

    private readonly LocalIssuer issuer = new();

    /// <summary>A pending request of a workload, with long claims, a mismatch and a command.</summary>
    public string WorkloadRequestId { get; private set; } = "";

    /// <summary>A pending request with long values, inputs and an earlier approval.</summary>
    public string RequestId { get; private set; } = "";

    public string DecidedId { get; private set; } = "";

    /// <summary>The path of an open invitation.</summary>
    public string Invitation { get; private set; } = "";

    /// <summary>The path of a freeze schedule that is not in force.</summary>
    public string Schedule { get; private set; } = "";

    /// <summary>The path of the page that lifts the schedule's next occurrence.</summary>
    public string OccurrenceLift { get; private set; } = "";

    public override async Task InitializeAsync()
    {
        await base.InitializeAsync();
        await this.AddDemoAsync();
        await AddWorstCasePolicyAsync();
        await AddWorstCaseRequestsAsync();
        await AddWorkloadRequestAsync();
        await AddScheduleAsync();
        for (var number = 1; number <= 30; number++)
            await AddListRowsAsync(number);
    }

    public override async Task DisposeAsync()
    {
        await base.DisposeAsync();
        issuer.Dispose();
    }

    protected override Task<(string Key, string Value)[]> NewDatabaseAsync()
    {
        var workload = issuer.Settings("shop-deploy", "repository_id", PlatformClaims.RepositoryId)
            .Select(setting => (setting.Key.Replace(":", "__", StringComparison.Ordinal), setting.Value!));
        return Task.FromResult<(string, string)[]>(
            [("Database__Provider", "sqlite"), ("Database__ConnectionString", "Data Source=site.db"), .. workload]);
    }

    private async Task AddWorkloadRequestAsync()
    {
        var claims = PlatformClaims.GitHub(gitRef: "refs/heads/" + new string('w', 300));
        var context = new
        {
            branch = "main",
            command = (string[])["terraform", "apply", "my plan.bin"],
            workingDirectory = "/" + new string('d', 150),
            host = "build-7",
            pinnedFiles = new[] { new { name = "my plan.bin", sha256 = new string('c', 64) } },
        };
        var body = new { title = "Apply the plan", approvers = Approvers, context };
        var created = await SendAsync(HttpMethod.Post, First.Url + "/api/approvals", issuer.Token(claims), body);
        WorkloadRequestId = JsonElement.Parse(created).GetProperty("id").GetString()!;
    }

    private async Task AddScheduleAsync()
    {
        object[] weekly = [TestFreezes.SpanAround(TimeProvider.System.GetUtcNow().AddDays(3))];
        var body = new { reason = new string('W', 200), policies = (string[])[Policy], timeZone = "America/Argentina/Salta", weekly };
        var schedule = await OperateAsync("/api/freeze-schedules", body);
        Schedule = $"/freezes/schedules/{schedule.GetProperty("id")}";
        OccurrenceLift = $"/freezes/{schedule.GetProperty("next").GetProperty("id")}/lift";
    }

    private async Task AddListRowsAsync(int number)
    {
        string[] groups = [$"team-{number}"];
        string[] roles = ["requester"];
        var person = new { name = $"user{number}@example.com", displayName = $"Test User {number}", roles, groups };
        var invitation = await OperateAsync("/api/invitations", person);
        Invitation = new Uri(new Uri(First.Url), invitation.GetProperty("url").GetString()).PathAndQuery;
        var agent = number % 2 == 0 ? new { owner = "user:" + Approver, run = "nightly", host = "build-7" } : null;
        await OperateAsync("/api/keys", new { name = $"pipeline-{number}", roles, agent });
        string[] requesters = [$"service:release-{number}"];
        await PutPolicyAsync($"release-{number}", new { requesters, approvers = new[] { "group:" + groups[0] } });
        await AskAsync(new { title = $"Deploy checkout 2.{number}.0 to production", approvers = Approvers });
        DecidedId = await AskAsync(new { title = $"Deploy search 2.{number}.0 to production", approvers = Approvers });
        await ApproveAsync(DecidedId, Approver);
    }

    private async Task AddWorstCasePolicyAsync()
    {
        await PutPolicyAsync(Policy, new
        {
            requesters = new[] { "service:look-*", "group:" + new string('w', 150) },
            approvers = Approvers,
            requireMinApprovers = 2,
            description = new string('W', 200),
        });
        var rules = new[] { new { from = Approvers, min = 2 }, new { from = new[] { "group:legal" }, min = 1 } };
        await PutPolicyAsync(Policy, new
        {
            requesters = new[] { "service:look" },
            stages = new[] { new { name = "security", rules } },
            autoApprove = new { path = "/environment", op = "eq", value = new string('x', 300) },
        });
    }

    private async Task AddWorstCaseRequestsAsync()
    {
        const string LongWord = "Rechnungslauf für Donaudampfschifffahrtsgesellschaftskapitäneinundzwanzigsterseptember freigeben";
        const string Arabic = "الموافقة على نشر الإصدار الجديد من خدمة المدفوعات";
        var approvers = Approvers;
        await AskAsync(new { title = LongWord, approvers, workflowId = "rechnungslauf", timeoutMs = 3_600_000 });
        await AskAsync(new { title = Arabic, description = "سيتم تحديث **جميع الخوادم** الليلة.", approvers, priority = "low" });
        await AskAsync(new { title = new string('W', 200), approvers, workflowId = new string('w', 200), priority = "critical" });
        var done = await AskAsync(new { title = "Deploy 1", approvers, workflowId = "deploy", context = new { build = 1 } });
        await ApproveAsync(done, Approver);
        var table = "| a | b |\n|---|---|\n| 1 | `" + new string('x', 300) + "` |";
        RequestId = await AskAsync(new
        {
            title = "Deploy 2",
            description = $"# All\n\n- of [it](https://example.com)\n\n{table}\n\n![picture](https://example.com/p.png)",
            approvers,
            requireMinApprovers = 2,
            workflowId = "deploy",
            context = new { build = 2, path = new string('p', 300), nested = new { deep = true } },
            inputs = new object[]
            {
                new { name = "ticket", type = "string", required = true },
                new { name = "scope", type = "choice", choices = new[] { "EU", "US" } },
                new { name = "sure", type = "boolean" },
            },
            tags = new { team = "payments" },
        });
        await CommentAsync(RequestId, new string('w', 100) + "@example.com");
    }
}
