using System.Diagnostics;
using System.Globalization;
using Approvals.Cluster.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cluster.Tests.Operations;

/// <summary>Runs <c>approvals-server</c> as a process, with its options, files and signals.</summary>
public sealed class ServerProgramTests : IDisposable
{
    private readonly DirectoryInfo directory = Directory.CreateTempSubdirectory("approvals-program-");
    private readonly List<Process> processes = [];

    public void Dispose()
    {
        foreach (var process in processes)
        {
            process.Kill();
            process.WaitForExit();
            process.Dispose();
        }

        directory.Delete(recursive: true);
    }

    [Theory]
    [Trait("Tier", "Release")]
    [InlineData("--help", 0)]
    [InlineData("--version", 0)]
    [InlineData("serve", 2)]
    public async Task Command_line_that_does_not_start_the_server_creates_no_files(string argument, int code)
    {
        (await EndAsync(Start([argument]))).Code.ShouldBe(code);
        directory.GetFileSystemInfos().ShouldBeEmpty();
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Real_environment_overrides_the_environment_file_which_overrides_the_config_file()
    {
        var url = $"http://127.0.0.1:{Ports.Free()}";
        await File.WriteAllTextAsync(Path.Combine(directory.FullName, "a.json"), """{"urls": "http://127.0.0.1:1", "Logging": {"Format": "text"}, "Database": {"ConnectionString": "json.db"}}""");
        await File.WriteAllTextAsync(Path.Combine(directory.FullName, "a.env"), "Database__ConnectionString=from file.db # comment\nPUBLICURL=https://file.example.com\n");
        var server = Start(["--config", "a.json", "--env-file", "a.env"], ("ASPNETCORE_URLS", url), ("PublicUrl", "https://real.example.com"));
        (await ReadUntilAsync(server, "")).ShouldMatch("Creating the database .*from file.db");
        (await ReadUntilAsync(server, "Now listening")).ShouldSatisfyAllConditions(line => line.ShouldContain(url), line => line.ShouldNotStartWith("{"));
        (await ReadUntilAsync(server, "/invite/")).ShouldContain("https://real.example.com/invite/");
        directory.GetFiles("*.db").Select(file => file.Name).ShouldBe(["from file.db"]);
    }

    [Theory]
    [InlineData("text")]
    [InlineData("json")]
    public async Task Last_output_of_a_new_server_is_a_working_setup_link(string format)
    {
        var server = Start(["--urls", "http://127.0.0.1:0"], ("Logging__Format", format), ("Cluster__DrainDelay", "0"));
        var lines = new List<string>();
        while (!lines.Exists(line => line.Contains("/invite/", StringComparison.Ordinal)))
            lines.Add(await ReadUntilAsync(server, ""));

        lines.ShouldContain(line => line.Contains("Now listening"));
        lines.ShouldContain(line => line.StartsWith("No API key exists yet"));
        var link = new Uri(lines[^1].Split(' ').Single(word => word.Contains("/invite/", StringComparison.Ordinal)));
        using var client = new HttpClient { BaseAddress = link };
        (await client.GetStringAsync(link)).ShouldContain("name=\"password\"");
        await Eventually.Async(() => Balancer.IsReadyAsync(client));
        var rest = (await StopAsync(server)).Output.Split('\n', StringSplitOptions.RemoveEmptyEntries);
        // The test's own calls are logged if they are slow.
        rest.First(line => !line.Contains("GET", StringComparison.Ordinal)).ShouldContain("shutting down");
    }

    [Theory]
    [Trait("Tier", "Release")]
    [InlineData("Starting version")]
    [InlineData("No API key exists yet")]
    public async Task Signal_during_startup_ends_the_process_without_a_stack_trace(string line)
    {
        var server = Start(["--urls", "http://127.0.0.1:0"]);
        await ReadUntilAsync(server, line);
        var (code, output) = await StopAsync(server);
        code.ShouldBeOneOf(0, 143);
        output.ShouldNotContain("Exception");
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Demo_has_sample_data_and_leaves_neither_files_nor_changes_in_the_configured_database()
    {
        var server = Start(["--demo", "--urls", $"http://127.0.0.1:{Ports.Free()}"], ("TMPDIR", directory.FullName), ("Database__ConnectionString", "production.db"));
        await ReadUntilAsync(server, "The demo is ready");
        (await StopAsync(server)).Code.ShouldBe(0);
        directory.GetFiles("*.db", SearchOption.AllDirectories).ShouldBeEmpty();
    }

    private static async Task<string> ReadUntilAsync(Process process, string text)
    {
        while (await process.StandardOutput.ReadLineAsync().WaitAsync(Eventually.DefaultDeadline) is { } line)
        {
            if (line.Contains(text, StringComparison.Ordinal))
                return line;
        }

        throw new InvalidOperationException($"The server ended before it printed '{text}': {await process.StandardError.ReadToEndAsync()}");
    }

    /// <summary>Sends SIGTERM, which takes the same path as Ctrl-C. Children of a background job ignore SIGINT.</summary>
    private static Task<(int Code, string Output)> StopAsync(Process process)
    {
        Shell.Run("kill", process.Id.ToString(CultureInfo.InvariantCulture));
        return EndAsync(process);
    }

    private static async Task<(int Code, string Output)> EndAsync(Process process)
    {
        var output = await Task.WhenAll(process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync()).WaitAsync(Eventually.DefaultDeadline);
        await process.WaitForExitAsync();
        return (process.ExitCode, string.Concat(output));
    }

    private Process Start(string[] arguments, params (string Name, string Value)[] environment)
    {
        var start = new ProcessStartInfo("dotnet", [TestedPrograms.Server, .. arguments]) { UseShellExecute = false, WorkingDirectory = directory.FullName, RedirectStandardOutput = true, RedirectStandardError = true };
        foreach (var (name, value) in environment)
            start.Environment[name] = value;
        processes.Add(Process.Start(start)!);
        return processes[^1];
    }
}
