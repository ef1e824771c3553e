using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using System.Runtime.InteropServices;

namespace Approvals.Client.Workflows;

/// <summary>Stops a job's program and the processes that it started.</summary>
internal static partial class ProcessTree
{
    public const int TerminateSignal = 15;

    private const int KillSignal = 9;

    private static readonly TimeSpan GracePeriod = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    /// <summary>Signals all processes, waits for them to exit, and kills those that remain. Windows has no signal to send.</summary>
    /// <param name="signal">Null if the processes have already received a signal.</param>
    public static async Task StopAsync(Process root, int? signal)
    {
        await StopAsync(Of(root), signal).ConfigureAwait(false);
        root.Kill(entireProcessTree: true);
    }

    /// <summary>The IDs of a running process and its descendants. The list is empty on Windows.</summary>
    public static List<int> Of(Process root) =>
        OperatingSystem.IsWindows() || root.HasExited ? [] : WithDescendants([root.Id], ReadParents());

    /// <summary>Stops those of the processes that still run, with their descendants.</summary>
    /// <param name="signal">Null if the processes have already received a signal.</param>
    public static async Task StopAsync(List<int> processes, int? signal)
    {
        var tree = processes.Count == 0 ? [] : WithDescendants(processes, ReadParents());
        foreach (var id in signal is null ? [] : tree)
            _ = SendSignal(id, signal!.Value);
        var startedAt = TimeProvider.System.GetTimestamp();
        while (tree.Count > 0 && TimeProvider.System.GetElapsedTime(startedAt) < GracePeriod)
        {
            await Task.Delay(PollInterval, CancellationToken.None).ConfigureAwait(false);
            tree = WithDescendants(tree, ReadParents());
        }

        foreach (var id in tree)
            _ = SendSignal(id, KillSignal);
    }

    private static List<int> WithDescendants(List<int> roots, Dictionary<int, int> parents)
    {
        var children = parents.ToLookup(process => process.Value, process => process.Key);
        var tree = roots.FindAll(parents.ContainsKey);
        for (var index = 0; index < tree.Count; index++)
            tree.AddRange([.. children[tree[index]].Except(tree)]);
        return tree;
    }

    /// <summary>The parent of each process that has not exited.</summary>
    public static Dictionary<int, int> ReadParents()
    {
        var parents = new Dictionary<int, int>();
        foreach (var line in OperatingSystem.IsLinux() ? ReadProcFileSystem() : RunPs())
        {
            if (line.Split(' ', StringSplitOptions.RemoveEmptyEntries) is [var id, [not 'Z', ..], var parent, ..])
                parents[int.Parse(id, CultureInfo.InvariantCulture)] = int.Parse(parent, CultureInfo.InvariantCulture);
        }

        return parents;
    }

    /// <returns>For each process, a line that starts with its ID, state and parent.</returns>
    private static List<string> ReadProcFileSystem()
    {
        var lines = new List<string>();
        foreach (var id in Directory.EnumerateDirectories("/proc").Select(Path.GetFileName).Where(name => name!.All(char.IsAsciiDigit)))
        {
            try
            {
                // The name of the program is in parentheses, and can contain any character.
                var stat = File.ReadAllText($"/proc/{id}/stat");
                lines.Add(id + stat[(stat.LastIndexOf(')') + 1)..]);
            }
            catch (Exception gone) when (gone is IOException or UnauthorizedAccessException)
            {
                // The process has exited or belongs to another user.
            }
        }

        return lines;
    }

    /// <inheritdoc cref="ReadProcFileSystem"/>
    private static List<string> RunPs()
    {
        try
        {
            var start = new ProcessStartInfo("/bin/ps", ["-A", "-o", "pid=", "-o", "stat=", "-o", "ppid="])
            {
                UseShellExecute = false,
                RedirectStandardOutput = true,
            };
            using var ps = Process.Start(start)!;
            return [.. ps.StandardOutput.ReadToEnd().Split('\n')];
        }
        catch (Win32Exception)
        {
            return [];
        }
    }

    [LibraryImport("libc", EntryPoint = "kill")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int SendSignal(int process, int signal);
}
