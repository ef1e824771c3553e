using System.CommandLine;
using Approvals.Agents.Hooks;
using Approvals.Cli.Arguments;
using Approvals.Cli.Hooks.Checks;
using Approvals.Cli.Login;

namespace Approvals.Cli.Hooks.Settings;

/// <summary><c>approvals hook install</c> and <c>approvals hook check</c>.</summary>
internal static class SettingsCommands
{
    public static Command Install(Session session)
    {
        var (agent, file) = (AgentArgument(), FileOption());
        var wait = Duration.Option("--wait", "How long approvers have to decide. Default: the value of the existing hook, or 9m if the agent's timeout can be set.");
        var command = new Command("install", "Add the approval hook to an agent's settings, or repair an existing hook. Exits with 1 if the file cannot be merged or still lets calls through.") { agent, file, wait };
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var settings = SupportedAgents.Of(parsed.GetValue(agent)!);
            var folders = new AgentFolders(settings, session.Environment, Environment.CurrentDirectory);
            var path = Path.GetFullPath(parsed.GetValue(file) ?? folders.UserFile);
            var installer = new HookInstaller(settings, folders, session.Terminal);
            var written = await installer.InstallAsync(path, parsed.GetValue(wait), cancellationToken);
            var report = new HookCheck(settings, folders, session.Environment).Installed(written);
            WarnWithoutKey(session, parsed);
            return report.Write(session.Output, session.IsJson(parsed));
        });
        return command;
    }

    public static Command Check(Session session)
    {
        var (agent, file) = (AgentArgument(), FileOption());
        var acknowledged = new Option<string[]>("--acknowledge")
        {
            Description = "Accept another hook that can rewrite tool calls. Pass its exact command, URL or script path. Can be repeated.",
            HelpName = "HOOK",
        };
        var command = new Command("check", "Check that an agent loads the hook and that nothing undermines it. Exits with 1 on a problem.")
        {
            agent, file, acknowledged,
        };
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var settings = SupportedAgents.Of(parsed.GetValue(agent)!);
            var folders = new AgentFolders(settings, session.Environment, Environment.CurrentDirectory);
            var path = Path.GetFullPath(parsed.GetValue(file) ?? folders.UserFile);
            var check = new HookCheck(settings, folders, session.Environment);
            var report = await check.RunAsync(path, parsed.GetValue(acknowledged) ?? [], cancellationToken);
            WarnWithoutKey(session, parsed);
            return report.Write(session.Output, session.IsJson(parsed));
        });
        return command;
    }

    private static void WarnWithoutKey(Session session, ParseResult parsed)
    {
        if (session.HasOnlyPersonalLogin(parsed))
            session.Terminal.Tell($"Warning: the hook denies every call until it has a key. {AgentKey.Advice}");
    }

    private static Argument<string> AgentArgument() =>
        new Argument<string>("AGENT") { Description = $"The agent: {string.Join(", ", HookFormat.Names)}." }.AcceptOnlyFromAmong([.. HookFormat.Names]);

    private static Option<string?> FileOption() => new("--file")
    {
        Description = "The settings file. Default: the file in your home folder that the agent loads in every folder.",
        HelpName = "FILE",
    };
}
