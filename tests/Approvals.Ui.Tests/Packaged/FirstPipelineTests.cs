using System.Text.RegularExpressions;
using Approvals.Testing;
using Approvals.Ui.Tests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests.Packaged;

/// <summary>A team with only the server archive follows Get started, and runs every printed command and job unchanged.</summary>
[Collection(OnAnotherSite.Name)]
[Trait("Tier", "Release")]
public sealed class FirstPipelineTests(SqliteTestSite site) : IDisposable
{
    private const string Password = "walnut ferry lantern";
    private const string AnnsLogin = "octo-lee";

    /// <summary>With <c>HANG</c>, the deployment runs until it is stopped.</summary>
    private const string Deployment = """touch ../deployed; [ -z "$HANG" ] || exec tail -f /dev/null""";

    private const string ApproveThroughApi = """
        fetch(`/api${location.pathname}/approve`, { method: "POST", headers: { "Content-Type": "application/json" }, body: "{}" })
          .then((response) => response.json()).then((problem) => problem.code)
        """;

    private readonly Installation installation = new();
    private readonly List<string> faults = [];
    private IPage ann = null!;
    private IPage bob = null!;
    private CiRunner runner = null!;

    public void Dispose() => installation.Dispose();

    [Fact]
    public async Task Every_printed_job_deploys_after_a_teammate_approves()
    {
        await using var server = await installation.StartArchiveAsync();
        await using var first = await site.Browser.NewContextAsync();
        await using var second = await site.Browser.NewContextAsync();
        ann = await first.NewPageAsync();
        bob = await second.NewPageAsync();
        await SetUpTeamAsync(server);
        runner = new CiRunner(installation, await CreateAndTryKeyAsync());
        await runner.CreateRepositoryAsync($"4711+{AnnsLogin}@users.noreply.github.com", Deployment);

        await ann.GetByRole(AriaRole.Link, new() { Name = "Add the job to your pipeline" }).ClickAsync();
        var workflow = await CopyAsync("GitHub Actions", "job-github");
        var pipeline = await CopyAsync("GitLab", "job-gitlab");
        var script = await CopyAsync("Any shell", "job-shell");
        faults.AddRange(await ann.FaultsInEveryLayoutAsync("jobs"));
        await File.WriteAllTextAsync(installation.PathOf("deploy.yml"), workflow);
        await installation.RunAsync($"unshare --net '{CondaPrograms.PathOf("actionlint")}' deploy.yml");

        // Each later job waits forever unless the cancelled job has freed the group.
        var cancelled = runner.RunOnGitHubAsync(workflow, AnnsLogin, "HANG=yes");
        await ApproveAsync(cancelled);
        await Eventually.Async(() => File.Exists(runner.Folder + "/deployed"));
        await runner.CancelAsync();
        (await cancelled).ShouldNotBe(0, runner.Log);

        await ShouldDeployAsync(runner.RunOnGitHubAsync(workflow, AnnsLogin));
        await ShouldDeployAsync(runner.RunOnGitLabAsync(pipeline, AnnsLogin, "lee@private.example"));
        await ShouldDeployAsync(runner.RunOnJenkinsAsync(script, "BUILD_USER_EMAIL=ann@example.com"));

        (await runner.RunOnGitHubAsync(workflow, "newcomer")).ShouldBe(1, runner.Log);
        runner.Log.ShouldContain($"{server.Url}/people/edit?login=newcomer");
        await ShouldDeployAsync(runner.RunOnJenkinsAsync(script));
        await ShouldDeployAsync(runner.RunOnGitHubAsync(workflow, "github-merge-queue[bot]"));
        await ShouldDeployAsync(runner.RunOnGitHubAsync(workflow, "dependabot[bot]", $"GITHUB_TRIGGERING_ACTOR={AnnsLogin}"));
        faults.ShouldBeEmpty();
    }

    private static ILocator Button(IPage page, string name) => page.GetByRole(AriaRole.Button, new() { Name = name, Exact = true });

    private static Match Find(string text, string pattern) => Regex.Match(text, pattern, RegexOptions.None, TimeSpan.FromMinutes(1));

