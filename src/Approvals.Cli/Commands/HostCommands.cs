using System.CommandLine;
using System.Diagnostics;
using System.Runtime.InteropServices;

namespace Approvals.Cli.Commands;

/// <summary>
/// The commands that need the settings or the database of the service. They belong to its program, which is started with the same arguments and
/// streams; its exit code is ours.
/// </summary>
internal static partial class HostCommands
{
    public const string Variable = "APPROVALS_HOST_DLL";

    private const int SignalTerminate = 15;

    public static Command Database(Session session) => Build(session, "Create, migrate or copy the database.", "db");

    public static Command Rebuild(Session session) => Build(session, "Rebuild the request lists from the journal.", "rebuild");

    public static Command Doctor(Session session) => Build(session, "Check the settings, database, email, Slack and webhooks, and suggest fixes.", "doctor");

    public static Command AuditVerify(Session session) => Build(session, "Verify every hash chain in the audit log, and compare the log with the stored requests.", "audit", "verify");

    public static Command AuditExport(Session session) => Build(session, "Export the entire audit log as JSON Lines.", "audit", "export");

    private static Command Build(Session session, string description, params string[] path)
    {
        // The service knows the options of its commands, so everything that is not an option of all commands here is passed on as it was written.
        var command = new Command(path[^1], description) { TreatUnmatchedTokensAsErrors = false };
        command.SetAction((parsed, cancellationToken) =>
            RunAsync(session, [.. path, .. parsed.UnmatchedTokens, .. path is ["doctor"] && session.IsJson(parsed) ? ["--output", "json"] : Array.Empty<string>()], cancellationToken));
        return command;
    }

    /// <exception cref="UsageException">It is not known where the assembly of the service is.</exception>
    private static async Task<int> RunAsync(Session session, IReadOnlyList<string> arguments, CancellationToken cancellationToken)
    {
        var host = session.Environment(Variable) ?? FindOnPath(session)
            ?? throw new UsageException(
                $"'approvals {arguments[0]}' needs access to the server's settings and database. Run it on the server, with approvals-server on the PATH or {Variable} set to the path of Approvals.Host.dll or approvals-server.");
        if (!File.Exists(host))
            throw new UsageException($"{Variable} is set to '{host}', which does not exist.");
        // The program needs no .NET on the machine where it brings its own.
        string[] start = host.EndsWith(".dll", StringComparison.OrdinalIgnoreCase) ? ["dotnet", host] : [host];
        using var process = Process.Start(new ProcessStartInfo(start[0], [.. start[1..], .. arguments]) { UseShellExecute = false })!;
        await using var stop = cancellationToken.Register(() => Terminate(process));
        // It ends by itself, and in order, after a signal. So we wait for it in any case.
        await process.WaitForExitAsync(CancellationToken.None);
        return process.ExitCode;
    }

    /// <summary>Relative entries are skipped, so that a file in the current directory is never run by accident.</summary>
    private static string? FindOnPath(Session session) => (session.Environment("PATH") ?? "").Split(Path.PathSeparator).Where(Path.IsPathFullyQualified)
        .Select(directory => Path.Combine(directory, OperatingSystem.IsWindows() ? "approvals-server.exe" : "approvals-server"))
        .FirstOrDefault(path => File.Exists(path)
            && (OperatingSystem.IsWindows() || (File.GetUnixFileMode(path) & (UnixFileMode.UserExecute | UnixFileMode.GroupExecute | UnixFileMode.OtherExecute)) != UnixFileMode.None));

    private static void Terminate(Process process)
    {
        if (OperatingSystem.IsWindows())
            process.Kill();
        else
            _ = SendSignal(process.Id, SignalTerminate);
    }

    [LibraryImport("libc", EntryPoint = "kill")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int SendSignal(int process, int signal);
}
