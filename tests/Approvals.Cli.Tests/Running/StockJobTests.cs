using System.Text.Json.Nodes;
using Approvals.Cli.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Running;

/// <summary>The command of each job in Get started passes <c>requireInitiator</c>, whatever started the run.</summary>
[Trait("Tier", "Release")]
public sealed class StockJobTests(RealService service) : IClassFixture<RealService>, IDisposable
{
    private const string GitHub = "GITHUB_ACTIONS=true";
    private const string GitLab = "GITLAB_CI=true";
    private const string Azure = "TF_BUILD=True";
    private const string Jenkins = "JENKINS_URL=https://jenkins.example.com/";
    private const string CircleCI = "CIRCLECI=true";
    private const string Buildkite = "BUILDKITE=true";
    private const string Bitbucket = "BITBUCKET_BUILD_NUMBER=7";

    private const string Retry = "retry";
    private const string BotsCommit = "bot's commit";

    /// <summary>Ann pushes and owns the schedules, Bob writes the commits, and Carla retries the push in the previous row.</summary>
    private static readonly (string Platform, string Cause, string Variables, string Excluded)[] Runs =
    [
        (GitHub, "push", "GITHUB_EVENT_NAME=push GITHUB_ACTOR=lee", "ann"),
        (GitHub, Retry, "GITHUB_EVENT_NAME=push GITHUB_ACTOR=lee GITHUB_TRIGGERING_ACTOR=cc", "ann carla"),
        (GitHub, "schedule", "GITHUB_EVENT_NAME=schedule GITHUB_ACTOR=lee", "ann bob"),
        (GitHub, "merge queue", "GITHUB_EVENT_NAME=push GITHUB_ACTOR='github-merge-queue[bot]'", "bob"),
        (GitHub, BotsCommit, "GITHUB_EVENT_NAME=push GITHUB_ACTOR='renovate[bot]'", ""),
        (GitLab, "push", "CI_PIPELINE_SOURCE=push GITLAB_USER_EMAIL=ann@example.com", "ann"),
        (GitLab, Retry, "CI_PIPELINE_SOURCE=push GITLAB_USER_EMAIL=carla@example.com", "ann carla"),
        (GitLab, "schedule", "CI_PIPELINE_SOURCE=schedule GITLAB_USER_EMAIL=ann@example.com", "ann bob"),
        (GitLab, "merge queue", "CI_MERGE_REQUEST_EVENT_TYPE=merge_train GITLAB_USER_EMAIL=ann@example.com", "ann bob"),
        (GitLab, BotsCommit, "GITLAB_USER_EMAIL=project_7_bot_4f@noreply.example.com GITLAB_USER_LOGIN=project_7_bot_4f", ""),
        (Azure, "push", "BUILD_REASON=IndividualCI BUILD_REQUESTEDFOREMAIL=ann@example.com", "ann"),
        (Azure, Retry, "BUILD_REASON=Manual BUILD_REQUESTEDFOREMAIL=carla@example.com", "ann carla"),
        (Azure, "schedule", "BUILD_REASON=Schedule", "bob"),
        (Azure, "merge queue", "BUILD_REASON=IndividualCI", "bob"),
        (Azure, BotsCommit, "BUILD_REASON=IndividualCI", ""),
        (Jenkins, "push", "BUILD_USER_ID=scmChange", "bob"),
        (Jenkins, Retry, "BUILD_USER_ID=cc", "bob carla"),
        (Jenkins, "schedule", "BUILD_USER_ID=timer", "bob"),
        (Jenkins, "merge queue", "BUILD_USER_ID=branchIndexing", "bob"),
        (Jenkins, BotsCommit, "BUILD_USER_ID=scmChange", ""),
        (Jenkins, "no plugin", "", "bob"),
        (CircleCI, "push", "CIRCLE_USERNAME=lee", "ann"),
        (CircleCI, Retry, "CIRCLE_USERNAME=cc", "ann carla"),
        (CircleCI, "schedule", "CIRCLE_USERNAME=", "bob"),
        (CircleCI, "merge queue", "CIRCLE_USERNAME='github-merge-queue[bot]'", "bob"),
        (CircleCI, BotsCommit, "CIRCLE_USERNAME='renovate[bot]'", ""),
        (Buildkite, "push", "BUILDKITE_SOURCE=webhook BUILDKITE_BUILD_CREATOR_EMAIL=ann@example.com", "ann"),
        (Buildkite, Retry, "BUILDKITE_SOURCE=ui BUILDKITE_BUILD_CREATOR_EMAIL=carla@example.com", "ann carla"),
        (Buildkite, "schedule", "BUILDKITE_SOURCE=schedule BUILDKITE_BUILD_CREATOR_EMAIL=ann@example.com", "ann bob"),
        (Buildkite, "merge queue", "BUILDKITE_SOURCE=webhook", "bob"),
        (Buildkite, BotsCommit, "BUILDKITE_SOURCE=webhook", ""),
        (Bitbucket, "push", "BITBUCKET_STEP_TRIGGERER_UUID={a1}", "ann"),
        (Bitbucket, Retry, "BITBUCKET_STEP_TRIGGERER_UUID={c3}", "ann carla"),
        // Bitbucket reports a schedule or a bot exactly like a person whose UUID nobody has entered.
        (Bitbucket, "schedule", "BITBUCKET_STEP_TRIGGERER_UUID={f0}", "policy-violation"),
    ];

