using System.Diagnostics;
using Approvals.Samples.Tests.Support;
using Approvals.Testing;

namespace Approvals.Samples.Tests.RealPrograms;

/// <summary>
/// Runs the Python tests in this folder. Each file starts a real program and the service in a network namespace that has only loopback. A PID namespace
/// ensures that no server outlives its tests.
/// </summary>
[Trait("Tier", "Release")]
public sealed class RealProgramTests
{
    [Theory]
    [InlineData("vault")]
    [InlineData("airflow")]
    [InlineData("kube-apiserver")]
    public Task Integration_works_with_the_real_program(string program) => RunAsync(program, "test_" + program.Replace('-', '_'));

    [Theory]
    [InlineData("test_temporal")]
    [InlineData("test_temporal_bridge")]
    public async Task Temporal_sample_works_with_the_real_server_and_SDK(string module) =>
        await RunAsync("temporal", module, await TemporalWorker.BuiltAsync());

    [Fact]
    public Task Python_client_accepts_real_arrays_tables_and_plots() =>
        RunAsync("python", "test_model_promotion", python: CondaPrograms.PathOf("python"));

    [Fact]
    public async Task Generated_clients_create_vote_start_and_report()
    {
        var folder = Directory.CreateTempSubdirectory("approvals-generated-").FullName;
        try
        {
            await TypeScriptPackage.RunAsync("sh", Path.Combine(LiveService.Root, "tests/generated-clients/install.sh"), folder);
            await RunAsync(program: null, "test_generated_clients", folder);
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    /// <param name="installed">A folder whose content had to be installed outside the network namespace.</param>
    private static async Task RunAsync(string? program, string module, string? installed = null, string python = Sample.Python)
    {
        ProcessReaper.EnsureStarted();
        string[] arguments =
            ["--net", "--pid", "--mount-proc", "--fork", "--kill-child", python, "-B", "-m", "unittest", "--verbose", module];
        var start = new ProcessStartInfo("unshare", arguments)
        {
            WorkingDirectory = Path.Combine(LiveService.Root, "tests/Approvals.Samples.Tests/RealPrograms"),
            UseShellExecute = false,
            RedirectStandardError = true,
        };
        start.Environment["PATH"] += ":/usr/sbin";
        if (program is not null)
            start.Environment["PATH"] = $"{Path.GetDirectoryName(CondaPrograms.PathOf(program))}:{start.Environment["PATH"]}";
        start.Environment["INSTALLED"] = installed;
        start.Environment["PYTHONPATH"] = Path.Combine(LiveService.Root, "clients/python/src");
        using var tests = Process.Start(start)!;
        using var limit = new CancellationTokenSource(TimeSpan.FromMinutes(15));
        try
        {
            var output = await tests.StandardError.ReadToEndAsync(limit.Token);
            await tests.WaitForExitAsync(limit.Token);
            tests.ExitCode.ShouldBe(0, output);
            output.ShouldMatch(@"Ran [1-9]\d* tests? in [\d.]+s\n\nOK\n");
        }
        finally
        {
            tests.Kill(entireProcessTree: true);
        }
    }
}
