using System.Net;
using System.Runtime.InteropServices;
using System.Text.Json;
using Approvals.Domain.Principals;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Host.Tests.TwoPerson;
using Approvals.Testing;
using Approvals.Web.Setup;
using static Approvals.Host.Tests.Accounts.LocalSite;

namespace Approvals.Host.Tests.Accounts;

/// <summary>The checklist's steps from the Deploy template to a gated deployment.</summary>
[Trait("Tier", "CI")]
public sealed class GetStartedTests : IAsyncLifetime
{
    /// <summary>The apostrophe needs quoting in a shell.</summary>
    private const string Ann = "ann.o'neil@example.com";
    private const string Bob = "bob@example.com";
    private const string Template = "/new-policy?from=deploy";
    private const string KeyForm = "action=\"/keys\"";

    private readonly DirectoryInfo home = Directory.CreateTempSubdirectory("approvals-get-started-");
    private LocalSite site = null!;
    private BrowserClient ann = null!;
    private BrowserClient bob = null!;

    public async Task InitializeAsync()
    {
        site = await StartAsync("sqlite");
        ann = await site.JoinAsync(Ann, ["operator", "approver", "requester"]);
        bob = await site.JoinAsync(Bob);
    }

    public async Task DisposeAsync()
    {
        ann.Dispose();
        bob.Dispose();
        await site.DisposeAsync();
        home.Delete(recursive: true);
    }

    [Fact]
    public async Task Key_cannot_ask_outside_the_policy_and_no_person_is_bound()
    {
        var key = CodeOf(await CreateKeyAsync(), "new-key");
        (await ItemsAsync(ann, "/api/policies")).ShouldHaveSingleItem().GetProperty("version").GetInt32().ShouldBe(1);
        await PutPolicyAsync("open", new { everyone = true });
        await PutPolicyAsync("unlisted", new { requireMinApprovers = 1 });
        const string Initiator = "user:" + Ann;
        var ownApprovers = new { title = "Deploy", initiator = Initiator, approvers = new[] { "user:eve@example.com" } };

        foreach (var policy in new[] { "starter", "general", "open", "unlisted" })
            (await AskAsync(new { title = "Deploy", initiator = Initiator, policy })).Status.ShouldBe(403, policy);
        (await AskAsync(ownApprovers)).Status.ShouldBe(403);
        (await AskAsync(new { title = "Deploy" })).Status.ShouldBe(403, "the policy requires an initiator");
        (await site.CallAsync(key, HttpMethod.Put, "/api/policies/own", new { })).Status.ShouldBe(403);
        PolicyOf((await AskAsync(new { title = "Deploy", initiator = Initiator })).Json).ShouldBe("production-deploy");
        (await ann.CallAsync(HttpMethod.Post, "/api/approvals", ownApprovers)).Status.ShouldBe(201);

        Task<BrowserResponse> AskAsync(object body) => site.CallAsync(key, HttpMethod.Post, "/api/approvals", body);
    }

    [Fact]
    public async Task Trial_is_two_exports_and_one_command_and_runs_under_a_renamed_policy()
    {
        var page = await CreateKeyAsync(("name", "release"), ("requesters", "service:deployer"));
        var trial = CodeOf(page, "first-request");
        trial.Split('\n').Select(line => line.Split(' ')[0]).ShouldBe(["export", "export", "approvals"]);

        var run = RunAsync(trial);
        await Eventually.Async(async () => run.IsCompleted || (await ItemsAsync(bob, "/api/approvals/pending")).Count > 0);

        run.IsCompleted.ShouldBeFalse(run.Exception?.Message);
        var request = (await ItemsAsync(bob, "/api/approvals/pending")).Single();
        (await bob.CallAsync(HttpMethod.Post, $"/api/approvals/{request.GetProperty("id")}/approve")).Status.ShouldBe(200);
        (await run).Split('\n').ShouldContain("Deployed");
        PolicyOf(request).ShouldBe("release");
        request.GetProperty("requester").GetString().ShouldBe("service:deployer");
        request.GetProperty("initiator").GetString().ShouldBe("user:" + Ann);
        var checklist = await ann.GetAsync("/setup");
        checklist.Text.ShouldNotContain(KeyForm);
        CodeOf(checklist, "job-shell").ShouldContain(" --policy release ", customMessage: "the trial does not complete the last step");
    }

