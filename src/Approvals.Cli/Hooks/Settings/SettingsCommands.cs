using System.CommandLine;
using System.Text.Json;
using Approvals.Agents.Hooks;
using Approvals.Agents.ToolCalls;
using Approvals.Cli.Arguments;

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
            var path = PathOf(session, settings, parsed.GetValue(file));
            var before = await ReadAsync(path, cancellationToken);
            var after = Merge(settings, path, before, parsed.GetValue(wait));
            if (after != before)
            {
                Directory.CreateDirectory(Path.GetDirectoryName(path)!);
                // In place and without cancellation, so that the file keeps its permissions and links and is never left half written.
                await File.WriteAllTextAsync(path, after, CancellationToken.None);
            }

            if (settings.IsExecutable && !OperatingSystem.IsWindows())
                File.SetUnixFileMode(path, File.GetUnixFileMode(path) | UnixFileMode.UserExecute);
            session.Terminal.Tell(after == before ? $"{path} is unchanged." : $"Wrote {path}.");
            return Report(session, parsed, settings, path, [.. settings.Gaps(after)]);
        });
        return command;
    }

    public static Command Check(Session session)
    {
        var (agent, file) = (AgentArgument(), FileOption());
        var command = new Command("check", "Report tool calls that an agent's settings let through without approval. Exits with 1 if it finds a problem.") { agent, file };
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var settings = SupportedAgents.Of(parsed.GetValue(agent)!);
            var path = PathOf(session, settings, parsed.GetValue(file));
            return Report(session, parsed, settings, path, GapsOf(session, settings, path, await ReadAsync(path, cancellationToken)));
        });
        return command;
    }

    private static Argument<string> AgentArgument() =>
        new Argument<string>("AGENT") { Description = $"The agent: {string.Join(", ", HookFormat.Names)}." }.AcceptOnlyFromAmong([.. HookFormat.Names]);

    private static Option<string?> FileOption() => new("--file") { Description = "The settings file. Default: the agent's standard settings file.", HelpName = "FILE" };

    private static async Task<string?> ReadAsync(string path, CancellationToken cancellationToken) => File.Exists(path) ? await File.ReadAllTextAsync(path, cancellationToken) : null;

    private static string PathOf(Session session, AgentSettings settings, string? file)
    {
        if (file is not null || settings.DefaultPath.Split('/', 3) is not ["~", var folder, var rest])
            return Path.GetFullPath(file ?? settings.DefaultPath);
        var home = session.Environment("HOME") ?? Environment.GetFolderPath(Environment.SpecialFolder.UserProfile);
        var own = settings.HomeVariable is { } variable ? session.Environment(variable) : null;
        return Path.GetFullPath(Path.Combine(own ?? Path.Combine(home, folder), rest));
    }

    private static string Merge(AgentSettings settings, string path, string? content, TimeSpan? wait)
    {
        try
        {
            return settings.Merge(content, wait);
        }
        catch (FormatException unusable)
        {
            throw new InvalidOperationException($"{path} was not changed. {unusable.Message}", unusable);
        }
    }

    private static List<string> GapsOf(Session session, AgentSettings settings, string path, string? content)
    {
        if (content is null)
            return ["All tools run without approval, because the file does not exist."];
        try
        {
            List<string> gaps = [.. settings.Gaps(content).Distinct(StringComparer.Ordinal)];
            if (settings.IsExecutable && !OperatingSystem.IsWindows() && !File.GetUnixFileMode(path).HasFlag(UnixFileMode.UserExecute))
                gaps.Add("The agent may skip the script, because it is not executable.");
            if (settings.Lines(content).Any(line => line.UsesPath) && !IsInPath(session))
                gaps.Add("The hook cannot start, because approvals is not in PATH.");
            return gaps;
        }
        catch (FormatException unusable)
        {
            return [unusable.Message];
        }
    }

    private static bool IsInPath(Session session) => (session.Environment("PATH") ?? "").Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries)
        .Any(folder => File.Exists(Path.Combine(folder, OperatingSystem.IsWindows() ? "approvals.exe" : "approvals")));

    private static int Report(Session session, ParseResult parsed, AgentSettings settings, string path, List<string> gaps)
    {
        if (session.IsJson(parsed))
        {
            session.Output.WriteLine(JsonSerializer.Serialize(new { file = path, gaps, limits = settings.Limits }, ToolJson.Options));
        }
        else
        {
            WriteList(session, gaps.Count == 0 ? $"{path} gates every tool that is not known to be read-only." : $"Problems in {path}:", gaps);
            WriteList(session, "Limitations of this agent:", settings.Limits);
        }

        return gaps.Count == 0 ? ExitCodes.Ok : ExitCodes.Error;
    }

    private static void WriteList(Session session, string heading, IEnumerable<string> items)
    {
        session.Output.WriteLine(heading);
        foreach (var item in items)
            session.Output.WriteLine($"- {item}");
    }
}
