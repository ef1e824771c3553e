using System.Diagnostics;
using System.Globalization;
using System.Text.RegularExpressions;

namespace Approvals.Cluster.Tests.Support;

/// <summary>Traces the system calls of running processes, with their children and threads, in one ordered log (strace).</summary>
internal sealed class SystemCallTrace : IAsyncDisposable
{
    private readonly Process strace;
    private readonly string file;

    private SystemCallTrace(Process strace, string file)
    {
        this.strace = strace;
        this.file = file;
    }

    public static async Task<SystemCallTrace> AttachAsync(string file, IReadOnlyCollection<int> roots)
    {
        var start = new ProcessStartInfo("strace") { RedirectStandardError = true, UseShellExecute = false };
        string[] options = ["-f", "-y", "-s", "32", "-o", file, "-e", "trace=fsync,fdatasync,pwrite64,pwritev,write,writev,sendto,sendmsg"];
        foreach (var option in options)
            start.ArgumentList.Add(option);
        // Existing children must be traced too, because PostgreSQL commits in a child process that may exist already.
        var targets = roots.SelectMany(Processes.WithChildren).ToList();
        foreach (var id in targets)
        {
            start.ArgumentList.Add("-p");
            start.ArgumentList.Add(id.ToString(CultureInfo.InvariantCulture));
        }

        var tracer = Process.Start(start)!;
        // strace writes one line to standard error for each process: that it is attached, or that it does not exist, because a child of PostgreSQL
        // may end before strace reaches it.
        var attached = new List<string>();
        for (var i = 0; i < targets.Count; i++)
            attached.Add(await tracer.StandardError.ReadLineAsync().WaitAsync(TimeSpan.FromSeconds(10)) ?? "(nothing)");
        attached.ShouldAllBe(line => line.Contains("attached") || line.Contains("No such process"));
        attached.Count(line => line.Contains("attached")).ShouldBeGreaterThanOrEqualTo(roots.Count, "a process that was named is not traced");
        // The rest of the output is discarded, because a full pipe would stop strace and every process that it traces.
        _ = tracer.StandardError.ReadToEndAsync();
        return new SystemCallTrace(tracer, file);
    }

    public async Task<IReadOnlyList<SystemCall>> DetachAsync()
    {
        using (var interrupt = Process.Start("kill", ["-INT", strace.Id.ToString(CultureInfo.InvariantCulture)]))
            await interrupt.WaitForExitAsync();
        await strace.WaitForExitAsync().WaitAsync(TimeSpan.FromSeconds(10));
        return SystemCall.Read(await File.ReadAllLinesAsync(file));
    }

    public async ValueTask DisposeAsync()
    {
        if (!strace.HasExited)
            await DetachAsync();
        strace.Dispose();
    }
}

/// <summary>One system call, in the order of the log. A sync counts when it has completed, and every other call when it began.</summary>
internal sealed partial record SystemCall(string Thread, string Name, string Arguments)
{
    public bool WritesTo(string log) => Name is "pwrite64" or "pwritev" or "write" && Arguments.Contains(log, StringComparison.Ordinal);

    public bool CompletesSyncOf(string log) => Name is "fsync" or "fdatasync" && Arguments.Contains(log, StringComparison.Ordinal);

    public bool Sends(string text) => Name is "sendto" or "sendmsg" or "write" or "writev" && Arguments.Contains(text, StringComparison.Ordinal);

    public static IReadOnlyList<SystemCall> Read(IEnumerable<string> lines)
    {
        var calls = new List<SystemCall>();
        var begun = new Dictionary<string, SystemCall>(StringComparer.Ordinal);
        foreach (var line in lines)
        {
            if (Resumed().Match(line) is { Success: true } resumed)
            {
                if (begun.Remove(resumed.Groups["thread"].Value, out var call))
                    calls.Add(call);
            }
            else if (Started().Match(line) is { Success: true } started)
            {
                var call = new SystemCall(started.Groups["thread"].Value, started.Groups["name"].Value, started.Groups["arguments"].Value);
                // A send counts when it began and a sync when it has completed, because this order is the strictest for the test.
                if (!line.Contains("<unfinished", StringComparison.Ordinal) || call.Name is not ("fsync" or "fdatasync"))
                    calls.Add(call);
                else
                    begun[started.Groups["thread"].Value] = call;
            }
        }

        return calls;
    }

    [GeneratedRegex(@"^(?<thread>\d+)\s+(?<name>\w+)\((?<arguments>.*)$", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Started();

    [GeneratedRegex(@"^(?<thread>\d+)\s+<\.\.\. (fsync|fdatasync) resumed>", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Resumed();
}
