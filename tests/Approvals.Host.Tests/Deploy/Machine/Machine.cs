using System.Diagnostics;
using System.Globalization;
using Approvals.Testing;

namespace Approvals.Host.Tests.Deploy;

/// <summary>
/// A Debian of its own for commands that change the machine on which they run: with the systemd, the files and the packages of this one, but with
/// processes and a network of its own, and all that it writes ends with it. See machine.sh. Needs root.
/// </summary>
internal sealed class Machine : IAsyncDisposable
{
    private readonly string directory = Directory.CreateTempSubdirectory("approvals-machine-").FullName;
    private readonly List<Process> started = [];
    private string id = null!;

    private Machine()
    {
    }

    public static async Task<Machine> StartAsync()
    {
        ProcessReaper.EnsureStarted();
        var machine = new Machine();
        try
        {
            var boot = machine.Start("unshare", "--mount", Repository.PathOf("tests/Approvals.Host.Tests/Deploy/Machine/machine.sh"), machine.directory);
            machine.id = await boot.StandardOutput.ReadLineAsync() ?? throw new InvalidOperationException("The machine does not start: " + await boot.StandardError.ReadToEndAsync());
            await Eventually.Async(async () => (await machine.RunAsync("systemctl start basic.target", Eventually.DefaultDeadline)).ExitCode == 0, because: "systemd did not start");
            return machine;
        }
        catch (Exception)
        {
            await machine.DisposeAsync();
            throw;
        }
    }

    /// <summary>The root folder of the machine, as this one sees it.</summary>
    public string Files => $"/proc/{id}/root";

    /// <summary>Starts a program that runs until the machine ends.</summary>
    /// <returns>The lines that it writes.</returns>
    public StreamReader Open(params string[] command) => Start([.. Inside, .. command]).StandardOutput;

    /// <summary>Runs a script as root, in a new Bash that stops at the first command that fails.</summary>
    /// <returns>The exit code, and what was written on standard output and standard error.</returns>
    public async Task<(int ExitCode, string Output)> RunAsync(string script, TimeSpan limit)
    {
        using var process = Start([.. Inside, "bash", "-euo", "pipefail", "-c", "exec 2>&1\n" + script]);
        started.Remove(process);
        using var patience = new CancellationTokenSource(limit);
        var output = new System.Text.StringBuilder();
        try
        {
            while (await process.StandardOutput.ReadLineAsync(patience.Token) is { } line)
                output.AppendLine(line);
            await process.WaitForExitAsync(patience.Token);
            return (process.ExitCode, output.ToString());
        }
        catch (OperationCanceledException late)
        {
            throw new TimeoutException($"The script did not end within {limit.TotalSeconds:0} s; it wrote:\n{output}", late);
        }
    }

    /// <summary>Kills the first process of the machine, with which all others end.</summary>
    public async ValueTask DisposeAsync()
    {
        if (id is not null)
        {
            using var first = Process.GetProcessById(int.Parse(id, CultureInfo.InvariantCulture));
            first.Kill();
        }

        foreach (var process in started)
        {
            await process.WaitForExitAsync();
            process.Dispose();
        }

        Directory.Delete(directory);
    }

    /// <summary>Enters the machine with an environment as after a sign-in, in the folder of the repository.</summary>
    private string[] Inside =>
    [
        "nsenter", "--target", id, "--mount", "--pid", "--net", "--uts", "--ipc", "--cgroup", "--wd=" + Files + Repository.PathOf(""),
        "env", "-i", "HOME=/root", "USER=root", "LANG=C.UTF-8", "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
    ];

    private Process Start(params string[] command)
    {
        var process = Process.Start(new ProcessStartInfo(command[0], command[1..]) { UseShellExecute = false, RedirectStandardOutput = true, RedirectStandardError = true })!;
        started.Add(process);
        return process;
    }
}