    [Fact]
    public async Task Checklist_asks_for_logins_before_it_prints_the_GitHub_job_and_no_job_names_an_initiator()
    {
        await CreateKeyAsync();
        var before = await ann.GetAsync("/setup");
        await SetLoginAsync(Bob, "builder-b");
        var after = await ann.GetAsync("/setup");
        await SetLoginAsync(Ann, "octo-lee");

        before.Text.ShouldNotContain("id=\"job-github\"");
        before.VisibleText().ShouldContain($"Add the name of {Bob}");
        after.VisibleText().ShouldNotContain($"Add the name of {Bob}");
        after.VisibleText().ShouldContain($"Add the name of {Ann}");
        (await ann.GetAsync("/setup")).VisibleText().ShouldNotContain($"Add the name of {Ann}");
        foreach (var job in CiJob.All.Select(job => CodeOf(after, "job-" + job.Key)))
        {
            job.ShouldContain(site.Host.Url.ToString().TrimEnd('/'));
            job.ShouldContain("exec ~/.local/bin/approvals run --policy production-deploy ");
            job.ShouldNotContain("example.com");
            job.ShouldNotContain("--initiator");
        }

        async Task SetLoginAsync(string name, string login)
        {
            var saved = await ann.CallAsync(HttpMethod.Patch, "/api/people/user:" + name, new { logins = new[] { login } });
            saved.Status.ShouldBeLessThan(300);
        }
    }

    [Fact]
    public async Task Job_keeps_the_deploy_policy_and_gains_a_line_for_staging()
    {
        const string Production = "exec ~/.local/bin/approvals run --policy release --service shop -- ./deploy.sh production";
        const string Staging = "~/.local/bin/approvals run --policy staging-deploy --service shop -- ./deploy.sh staging";
        await SaveTemplateAsync(ann, ("name", "release"));
        await PutPolicyAsync("backups", new { requesters = new[] { "service:backups" } });
        await PutPolicyAsync("other-staging", new { requesters = new[] { "service:other" }, environment = "staging", autoApprove = true });
        var before = await ann.GetAsync("/setup");

        var saved = await ann.SubmitAsync(await ann.GetAsync("/new-policy?from=staging"), "/new-policy", ("action", "save"));

        saved.Status.ShouldBe(303, saved.VisibleText());
        CodeOf(before, "job-shell").ShouldEndWith($"\"--policy\".\n{Production}");
        var after = await ann.GetAsync("/setup");
        CodeOf(after, "job-shell").ShouldEndWith($"\n{Staging}\n{Production}");
        CodeOf(after, "job-gitlab").ShouldEndWith($"\n      {Staging}\n      {Production}");
        after.Text.ShouldContain(KeyForm);
    }

    [Fact]
    public async Task Job_names_its_service_in_the_way_that_the_policy_accepts()
    {
        await SaveTemplateAsync(ann, ("environment", ""));
        var withoutEnvironment = CodeOf(await ann.GetAsync("/setup"), "job-shell");
        string[] services = ["two words", "eu-*"];
        await PutPolicyAsync("production-deploy", new { requesters = new[] { "service:ci" }, environment = "live", services });

        withoutEnvironment.ShouldEndWith(" --concurrency shop-production -- ./deploy.sh production");
        CodeOf(await ann.GetAsync("/setup"), "job-shell").ShouldEndWith(" --service eu-shop -- ./deploy.sh live");
    }

    [Fact]
    public async Task Existing_key_gets_the_command_without_its_secret()
    {
        var key = CodeOf(await CreateKeyAsync(), "new-key");

        var checklist = await ann.GetAsync("/setup");

        CodeOf(checklist, "first-request").ShouldContain("APPROVALS_TOKEN=YOUR_KEY");
        CodeOf(checklist, "job-gitlab").ShouldContain(" --service shop ");
        checklist.Text.ShouldNotContain(key);
        checklist.Text.ShouldContain("Create another key");
    }

