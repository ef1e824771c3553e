using System.ComponentModel;
using System.Text;
using System.Text.Json;

namespace Approvals.Cli.Hooks.Checks;

/// <summary>Asks an installed agent which hooks it loads. No validator starts a session or calls a model.</summary>
internal abstract class AgentValidator
{
    public abstract string Program { get; }

    /// <returns>Null if the agent has no command that validates or lists its hooks.</returns>
    public static AgentValidator? Of(string agent) => agent switch
    {
        "claude-code" => new ClaudeCodeValidator(),
        "codex" => new CodexValidator(),
        "gemini" => new GeminiValidator(),
        _ => null,
    };

    /// <summary>Whether an exception means that the agent did not run, or did not answer in the expected format.</summary>
    public static bool IsFailure(Exception failure) =>
        failure is InvalidOperationException or JsonException or KeyNotFoundException or Win32Exception or IOException;

    public abstract Task<AgentFindings> ValidateAsync(AgentProgram program, ValidationTarget target, CancellationToken cancellationToken);

    /// <summary>Reads the JSON array in an output that can also contain warnings.</summary>
    protected static JsonElement.ArrayEnumerator ArrayIn(string output)
    {
        var lines = output.Split('\n').SkipWhile(line => line.TrimEnd() is not ("[" or "[]")).ToList();
        if (lines.Count == 0)
            throw new InvalidOperationException(output.Trim());
        var reader = new Utf8JsonReader(Encoding.UTF8.GetBytes(string.Join('\n', lines)));
        return JsonElement.ParseValue(ref reader).EnumerateArray();
    }

    protected static string HookFileOf(JsonElement pluginFolder) => Path.Combine(pluginFolder.ToString(), "hooks", "hooks.json");
}
