using System.Diagnostics;
using System.Text;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Support;

/// <summary>A script in bash, in which <c>approvals</c> is the tool as it was built.</summary>
internal sealed class Shell : IDisposable
{
    private static readonly string[] CiMarkers =
        ["CI", "GITHUB_ACTIONS", "GITLAB_CI", "TF_BUILD", "JENKINS_URL", "CIRCLECI", "BUILDKITE", "BITBUCKET_BUILD_NUMBER"];

    private readonly Process process;
    private readonly StringBuilder output = new();
    private readonly StringBuilder error = new();

    public Shell(string script, params IEnumerable<(string Name, string Value)> environment)
    {
        var start = new ProcessStartInfo("bash", ["-c", script]) { RedirectStandardInput = true, RedirectStandardOutput = true, RedirectStandardError = true, UseShellExecute = false };
        start.Environment["PATH"] = Built.ToolFolder + ":" + start.Environment["PATH"];
        // The tests may run in CI themselves.
        foreach (var name in CiMarkers)
            start.Environment.Remove(name);
        foreach (var (name, value) in environment)
            start.Environment[name] = value;
        process = Process.Start(start)!;
        process.OutputDataReceived += (_, line) => Keep(output, line.Data);
        process.ErrorDataReceived += (_, line) => Keep(error, line.Data);
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
        process.StandardInput.Close();
    }

    public string Output
    {
        get
        {
            lock (output)
                return output.ToString();
        }
    }

    public string Error
    {
        get
        {
            lock (error)
                return error.ToString();
        }
    }

    public static async Task<Run> RunAsync(string script, params IEnumerable<(string Name, string Value)> environment)
    {
        using var shell = new Shell(script, environment);
        return await shell.EndAsync();
    }

    /// <summary>Waits until the script has written this to standard error.</summary>
    public Task SaysAsync(string text) => Eventually.Async(
        () => !process.HasExited || Error.Contains(text, StringComparison.Ordinal) ? Error.Contains(text, StringComparison.Ordinal) : throw new InvalidOperationException("The script ended:\n" + Error),
        TimeSpan.FromSeconds(60), $"'{text}' was not written");

    public async Task<Run> EndAsync(TimeSpan? timeout = null)
    {
        using var limit = new CancellationTokenSource(timeout ?? TimeSpan.FromSeconds(120));
        await process.WaitForExitAsync(limit.Token);
        return new Run(process.ExitCode, Output, Error);
    }

    /// <param name="signal">Such as <c>INT</c>, which is Ctrl-C.</param>
    public void Send(string signal) => Process.Start("kill", ["-" + signal, process.Id.ToString(System.Globalization.CultureInfo.InvariantCulture)]).WaitForExit();

    /// <summary>Signals the whole process group, which the script must have started with <c>exec setsid</c>.</summary>
    public Task SendToGroupAsync(string signal) => RunAsync($"kill -{signal} -- -{process.Id}");

    public void Dispose()
    {
        if (!process.HasExited)
            process.Kill(entireProcessTree: true);
        process.Dispose();
    }

    private static void Keep(StringBuilder text, string? line)
    {
        if (line is null)
            return;
        lock (text)
            text.Append(line).Append('\n');
    }
}