    private async Task SetUpTeamAsync(ServerProcess server)
    {
        await Eventually.Async(() => server.Output.Contains("/invite/", StringComparison.Ordinal));
        await ann.GotoAsync(Find(server.Output, @"http://\S+/invite/\w+").Value);
        await ann.Locator("#name").FillAsync("ann@example.com");
        await ann.Locator("#password").FillAsync(Password);
        await Button(ann, "Create account").ClickAsync();

        await ann.GetByRole(AriaRole.Link, new() { Name = "Invite a person" }).ClickAsync();
        await ann.Locator("#invite-name").FillAsync("bob@example.com");
        await ann.GetByLabel("GitHub or GitLab name").FillAsync("builder-b");
        await Button(ann, "Create invitation link").ClickAsync();
        await bob.GotoAsync(await ann.Locator("#new-link").InnerTextAsync());
        await bob.Locator("#password").FillAsync(Password);
        await Button(bob, "Create account").ClickAsync();

        await ann.GotoAsync(server.Url);
        await ann.GetByRole(AriaRole.Link, new() { Name = "Add the name of ann@example.com" }).ClickAsync();
        await ann.GetByLabel("GitHub or GitLab name").FillAsync(AnnsLogin);
        await Button(ann, "Save").ClickAsync();
        await Expect(ann.Locator("#step-logins")).ToContainTextAsync("Done");

        // Ann is an approver too, so only her login keeps her from approving her own push.
        await ann.GetByRole(AriaRole.Link, new() { Name = "Create a policy" }).ClickAsync();
        foreach (var approver in (string[])["ann@example.com", "bob@example.com"])
        {
            await ann.Locator("#approvers-0-entry").FillAsync(approver);
            await ann.Locator("#approvers-0-entry").PressAsync("Enter");
            await Expect(ann.Locator($".picker-chip[data-name$='{approver}']")).ToBeVisibleAsync();
        }

        await Button(ann, "Review changes").ClickAsync();
        await Button(ann, "Save policy").ClickAsync();
    }

    private async Task<string> CreateAndTryKeyAsync()
    {
        await Button(ann, "Create key").ClickAsync();
        var commands = $"{await ann.Locator("#install-cli").TextContentAsync()}\n{await ann.Locator("#first-request").TextContentAsync()}";
        faults.AddRange(await ann.FaultsInEveryLayoutAsync("new-key"));

        var trial = installation.RunAsync("PATH=/usr/bin:/bin\n" + commands);
        await await Task.WhenAny(trial, bob.Locator(".card", new() { HasText = "echo Deployed" }).ClickAsync());
        await Button(bob, "Approve").ClickAsync();
        await Button(bob, "Confirm").ClickAsync();

        (await trial).ShouldEndWith("\nDeployed\n");
        return await ann.Locator("#new-key").InnerTextAsync();
    }

    private async Task<string> CopyAsync(string summary, string id)
    {
        await ann.GetByText(summary, new() { Exact = true }).ClickAsync();
        return (await ann.Locator("#" + id).TextContentAsync())!;
    }

    private async Task ShouldDeployAsync(Task<int> job)
    {
        await ApproveAsync(job);

        (await job).ShouldBe(0, runner.Log);
        File.Exists(runner.Folder + "/deployed").ShouldBeTrue();
        var commits = await installation.RunAsync($"git -C '{runner.Folder}/shop' log --format=%h");
        commits.Trim().Split('\n').Length.ShouldBe(60);
    }

    /// <summary>Ann, who pushed, opens the link in the job's log and cannot approve. Bob can.</summary>
    private async Task ApproveAsync(Task<int> job)
    {
        const string Link = @"http://\S+/approvals/[\w-]{36}";
        await Eventually.Async(() => job.IsCompleted || Find(runner.Log, Link).Success);
        job.IsCompleted.ShouldBeFalse(runner.Log);
        var link = Find(runner.Log, Link).Value;

        await ann.GotoAsync(link);
        await Expect(ann.GetByText("Excluded from voting: ann@example.com.")).ToBeVisibleAsync();
        await Expect(Button(ann, "Approve")).ToHaveCountAsync(0);
        (await ann.EvaluateAsync<string>(ApproveThroughApi)).ShouldBe("self-approval");
        await bob.GotoAsync(link);
        await Button(bob, "Approve").ClickAsync();
        File.Exists(runner.Folder + "/deployed").ShouldBeFalse("the command must wait for the approval");
        await Button(bob, "Confirm").ClickAsync();
    }
}
