using System.ComponentModel;
using System.Diagnostics;

namespace Approvals.Cli.Running;

/// <summary>Reads facts from a Git checkout.</summary>
/// <param name="searchPath">The value of <c>PATH</c>.</param>
internal sealed class Git(string? searchPath)
{
    public Task<string?> HeadAsync(string directory, CancellationToken cancellationToken) =>
        ReadAsync(directory, ["rev-parse", "-q", "--verify", "HEAD"], cancellationToken);

    public async Task<bool> TracksAsync(string directory, string name, CancellationToken cancellationToken) =>
        await ReadAsync(directory, ["--literal-pathspecs", "ls-files", "--", name], cancellationToken) is not null;

    /// <returns>Null if Git is not installed, fails or prints nothing.</returns>
    public async Task<string?> ReadAsync(string directory, string[] arguments, CancellationToken cancellationToken)
    {
        try
        {
            // The checkout must not start a program of its choice before the approval.
            string[] line = ["-C", directory, "-c", "core.fsmonitor=false", .. arguments];
            using var git = Process.Start(new ProcessStartInfo(Executable.Find("git", searchPath), line)
            {
                UseShellExecute = false,
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            })!;
            var errors = git.StandardError.ReadToEndAsync(cancellationToken);
            var output = (await git.StandardOutput.ReadToEndAsync(cancellationToken)).Trim();
            await errors;
            await git.WaitForExitAsync(cancellationToken);
            return git.ExitCode == 0 && output.Length > 0 ? output : null;
        }
        catch (Exception missing) when (missing is UsageException or Win32Exception)
        {
            return null;
        }
    }
}
