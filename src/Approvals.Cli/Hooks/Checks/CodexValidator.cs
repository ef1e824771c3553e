using System.Text.Json;
using Approvals.Cli.Hooks.Settings;

namespace Approvals.Cli.Hooks.Checks;

/// <summary>Uses the <c>hooks/list</c> method of <c>codex app-server</c>, which also knows <c>config.toml</c>, plugins and trust.</summary>
internal sealed class CodexValidator : AgentValidator
{
    private const string Messages = """
        {"id":1,"method":"initialize","params":{"clientInfo":{"name":"approvals","version":"1"}}}
        {"method":"initialized"}
        {"id":2,"method":"hooks/list","params":{}}
        """;

    public override string Program => "codex";

    public override async Task<AgentFindings> ValidateAsync(
        AgentProgram program, ValidationTarget target, CancellationToken cancellationToken)
    {
        var response = JsonElement.Parse(await program.AskAsync(["app-server"], Messages, IsAnswer, cancellationToken));
        if (!response.TryGetProperty("result", out var result))
            throw new InvalidOperationException(response.GetRawText());
        var listing = result.GetProperty("data").EnumerateArray().First();
        var hooks = listing.GetProperty("hooks").EnumerateArray()
            .Where(hook => TextOf(hook, "eventName") == "preToolUse" && hook.GetProperty("enabled").GetBoolean())
            .ToList();
        var findings = new AgentFindings();
        findings.Hooks.AddRange(hooks.Where(hook => !IsApprovalHook(hook))
            .Select(hook => new OtherHook(TextOf(hook, "command") ?? TextOf(hook, "tool") ?? "", TextOf(hook, "sourcePath") ?? "")));
        if (target.Expected is { } path && GapOf([.. hooks.Where(hook => IsApprovalHook(hook) && IsFrom(hook, path))], listing) is { } gap)
            findings.Gaps.Add((path, gap));
        return findings;
    }

    private static string? GapOf(List<JsonElement> own, JsonElement listing)
    {
        if (own.Count > 0)
        {
            return own.TrueForAll(hook => TextOf(hook, "trustStatus") is "trusted" or "managed")
                ? null
                : "Codex skips the hook, because it is not trusted. Start Codex and trust the hook with /hooks.";
        }

        var reasons = listing.GetProperty("errors").EnumerateArray().Concat(listing.GetProperty("warnings").EnumerateArray())
            .Select(reason => reason.ToString())
            .DefaultIfEmpty("Check that the hook and the hooks feature are enabled, and that the project is trusted.");
        return $"Codex does not load the hook. {string.Join(' ', reasons)}";
    }

    private static bool IsAnswer(string line) => TextOf(JsonElement.Parse(line), "id") == "2";

    private static bool IsApprovalHook(JsonElement hook) => HookLine.IsApprovalHook(TextOf(hook, "command"));

    /// <summary>Codex resolves symbolic links, so a different path can name the same file.</summary>
    private static bool IsFrom(JsonElement hook, string path) =>
        TextOf(hook, "sourcePath") is { } source
        && (source == path || File.Exists(source) && File.GetLastWriteTimeUtc(source) == File.GetLastWriteTimeUtc(path)
            && File.ReadAllBytes(source).SequenceEqual(File.ReadAllBytes(path)));

    private static string? TextOf(JsonElement parent, string name) =>
        parent.TryGetProperty(name, out var value) && value.ValueKind != JsonValueKind.Null ? value.ToString() : null;
}
