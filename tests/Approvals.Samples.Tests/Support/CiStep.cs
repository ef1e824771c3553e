namespace Approvals.Samples.Tests.Support;

/// <summary>The steps of CI systems in <c>samples/</c>, started as these systems start them.</summary>
internal static class CiStep
{
    /// <summary>The runner of GitHub puts the values of the expressions into the environment, and runs the step with bash.</summary>
    /// <param name="attempt">Grows with each "Re-run".</param>
    public static async Task<Sample> GitHubAsync(
        LiveService service, string title, string run = "1", string attempt = "1", string job = "deploy", string key = "production",
        params (string Name, string Value)[] environment)
    {
        var action = await File.ReadAllTextAsync(Path.Combine(LiveService.Root, "samples/github-actions/action.yml"));
        var step = action[(action.IndexOf("run: |", StringComparison.Ordinal) + 6)..].Trim();
        var approvalKey = action.Split("APPROVAL_KEY: ")[1].Split('\n')[0];
        foreach (var (name, value) in ((string, string)[])[("github.repository_id", "4711"), ("github.run_id", run), ("github.run_attempt", attempt), ("github.job", job), ("inputs.key", key)])
            approvalKey = approvalKey.Replace($"${{{{ {name} }}}}", value, StringComparison.Ordinal);
        var initiator = action.Split("default: ").Single(text => text.StartsWith("user:", StringComparison.Ordinal)).Split('\n')[0].Replace("${{ github.triggering_actor }}", "octocat", StringComparison.Ordinal);
        return Sample.Start(
            service, "bash", ["-e", "-o", "pipefail", "-c", step],
            [
                ("GITHUB_ACTION_PATH", Path.Combine(LiveService.Root, "samples/github-actions")), ("TITLE", title),
                ("APPROVAL_KEY", approvalKey), ("APPROVAL_INITIATOR", initiator), ("APPROVAL_CONCURRENCY", ""), ("APPROVAL_POLICY", ""),
                .. environment,
            ]);
    }

    /// <summary>Jenkins runs the text of the step with sh, in the workspace and with the variables of the build.</summary>
    /// <param name="workspace">Has <c>approved.sh</c> and <c>deploy.sh</c>; see <see cref="JenkinsWorkspace"/>.</param>
    /// <param name="look">The kind of look; empty: wait for the decision.</param>
    public static async Task<Sample> JenkinsAsync(
        LiveService service, string workspace, string job, string number = "7", string stage = "Deploy", string started = "1",
        string look = "", params (string Name, string Value)[] environment)
    {
        var pipeline = await File.ReadAllTextAsync(Path.Combine(LiveService.Root, "samples/jenkins/Jenkinsfile"));
        return Sample.StartIn(
            workspace, service, "sh", ["-xe", "-c", "chmod +x deploy.sh\n" + pipeline.Split("'''")[1]],
            [
                ("BUILD_TAG", $"jenkins-{job}-{number}"), ("JOB_NAME", job), ("BUILD_NUMBER", number), ("STAGE_NAME", stage),
                ("BUILD_STARTED", started), ("STARTED_BY", "octocat"), ("APPROVAL_LOOK", look), ("COMMAND", "./deploy.sh"), .. environment,
            ]);
    }
}
