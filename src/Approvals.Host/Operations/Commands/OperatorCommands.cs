using System.CommandLine;
using Approvals.Host.Configuration;

namespace Approvals.Host.Operations.Commands;

/// <summary>
/// The commands for operators, who have the settings of the service: <c>dotnet Approvals.Host.dll audit|db|rebuild|doctor …</c>. Settings may be
/// arguments too, as for the service: <c>--Database:ConnectionString=…</c>.
/// </summary>
public static class OperatorCommands
{
    private static readonly string[] Verbs = ["audit", "db", "rebuild", "doctor"];

    public static bool IsRequested(string[] args) => args is [var verb, ..] && Verbs.Contains(verb);

    /// <param name="settings">Reads the settings. It is called only when a command needs them, because <c>doctor</c> also reports what is wrong with them.</param>
    /// <param name="terminal">Where long commands show how far they are; null for nowhere.</param>
    /// <param name="cancellationToken">Ends the command, as Ctrl-C and SIGTERM do.</param>
    /// <returns>One of <see cref="ExitCodes"/>.</returns>
    public static async Task<int> RunAsync(
        string[] args, Func<ServiceSettings> settings, TextWriter output, TextWriter errors, TextWriter? terminal = null, CancellationToken cancellationToken = default)
    {
        var context = new CommandContext(settings, output, errors, new ProgressLine(terminal, TimeProvider.System));
        var root = new RootCommand("Administration commands for the Approvals server.")
        {
            AuditCommand.Build(context),
            DatabaseCommand.Build(context),
            RebuildCommand.Build(context),
            DoctorCommand.Build(context),
        };
        var parsed = root.Parse([.. WithoutSettings(args)]);
        var code = await parsed.InvokeAsync(new InvocationConfiguration { Output = output, Error = errors, EnableDefaultExceptionHandler = false }, cancellationToken);
        return parsed.Errors.Count > 0 ? ExitCodes.Usage : code;
    }

    /// <summary>A setting is <c>--Section:Key=VALUE</c> or <c>--Section:Key VALUE</c>.</summary>
    private static IEnumerable<string> WithoutSettings(string[] args)
    {
        for (var i = 0; i < args.Length; i++)
        {
            var name = args[i].Split('=')[0];
            if (!name.StartsWith("--", StringComparison.Ordinal) || !name.Contains(':', StringComparison.Ordinal))
                yield return args[i];
            else if (name.Length == args[i].Length)
                i++;
        }
    }
}
