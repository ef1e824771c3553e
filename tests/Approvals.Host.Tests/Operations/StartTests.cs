using System.Diagnostics;
using System.Net;
using System.Net.Sockets;

namespace Approvals.Host.Tests.Operations;

/// <summary>Starts the service in its own process with a wrong configuration, and checks what the operator sees.</summary>
[Trait("Tier", "System")]
public sealed class StartTests : IDisposable
{
    private readonly string directory = Directory.CreateTempSubdirectory("approvals-start-").FullName;

    public void Dispose() => Directory.Delete(directory, recursive: true);

    [Fact]
    public async Task Invalid_configuration_stops_the_start_with_one_line_per_error_and_no_stack_trace()
    {
        var (code, errors) = await Start("--Database:Provider=oracle", "--Approvals:DefaultTimout=1h", "--Auth:Jwt:SigningKey=hunter2");
        code.ShouldBe(1);
        var lines = errors.Split('\n', StringSplitOptions.RemoveEmptyEntries);
        lines.Length.ShouldBe(3);
        lines.ShouldAllBe(line => !line.StartsWith("   at") && !line.Contains("hunter2"));
    }

    [Fact]
    public async Task Port_for_metrics_on_which_the_service_does_not_listen_stops_the_start_with_one_line()
    {
        var (code, errors) = await Start("--urls=http://127.0.0.1:0", "--Metrics:Port=9090");
        code.ShouldBe(1);
        errors.Split('\n', StringSplitOptions.RemoveEmptyEntries).ShouldHaveSingleItem()
            .ShouldStartWith("Metrics:Port is 9090, but the server listens only on http://127.0.0.1:");
    }

    [Fact]
    public async Task Port_that_is_in_use_stops_the_start_with_one_line()
    {
        using var other = new TcpListener(IPAddress.Loopback, 0);
        other.Start();
        var (code, errors, output) = await StartWithOutput($"--urls=http://{other.LocalEndpoint}");
        code.ShouldBe(1);
        errors.Split('\n', StringSplitOptions.RemoveEmptyEntries).ShouldHaveSingleItem().ShouldContain($"{other.LocalEndpoint}: address already in use");
        output.ShouldNotContain("   at ", customMessage: output);
    }

    private async Task<(int Code, string Errors)> Start(params string[] args)
    {
        var (code, errors, _) = await StartWithOutput(args);
        return (code, errors);
    }

    private async Task<(int Code, string Errors, string Output)> StartWithOutput(params string[] args)
    {
        var start = new ProcessStartInfo("dotnet") { RedirectStandardError = true, RedirectStandardOutput = true, UseShellExecute = false, WorkingDirectory = directory };
        start.ArgumentList.Add(BackupTests.HostAssembly);
        Array.ForEach(args, start.ArgumentList.Add);
        using var process = Process.Start(start)!;
        var output = process.StandardOutput.ReadToEndAsync();
        var errors = process.StandardError.ReadToEndAsync();
        try
        {
            await process.WaitForExitAsync().WaitAsync(TimeSpan.FromSeconds(60));
        }
        finally
        {
            // A service that starts all the same would run on.
            process.Kill();
        }

        return (process.ExitCode, await errors, await output);
    }
}