    private readonly RunScripts scripts = new(service);

    public void Dispose() => scripts.Dispose();

    [Fact]
    public async Task Job_excludes_the_people_behind_its_run()
    {
        var key = await SetUpAsync();
        var group = 0;
        List<string> results = [];

        foreach (var (platform, cause, variables, _) in Runs)
        {
            if (cause != Retry)
                group++;
            var bot = platform == GitLab ? "token" : "app";
            var checkout = cause == BotsCommit ? bot : "person";
            var command = CommandOf(platform).Replace("--service shop", $"--service shop{group}", StringComparison.Ordinal);
            var job = $"cd {checkout}; export {platform} {variables}\n{command}";
            results.Add($"{platform}, {cause}: {await ExcludedByAsync(job, key)}");
        }

        results.ShouldBe(Runs.Select(run => $"{run.Platform}, {run.Cause}: {run.Excluded}"));
    }

    /// <summary>The job's last command, which exits instead of waiting.</summary>
    private static string CommandOf(string platform)
    {
        var file = platform switch { GitHub => "github.yml", GitLab => "gitlab.yml", _ => "shell.sh" };
        var job = File.ReadAllText(Path.Combine(Built.Root, "src/Approvals.Web/Setup/Jobs", file));
        return job.Split("exec ~/.local/bin/")[1].Replace(" -- ", " --wait-for 0s -- ", StringComparison.Ordinal);
    }

    /// <returns>The first names of the excluded people, or the error code.</returns>
    private async Task<string> ExcludedByAsync(string job, string key)
    {
        var run = await scripts.RunAsync(job, ("APPROVALS_TOKEN", key));
        if (run.Exit != 13)
            return run.Error.Split(':')[0];
        var approval = await scripts.Ann.GetAsync(Approver.IdIn(run.Error)!);
        var excluded = approval["starters"]!["excluded"]!.AsArray().Select(name => ((string)name!).Split(':', '@')[1]);
        return string.Join(' ', excluded.Order(StringComparer.Ordinal));
    }

    /// <returns>The pipeline's API key.</returns>
    private async Task<string> SetUpAsync()
    {
        using var http = new HttpClient();
        foreach (var user in (string[])["ann@example.com", "bob@example.com", "carla@example.com"])
        {
            http.DefaultRequestHeaders.Authorization = new("Bearer", Tokens.Create(user, ["approver"], ["ops"]));
            (await http.GetStringAsync(service.Url + "/api/me")).ShouldContain(user);
        }

        scripts.Folder.Write("production-deploy.json", """
            {"requesters":["service:ci"],"approvers":["group:ops"],"requireInitiator":true,"environment":"production"}
            """);
        var setup = await scripts.RunAsync(
            """
            set -e
            checkout() (
              git init -q "$1"; cd "$1"; echo '#!/bin/sh' >deploy.sh; chmod +x deploy.sh; git add deploy.sh
              git -c user.name=Author -c user.email="$2" commit -q -m Change
            )
            checkout person bob@example.com
            checkout app '29+renovate[bot]@users.noreply.github.com'
            checkout token project_7_bot_4f@noreply.example.com
            approvals policy apply production-deploy.json >&2
            approvals person edit ann@example.com --login lee --login {a1} >&2
            approvals person edit carla@example.com --login cc --login {c3} >&2
            approvals key create ci --role requester -o json
            """,
            ("APPROVALS_TOKEN", Tokens.Create("oliver", ["operator"], [])));
        setup.Exit.ShouldBe(0, setup.Error);
        return (string)JsonNode.Parse(setup.Output)!["key"]!;
    }
}