    [Theory]
    [InlineData("requesters", "service:ci-*", "once a policy lists your pipeline")]
    [InlineData("requesters", "service:github/production/acme/shop", "once a policy lists your pipeline")]
    [InlineData("approvers-0", Ann, "would refuse a test deployment")]
    public async Task Checklist_says_why_it_offers_no_key(string field, string value, string reason)
    {
        await SaveTemplateAsync(ann, (field, value));

        var checklist = await ann.GetAsync("/setup");

        checklist.VisibleText().ShouldContain(reason);
        checklist.Text.ShouldNotContain(KeyForm);
    }

    [Fact]
    public async Task Stored_starter_policy_stays_and_no_key_is_offered_until_it_is_deleted()
    {
        await PutPolicyAsync("starter", new { requesters = new[] { "service:ci" }, requireMinApprovers = 1 });
        var stored = (await ann.GetAsync("/api/policies/starter")).Text;
        await SaveTemplateAsync(ann);

        var checklist = await ann.GetAsync("/setup");

        checklist.VisibleText().ShouldContain("service:ci can choose between the policies production-deploy and starter");
        checklist.Text.ShouldNotContain(KeyForm);
        (await ann.GetAsync("/api/policies/starter")).Text.ShouldBe(stored);
        await ann.CallAsync(HttpMethod.Delete, "/api/policies/starter");
        (await ann.GetAsync("/setup")).Text.ShouldContain(KeyForm);
    }

    [Fact]
    public async Task Form_for_a_deleted_policy_creates_no_key()
    {
        var checklist = await FollowAsync(ann, await SaveTemplateAsync(ann));
        await ann.CallAsync(HttpMethod.Delete, "/api/policies/production-deploy");

        (await ann.SubmitAsync(checklist, "/keys")).Status.ShouldBe(409);
    }

    [Fact]
    public async Task Dismissed_checklist_does_not_return()
    {
        await SubmitAsync(ann, "/setup/dismiss");

        (await SaveTemplateAsync(ann)).Header("Location").ShouldBe("/policies/production-deploy?done=saved");
        (await ann.GetAsync("/setup")).Header("Location").ShouldBe("/");
    }

    [Fact]
    public async Task Key_needs_a_recent_sign_in()
    {
        var checklist = await FollowAsync(ann, await SaveTemplateAsync(ann));
        site.Host.AdvanceClock(TimeSpan.FromMinutes(11));

        var prompt = await ann.SubmitAsync(checklist, "/keys");

        prompt.Status.ShouldBe(403);
        CodeOf(await ann.SignInAgainAsync(prompt, Password), "first-request").ShouldContain("APPROVALS_TOKEN=ak_");
    }

    private static async Task<BrowserResponse> SaveTemplateAsync(BrowserClient browser, params (string, string)[] changed)
    {
        (string, string)[] answers = [("approvers-0", Bob), ("action", "save")];
        var saved = await browser.SubmitAsync(await browser.GetAsync(Template), "/new-policy", answers.With(changed));
        saved.Status.ShouldBe(303, saved.VisibleText());
        return saved;
    }

    private static string CodeOf(BrowserResponse page, string id)
    {
        var parts = page.Text.Split($"<code id=\"{id}\">");
        parts.Length.ShouldBe(2, page.VisibleText());
        return WebUtility.HtmlDecode(parts[1].Split("</code>")[0]);
    }

    private static string? PolicyOf(JsonElement request) => request.GetProperty("policy").GetProperty("name").GetString();

    private static async Task<List<JsonElement>> ItemsAsync(BrowserClient browser, string path) =>
        [.. (await browser.GetAsync(path)).Json.GetProperty("items").EnumerateArray()];

    private async Task<BrowserResponse> CreateKeyAsync(params (string, string)[] changed) =>
        await ann.SubmitAsync(await FollowAsync(ann, await SaveTemplateAsync(ann, changed)), "/keys");

    private async Task PutPolicyAsync(string name, object policy) =>
        (await ann.CallAsync(HttpMethod.Put, "/api/policies/" + name, policy)).Status.ShouldBeLessThan(300);

