using System.CommandLine;
using System.Reflection;
using System.Text.Json.Nodes;
using Approvals.Cli.Output;

namespace Approvals.Cli.Commands;

internal static class VersionCommand
{
    public static Command Build(Session session)
    {
        var command = new Command("version", "Show the version of the CLI.");
        command.SetAction(parsed =>
        {
            var version = typeof(VersionCommand).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!.InformationalVersion;
            session.Print(parsed, Format.Cell($"approvals version {version}"), () => new JsonObject { ["version"] = version }.ToJsonString());
            return ExitCodes.Ok;
        });
        return command;
    }
}
