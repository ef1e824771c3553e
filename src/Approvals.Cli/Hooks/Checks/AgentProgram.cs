using System.Diagnostics;

namespace Approvals.Cli.Hooks.Checks;

/// <summary>An installed program that runs in a given folder.</summary>
internal sealed class AgentProgram
{
    private static readonly TimeSpan TimeLimit = TimeSpan.FromMinutes(1);

    private readonly string name;
    private readonly string path;
    private readonly string folder;

    private AgentProgram(string name, string path, string folder)
    {
        this.name = name;
        this.path = path;
        this.folder = folder;
    }

    /// <summary>The commands that were started.</summary>
    public List<string> Commands { get; } = [];

    /// <returns>Null if the program is not in <c>PATH</c>.</returns>
    public static AgentProgram? Find(string name, Func<string, string?> environment, string folder)
    {
        string[] extensions = OperatingSystem.IsWindows() ? [".exe", ".cmd"] : [""];
        var found = (environment("PATH") ?? "").Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries)
            .SelectMany(directory => extensions.Select(extension => Path.GetFullPath(Path.Combine(directory, name + extension))))
            .FirstOrDefault(File.Exists);
        return found is null ? null : new AgentProgram(name, found, folder);
    }

    /// <returns>Standard output, followed by standard error.</returns>
    /// <exception cref="InvalidOperationException">The program failed or timed out.</exception>
    public Task<string> RunAsync(string[] arguments, CancellationToken cancellationToken) => RunAsync(
        arguments,
        async (process, errors, token) =>
        {
            process.StandardInput.Close();
            var output = await process.StandardOutput.ReadToEndAsync(token) + await errors;
            await process.WaitForExitAsync(token);
            return process.ExitCode == 0 ? output : throw new InvalidOperationException(output.Trim());
        },
        cancellationToken);

    /// <summary>Sends input to a server, and stops the server after the first line that is the answer.</summary>
    /// <exception cref="InvalidOperationException">The program exited without an answer, or timed out.</exception>
    public Task<string> AskAsync(
        string[] arguments, string input, Func<string, bool> isAnswer, CancellationToken cancellationToken) => RunAsync(
        arguments,
        async (process, errors, token) =>
        {
            await process.StandardInput.WriteLineAsync(input.AsMemory(), token);
            while (await process.StandardOutput.ReadLineAsync(token) is { } line)
            {
                if (isAnswer(line))
                    return line;
            }

            throw new InvalidOperationException((await errors).Trim());
        },
        cancellationToken);

    private async Task<string> RunAsync(
        string[] arguments, Func<Process, Task<string>, CancellationToken, Task<string>> read, CancellationToken cancellationToken)
    {
        Commands.Add(string.Join(' ', arguments.Prepend(name)));
        var start = new ProcessStartInfo(path, arguments)
        {
            WorkingDirectory = folder,
            UseShellExecute = false,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            // Without the second variable, "claude doctor" tests its connection to the API.
            Environment = { ["NO_COLOR"] = "1", ["CLAUDE_CODE_DISABLE_NONESSENTIAL_TRAFFIC"] = "1" },
        };
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        limit.CancelAfter(TimeLimit);
        using var process = Process.Start(start)!;
        try
        {
            return await read(process, process.StandardError.ReadToEndAsync(limit.Token), limit.Token);
        }
        catch (OperationCanceledException late) when (!cancellationToken.IsCancellationRequested)
        {
            throw new InvalidOperationException("It did not finish within a minute.", late);
        }
        finally
        {
            process.Kill(entireProcessTree: true);
        }
    }
}
