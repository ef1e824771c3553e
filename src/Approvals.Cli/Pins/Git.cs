using System.ComponentModel;
using System.Diagnostics;
using System.Text;
using Approvals.Cli.Arguments;

namespace Approvals.Cli.Pins;

/// <summary>Reads a Git checkout without writing to it, using the network or starting a hook.</summary>
/// <param name="searchPath">The value of <c>PATH</c>.</param>
/// <param name="trustsOwner">True to read a checkout of another user, such as the one that a CI runner mounts into a container.</param>
internal sealed class Git(string? searchPath, bool trustsOwner)
{
    private static readonly string[] Settings =
        ["core.fsmonitor=", "core.hooksPath=/dev/null", "core.untrackedCache=false", "core.trustctime=true", "core.checkStat=default"];

    /// <returns>Null if Git is not installed, fails or prints nothing.</returns>
    public string? TryRead(string directory, params string[] arguments)
    {
        try
        {
            return Read(directory, arguments, CancellationToken.None).Trim() is { Length: > 0 } output ? output : null;
        }
        catch (IOException)
        {
            return null;
        }
    }

    /// <exception cref="IOException">Git is not installed or has failed.</exception>
    public string Read(string directory, IEnumerable<string> arguments, CancellationToken cancellationToken)
    {
        using var git = Start(directory, arguments);
        string? error = null;
        git.ErrorDataReceived += (_, line) =>
        {
            if (line.Data?.StartsWith("fatal: ", StringComparison.Ordinal) == true)
                error = line.Data;
        };
        git.BeginErrorReadLine();
        using var stopping = cancellationToken.Register(git.Kill);
        var output = git.StandardOutput.ReadToEnd();
        git.WaitForExit();
        cancellationToken.ThrowIfCancellationRequested();
        return git.ExitCode == 0 ? output : throw new IOException($"Git failed ({error ?? $"exit code {git.ExitCode}"})");
    }

    private Process Start(string directory, IEnumerable<string> arguments)
    {
        var settings = (trustsOwner ? Settings.Append("safe.directory=*") : Settings).SelectMany(setting => new[] { "-c", setting });
        try
        {
            var start = new ProcessStartInfo(Executable.Find("git", searchPath), ["-C", directory, .. settings, .. arguments])
            {
                UseShellExecute = false,
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
                StandardOutputEncoding = Encoding.UTF8,
                Environment = { ["GIT_OPTIONAL_LOCKS"] = "0", ["GIT_ALLOW_PROTOCOL"] = "", ["LC_ALL"] = "C" },
            };
            // Inside a Git hook, these variables would redirect every call to the hook's repository.
            foreach (var name in (string[])["GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE", "GIT_COMMON_DIR", "GIT_CONFIG"])
                start.Environment.Remove(name);
            return Process.Start(start)!;
        }
        catch (Exception missing) when (missing is UsageException or Win32Exception)
        {
            throw new IOException("Git is not installed", missing);
        }
    }
}
