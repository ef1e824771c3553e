namespace Approvals.Cli.Hooks.Settings;

/// <summary>The hook script of Cline. Cline ignores exit codes, so the script itself prints a denial if the command fails.</summary>
internal sealed class ClineSettings() : AgentSettings("cline", "~/Documents/Cline/Hooks/PreToolUse")
{
    private const string Fallback = """|| echo '{"cancel":true,"errorMessage":"The approval hook failed, so this call is refused."}'""";

    public override bool IsExecutable => true;

    public override string Merge(string? content, TimeSpan? wait, IReadOnlyList<string>? options = null)
    {
        var lines = (string.IsNullOrWhiteSpace(content) ? $"#!/bin/sh\n{HookLine.Of(Agent).Text}\n" : content).Split('\n');
        if (!lines.Any(line => HookLine.Find(line, Agent) is not null))
            throw new FormatException("The file contains a different hook script, and Cline reads only one response from it. Move that script first.");
        return string.Join('\n', lines.Select(line =>
            HookLine.Find(line, Agent)?.With(options ?? UserOptions).Waiting(wait) is { } call ? Guarded(call) : line));
    }

    public override IEnumerable<string> Gaps(string content)
    {
        var calls = Lines(content).ToList();
        if (calls.Count == 0)
            yield return "All tools run without approval, because the script does not call the hook.";
        if (calls.Exists(call => call.Tail != Fallback || call.Text.TrimStart().StartsWith("exec ", StringComparison.Ordinal)))
            yield return "The tool runs if the hook cannot start or crashes, because the script does not print the fallback denial.";
        if (calls.Exists(call => call.Wait + Reserve > Format.Patience))
            yield return "The tool runs if nobody decides in time, because --wait exceeds the 30 s that the editor extension gives a hook.";
    }

    public override IEnumerable<HookLine> Lines(string content) => content.Split('\n').Select(line => HookLine.Find(line, Agent)).OfType<HookLine>();

    public override IEnumerable<OtherHook> OtherHooks(SettingsFile file) =>
        HasHook(file.Content) ? [] : [new OtherHook(file.Path, file.Path)];

    /// <remarks>After <c>exec</c> no shell would be left to print the denial.</remarks>
    private static string Guarded(HookLine call)
    {
        var start = call.Text.Length - call.Text.TrimStart().Length;
        var text = call.Text.AsSpan(start).StartsWith("exec ", StringComparison.Ordinal) ? call.Text.Remove(start, "exec ".Length) : call.Text;
        return call.Tail.Length == 0 ? $"{text.TrimEnd()} {Fallback}" : text;
    }
}
