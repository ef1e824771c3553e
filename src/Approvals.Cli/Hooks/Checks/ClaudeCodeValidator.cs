using System.Text.Json;
using Approvals.Cli.Hooks.Settings;

namespace Approvals.Cli.Hooks.Checks;

/// <summary>Uses <c>claude plugin list</c> for plugins, and <c>claude doctor</c> for settings files.</summary>
internal sealed class ClaudeCodeValidator : AgentValidator
{
    private const string PluginId = "approvals@skills-dir";

    public override string Program => "claude";

    public override async Task<AgentFindings> ValidateAsync(
        AgentProgram program, ValidationTarget target, CancellationToken cancellationToken)
    {
        var findings = new AgentFindings();
        var plugins = ArrayIn(await program.RunAsync(["plugin", "list", "--json"], cancellationToken)).ToList();
        findings.Files.AddRange(plugins.Where(IsLoaded).Select(plugin => HookFileOf(plugin.GetProperty("installPath"))));
        var own = plugins.Where(plugin => plugin.GetProperty("id").ValueEquals(PluginId)).ToList();
        if (target.Expected == target.UserFile && !own.Exists(plugin => IsLoaded(plugin) && !ErrorsOf(plugin).Any()))
        {
            var advice = own.Count == 0
                ? "Update Claude Code, or install the hook in ~/.claude/settings.json with --file."
                : string.Join(' ', own.SelectMany(ErrorsOf).DefaultIfEmpty($"Run 'claude plugin enable {PluginId}'."));
            findings.Gaps.Add((target.UserFile, $"Claude Code does not load the plugin. {advice}"));
        }

        var settingsFiles = target.HookFiles.Where(file => file.Path != target.UserFile).ToList();
        if (settingsFiles.Count > 0)
        {
            var lines = (await program.RunAsync(["doctor"], cancellationToken)).Split('\n', StringSplitOptions.TrimEntries);
            findings.Gaps.AddRange(settingsFiles.SelectMany(file => InvalidSettings(lines, file)));
        }

        return findings;
    }

    private static bool IsLoaded(JsonElement plugin) =>
        plugin.GetProperty("enabled").GetBoolean() && plugin.TryGetProperty("installPath", out var folder) && folder.ToString().Length > 0;

    private static IEnumerable<string> ErrorsOf(JsonElement plugin) =>
        plugin.TryGetProperty("errors", out var errors) ? errors.EnumerateArray().Select(error => error.ToString()) : [];

    /// <summary>Reads lines in the format <c>- FILE › PATH: MESSAGE</c>. The path is optional.</summary>
    private static IEnumerable<(string File, string Text)> InvalidSettings(string[] lines, SettingsFile file)
    {
        var prefix = $"- {file.Path}";
        foreach (var line in lines.Where(line => line.StartsWith(prefix, StringComparison.Ordinal)))
        {
            var number = SettingsJson.LineOf(file.Content, line[prefix.Length..].Split(':')[0].Trim(' ', '›'));
            var message = line[prefix.Length..].TrimStart(' ', '›', ':');
            var place = line[prefix.Length..].StartsWith(':') ? "" : $" at line {number}";
            yield return (file.Path, $"Claude Code reports a mistake{place}, and can ignore the whole file: {message}");
        }
    }
}