    /// <summary>The environment is empty, because the tests themselves can run in CI.</summary>
    private async Task<string> RunAsync(string script)
    {
        var file = Path.Combine(home.FullName, "pasted.sh");
        await File.WriteAllTextAsync(file, "cd\n" + script);
        var dotnet = Path.GetFullPath("../../..", RuntimeEnvironment.GetRuntimeDirectory());
        var path = $"{Path.GetDirectoryName(TestedPrograms.Cli)}:{Environment.GetEnvironmentVariable("PATH")}";
        return await Tool.RunAsync(
            "env", "-i", $"HOME={home.FullName}", $"PATH={path}", $"DOTNET_ROOT={dotnet}", "timeout", "300", "sh", "-eu", file);
    }

    /// <summary>These tests complete no step of the checklist on the server that they share.</summary>
    public sealed class BeforeAnyPolicy(SharedLocalSite shared) : IClassFixture<SharedLocalSite>
    {
        [Fact]
        public async Task Checklist_links_to_the_template_and_creates_nothing()
        {
            using var ann = await JoinAsync("operator", "approver", "requester");
            var checklist = (await ann.GetAsync("/")).Text;
            checklist.ShouldContain($"href=\"{Template}\"");
            checklist.ShouldNotContain(KeyForm);
            (await ItemsAsync(ann, "/api/policies")).ShouldBeEmpty();
            FormFields.AllOf((await ann.GetAsync(Template)).Text, "/new-policy").ShouldContain(("approvers-0", ""));
        }

        [Fact]
        public async Task Checklist_says_that_runners_cannot_reach_a_loopback_URL_and_that_nobody_is_notified()
        {
            const string Unreachable = "Hosted runners and other computers can't reach";
            const string Silent = "approvers won't be notified";
            using var ann = await JoinAsync("operator", "approver", "requester");
            await using var team = await StartAsync("sqlite", new Mailbox());
            using var olga = await team.JoinAsync("olga@example.com", ["operator"]);

            var local = (await ann.GetAsync("/setup")).VisibleText();
            var connected = (await olga.GetAsync("/setup")).VisibleText();

            local.ShouldContain(Unreachable);
            local.ShouldContain(Silent);
            local.ShouldNotContain("Send a test request");
            connected.ShouldNotContain(Unreachable);
            connected.ShouldNotContain(Silent);
            connected.ShouldContain("Send a test request");
        }

        [Fact]
        public async Task Empty_New_request_page_leads_only_operators_to_the_templates()
        {
            using var ann = await JoinAsync("operator", "approver", "requester");
            using var bob = await JoinAsync("approver", "requester");

            (await ann.GetAsync("/approvals/new")).Text.ShouldContain("href=\"/new-policy?from=expense\"");
            (await bob.GetAsync("/approvals/new")).Text.ShouldNotContain("/new-policy");
        }

        [Fact]
        public async Task Key_needs_approval_under_two_person_administration()
        {
            await using var team = await LocalTeam.StartAsync("sqlite", "user:olga@example.com,user:" + Bob);
            var olga = await team.JoinAsync("olga", Roles.Operator);
            var second = await team.JoinAsync("bob", Roles.Approver);
            await ApproveAsync(await SaveTemplateAsync(olga));
            await AdminSite.ShowsAsync(olga, "/setup", "Create key");

            var request = await ApproveAsync(await olga.SubmitAsync(await olga.GetAsync("/setup"), "/keys"));

            CodeOf(await SubmitAsync(olga, request + "/apply"), "first-request").ShouldContain("APPROVALS_TOKEN=ak_");

            async Task<string> ApproveAsync(BrowserResponse proposal)
            {
                proposal.Status.ShouldBe(303);
                var path = "/approvals/" + proposal.Header("Location")![^36..];
                (await second.CallAsync(HttpMethod.Post, $"/api{path}/approve")).Status.ShouldBe(200);
                return path;
            }
        }

        private async Task<BrowserClient> JoinAsync(params string[] roles)
        {
            var server = await shared.OnAsync("sqlite");
            return await server.JoinAsync(Unique.Email("user"), roles);
        }
    }
}
