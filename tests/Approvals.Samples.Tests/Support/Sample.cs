using System.Diagnostics;
using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Approvals.Testing;

namespace Approvals.Samples.Tests.Support;

/// <summary>A file of <c>samples/</c>, run as it is by the program that it is for.</summary>
internal sealed partial class Sample : IAsyncDisposable
{
    /// <summary>Debian's own interpreter, because the package python3-yaml is installed for it.</summary>
    public const string Python = "/usr/bin/python3";

    private static readonly TimeSpan Longest = TimeSpan.FromSeconds(60);

    private readonly Process process;
    private readonly int id;
    private readonly StringBuilder output = new();
    private volatile bool isDisposed;

    private Sample(Process process)
    {
        this.process = process;
        id = process.Id;
        process.OutputDataReceived += Keep;
        process.ErrorDataReceived += Keep;
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
    }

    /// <summary>What the program has written so far, to both of its outputs.</summary>
    public string Output
    {
        get
        {
            lock (output)
                return output.ToString();
        }
    }

    /// <summary>Starts a program in the folder <c>samples</c>, with the address and the API key of the service in its environment.</summary>
    public static Sample Start(LiveService service, string program, string[] arguments, params (string Name, string Value)[] environment) =>
        StartIn(Path.Combine(LiveService.Root, "samples"), service, program, arguments, environment);

    /// <summary>Starts a program in another folder.</summary>
    public static Sample StartIn(string folder, LiveService service, string program, string[] arguments, params (string Name, string Value)[] environment)
    {
        ProcessReaper.EnsureStarted();
        var start = new ProcessStartInfo(program, arguments)
        {
            WorkingDirectory = folder,
            UseShellExecute = false,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        start.Environment["APPROVALS_URL"] = service.Url;
        start.Environment["APPROVALS_TOKEN"] = LiveService.ApiKey;
        start.Environment["APPROVERS"] = "group:ops";
        // The programs start hundreds of times, so they share their compiled modules. Python would put them beside the samples.
        start.Environment["PYTHONPYCACHEPREFIX"] = Path.Combine(Path.GetTempPath(), "approvals-python-cache");
        start.Environment["NODE_COMPILE_CACHE"] = Path.Combine(Path.GetTempPath(), "approvals-node-cache");
        foreach (var (name, value) in environment)
            start.Environment[name] = value;
        return new Sample(Process.Start(start)!);
    }

    public Task ListeningAsync() => Eventually.Async(
        () => process.HasExited ? throw new InvalidOperationException(Output) : Output.Contains("listening on port", StringComparison.Ordinal), Longest, "the sample does not listen");

    /// <summary>The ids of the requests that the program waits for, as soon as there are so many.</summary>
    public async Task<string[]> AskedAsync(int count = 1)
    {
        string[] ids = [];
        await Eventually.Async(
            () => (ids = [.. Waiting().Matches(Output).Select(match => match.Groups["id"].Value).Distinct(StringComparer.Ordinal)]).Length >= count || (process.HasExited ? throw new InvalidOperationException(Output) : false),
            Longest, "the sample does not wait for a decision");
        return ids;
    }

    /// <summary>Tells the program to end, as a CI system does when a job is cancelled.</summary>
    public async Task TerminateAsync()
    {
        if (isDisposed)
            return;
        using var kill = Process.Start("kill", ["-TERM", id.ToString(CultureInfo.InvariantCulture)]);
        await kill.WaitForExitAsync();
    }

    /// <summary>Waits for the end of the program, and returns its exit code.</summary>
    public async Task<int> ExitAsync(TimeSpan? within = null)
    {
        using var limit = new CancellationTokenSource(within ?? Longest);
        await process.WaitForExitAsync(limit.Token);
        return process.ExitCode;
    }

    public async ValueTask DisposeAsync()
    {
        isDisposed = true;
        if (!process.HasExited)
            process.Kill(entireProcessTree: true);
        await process.WaitForExitAsync();
        process.Dispose();
    }

    [GeneratedRegex("Waiting for .*(?<id>[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12})", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Waiting();

    private void Keep(object sender, DataReceivedEventArgs line)
    {
        // The end of a stream is reported as null.
        if (line.Data is null)
            return;
        lock (output)
            output.AppendLine(line.Data);
    }
}
