using Approvals.Samples.Tests.Support;
using Approvals.Testing;

namespace Approvals.Samples.Tests.Ci;

/// <summary>The CI samples on a runner that has no CLI. Each test has its own server, to which it adds the file.</summary>
[Trait("Tier", "Release")]
public sealed class CliDownloadTests : IAsyncLifetime
{
    private readonly LiveService service = new() { HostAssembly = TestedPrograms.UnpackagedServer };

    public Task InitializeAsync() => service.InitializeAsync();

    public Task DisposeAsync() => service.DisposeAsync();

    [Fact]
    public async Task Samples_use_the_CLI_of_the_server_or_print_its_remedy()
    {
        string[] samples = ["GitHub", "GitLab", "Jenkins"];
        foreach (var sample in samples)
        {
            using var workspace = new JobWorkspace();
            await using var job = await StartAsync(sample, workspace);
            (await job.ExitAsync()).ShouldNotBe(0, job.Output);
            job.Output.ShouldContain("Ask an operator to copy the release file");
        }

        var folder = Directory.CreateDirectory(Path.Combine(Path.GetDirectoryName(service.DatabaseFile)!, "cli"));
        foreach (var file in (string[])["approvals-linux-x64", "approvals-linux-arm64"])
            await File.WriteAllTextAsync(Path.Combine(folder.FullName, file), $"#!/bin/sh\nexec '{TestedPrograms.Cli}' \"$@\"\n");
        foreach (var sample in samples)
        {
            using var workspace = new JobWorkspace();
            await using var job = await StartAsync(sample, workspace);
            await service.DecideAsync((await job.AskedAsync())[0]);
            (await job.ExitAsync()).ShouldBe(0, job.Output);
            job.Output.ShouldContain("Installed approvals");
        }
    }

    private Task<Sample> StartAsync(string sample, JobWorkspace workspace)
    {
        (string, string)[] runner =
            [("PATH", Environment.GetEnvironmentVariable("PATH")!), ("HOME", workspace.Folder), ("RUNNER_TEMP", workspace.Folder)];
        return sample switch
        {
            "GitHub" => CiStep.GitHubAsync(service, "Deploy", environment: runner),
            "GitLab" => CiStep.GitLabAsync(service, workspace.Folder, _ => LiveService.ApiKey, [.. CiPlatforms.GitLab, .. runner]),
            _ => CiStep.JenkinsAsync(service, workspace.Folder, "shop", environment: runner),
        };
    }
}
