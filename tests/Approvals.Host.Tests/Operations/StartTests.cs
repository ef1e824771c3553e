using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Approvals.Testing;

namespace Approvals.Host.Tests.Operations;

/// <summary>Starts the service in its own process with a wrong configuration, and checks what the operator sees.</summary>
[Trait("Tier", "Release")]
public sealed class StartTests : IDisposable
{
    private readonly string directory = Directory.CreateTempSubdirectory("approvals-start-").FullName;
    private readonly Dictionary<string, string> variables = new(StringComparer.Ordinal);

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

    [Theory]
    [InlineData("Approvals_Admin_Approvers", "user:ann", "Approvals__Admin__Approvers")]
    [InlineData("APPROVALS_POLICY_REQUIRED", "true", "Approvals__PolicyRequired")]
    [InlineData("Database_Provider", "postgres", "Database__Provider")]
    public async Task Misspelled_variable_in_an_environment_file_prevents_startup_and_no_file_is_created(
        string name, string value, string meant)
    {
        var file = Path.Combine(directory, "env");
        await File.WriteAllTextAsync(file, $"{name}={value}");
        var (code, errors, output) = await StartWithOutput("--env-file", file, "--urls=http://127.0.0.1:0");
        code.ShouldBe(1);
        errors.Split('\n', StringSplitOptions.RemoveEmptyEntries).ShouldHaveSingleItem()
            .ShouldStartWith($"The environment variable {name} is not a setting. Rename it to {meant},");
        output.ShouldNotContain("   at ", customMessage: output);
        Directory.GetFileSystemEntries(directory).ShouldBe([file]);
    }

    [Fact]
    public async Task Config_names_the_source_of_each_value_and_creates_no_file()
    {
        await File.WriteAllTextAsync(Path.Combine(directory, "token"), "hunter2");
        await File.WriteAllTextAsync(Path.Combine(directory, "a.env"), "Auth__Scim__Token_FILE=token\nAuth__RoleClaim=lost");
        await File.WriteAllTextAsync(Path.Combine(directory, "a.json"), """{"Auth": {"GroupClaim": "teams", "Scim": {"Token": "lost"}}}""");
        variables["AUTH__ROLECLAIM"] = "app_roles";
        variables["APPROVAL_DEFAULT_TIMEOUT"] = "5m";
        variables["ASPNETCORE_URLS"] = "http://127.0.0.1:8080";
        var (code, errors, output) = await StartWithOutput("config", "--env-file=a.env", "--config=a.json", "--Database:BatchSize=7");
        code.ShouldBe(0, errors);
        string[] expected =
        [
            "Auth:Scim:Token (hidden) [file token, named by variable Auth__Scim__Token_FILE in a.env]",
            "Auth:RoleClaim app_roles [variable AUTH__ROLECLAIM]",
            "Auth:GroupClaim teams [a.json]",
            "Approvals:DefaultTimeout 5m [variable APPROVAL_DEFAULT_TIMEOUT]",
            "URLS http://127.0.0.1:8080 [variable ASPNETCORE_URLS]",
            "Database:BatchSize 7 [command line]",
            "Serilog:MinimumLevel:Default Information [appsettings.json]",
            "Approvals:PolicyRequired false [default]",
        ];
        expected.ShouldBeSubsetOf(output.Split('\n').Select(line => string.Join(' ', line.Split(' ').Where(word => word.Length > 0))));
        output.Split("Auth:Scim:Token").Length.ShouldBe(2);
        Directory.GetFileSystemEntries(directory).Length.ShouldBe(3);
    }

    private async Task<(int Code, string Errors)> Start(params string[] args)
    {
        var (code, errors, _) = await StartWithOutput(args);
        return (code, errors);
    }

    private async Task<(int Code, string Errors, string Output)> StartWithOutput(params string[] args)
    {
        var start = new ProcessStartInfo("dotnet") { RedirectStandardError = true, RedirectStandardOutput = true, UseShellExecute = false, WorkingDirectory = directory };
        start.ArgumentList.Add(TestedPrograms.Server);
        Array.ForEach(args, start.ArgumentList.Add);
        foreach (var (name, value) in variables)
            start.Environment[name] = value;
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
