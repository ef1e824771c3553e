using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Agents.ToolCalls;

namespace Approvals.Agents.Hooks;

/// <summary>
/// How one agent asks before it runs a tool, and how it reads the answer. Each format is that of the agent's own documentation;
/// docs/reference/agent-rules.md names the pages.
/// </summary>
public abstract class HookFormat
{
    protected const string PreToolUse = "PreToolUse";
    protected const string PermissionRequest = "PermissionRequest";

    /// <summary>The members in which the supported agents describe a tool call.</summary>
    private static readonly string[] ToolMembers = ["tool_name", "tool_input", "toolName", "toolArgs", "tool_call", "tool_calls", "preToolUse", "tool_info", "command"];

    /// <summary>Of two values of one name people could see the one and the agent use the other.</summary>
    private static readonly JsonDocumentOptions Strict = new() { AllowDuplicateProperties = false };

    /// <summary>By the names that the command and the API use.</summary>
    private static readonly Dictionary<string, HookFormat> Formats = new(StringComparer.Ordinal)
    {
        ["claude-code"] = new ClaudeCode(),
        ["codex"] = new Codex(),
        ["copilot"] = new Copilot(),
        ["cursor"] = new Cursor(),
        ["gemini"] = new Gemini(),
        ["cline"] = new Cline(),
        ["windsurf"] = new Windsurf(),
    };

    public static IReadOnlyCollection<string> Names => Formats.Keys;

    /// <summary>
    /// How long the agent waits for a hook for which nothing else is configured. Where its documentation does not say, the shortest of the others.
    /// </summary>
    public virtual TimeSpan Patience => TimeSpan.FromSeconds(30);

    /// <summary>Whether the agent reads its answer from standard output alone, so that an HTTP endpoint can give it.</summary>
    public virtual bool ReadsOutput => true;

    /// <summary>The built-in tools that change nothing outside the conversation and send nothing to other hosts.</summary>
    public virtual IReadOnlyList<string> ReadOnlyTools => [];

    /// <summary>The reply for a read-only tool, which leaves the decision to the agent's own permissions.</summary>
    public virtual HookReply Skip => HookReply.Nothing;

    public static HookFormat? Find(string agent) => Formats.GetValueOrDefault(agent);

    /// <summary>The agent that announces a tool call like this; null: none. What one agent says of other events, no other says of a call.</summary>
    public static string? FindOther(HookFormat format, JsonElement input) => input.ValueKind != JsonValueKind.Object
        ? null
        : Formats.FirstOrDefault(other => other.Value != format && other.Value.Announces(input)).Key;

    /// <exception cref="JsonException">The text is no JSON, or has a name twice.</exception>
    public static JsonElement Parse(string json) => JsonElement.Parse(json, Strict);

    /// <summary>The same as <see cref="Patience"/>, unless the input shows that it comes from an edition of the agent with another limit.</summary>
    public virtual TimeSpan PatienceFor(JsonElement input) => BorrowerOf(input) is { } other ? Formats[other].Patience : Patience;

    /// <summary>The other agent that sent this input, if that agent also runs the hooks of this one. Otherwise null.</summary>
    public virtual string? BorrowerOf(JsonElement input) => null;

    /// <returns>Null for an event that asks nothing.</returns>
    /// <exception cref="FormatException">A tool call is announced, but not as the agent documents it, or under an unknown event.</exception>
    public abstract HookCall? Read(JsonElement input);

    /// <remarks>An MCP server can give its tools any name, so they never count as read-only.</remarks>
    public virtual bool IsReadOnly(HookCall call) => call.Server is null && ReadOnlyTools.Contains(call.Tool, StringComparer.Ordinal);

    /// <summary>Whether a hook can leave this question to the agent, which then asks whoever sits before it.</summary>
    public abstract bool CanAskThere(HookCall call);

    /// <param name="answer">Does not ask there if <see cref="CanAskThere"/> is false.</param>
    public abstract HookReply Write(HookCall call, HookAnswer answer);

    /// <summary>Denies a call that could not be read, using the output alone.</summary>
    /// <param name="eventName">The value of <c>hook_event_name</c>, if it is known.</param>
    public HookReply Block(string reason, string? eventName = null) =>
        Write(new HookCall(eventName == PermissionRequest ? PermissionRequest : PreToolUse, "", default), new HookAnswer(HookVerdict.Refuse, reason));

    /// <summary>Whether a payload with this <c>hook_event_name</c> can come from this agent. If it cannot, the hook's URL names the wrong agent.</summary>
    public virtual bool Sends(string? eventName) => eventName is not (PreToolUse or PermissionRequest);

    /// <summary>Refuses a call for which the command has failed, whatever the event was. An exit code is not enough, because Cline reads only the output.</summary>
    public virtual HookReply Fail(string reason) => Block(reason) with { Error = reason };

    /// <summary>Refuses a call of an agent that the command line does not name. All but Cline read the exit code.</summary>
    public static HookReply FailUnknown(string reason) => BlockUnknown(reason) with { ExitCode = HookReply.Blocked, Error = reason };

    /// <summary>Denies a call of an unknown agent, in the formats of all agents together.</summary>
    /// <param name="eventName">The value of <c>hook_event_name</c>, if it is known.</param>
    public static HookReply BlockUnknown(string reason, string? eventName = null)
    {
        // Claude Code discards an output whose decision is "deny". Gemini CLI accepts "block" as well.
        var all = new JsonObject { ["decision"] = "block" };
        foreach (var format in Formats.Values.Where(format => format.ReadsOutput).OrderBy(format => format is not ClaudeCode))
        {
            foreach (var (name, value) in JsonNode.Parse(format.Block(reason, eventName).Output)!.AsObject())
                all.TryAdd(name, value?.DeepClone());
        }

        return new HookReply(Write(all));
    }

    /// <summary>A line for standard output that tells the user what a hook waits for; null when the agent shows none.</summary>
    public virtual string? Progress(JsonElement input, string text) => null;

    private bool Announces(JsonElement input)
    {
        try
        {
            return Read(input) is not null;
        }
        catch (FormatException)
        {
            return false;
        }
    }

    protected static string? Text(JsonElement input, string name) =>
        input.ValueKind == JsonValueKind.Object && input.TryGetProperty(name, out var value) && value.ValueKind == JsonValueKind.String ? value.GetString() : null;

    /// <summary>Handles an event that is not a known request for a decision. An agent may rename its events, so a tool call under an unknown name must not pass.</summary>
    /// <param name="harmless">The events that describe a tool call but need no decision, such as those after the tool has run.</param>
    /// <returns>Always null.</returns>
    /// <exception cref="FormatException">The input describes a tool call, and the event is not harmless.</exception>
    protected static HookCall? NoCall(JsonElement input, string? eventName, params string[] harmless) =>
        input.ValueKind == JsonValueKind.Object && !harmless.Contains(eventName, StringComparer.Ordinal) && ToolMembers.Any(name => input.TryGetProperty(name, out _))
            ? throw new FormatException("The hook input describes a tool call for an unknown event.")
            : null;

    protected static JsonElement Member(JsonElement input, string name) => input.ValueKind == JsonValueKind.Object && input.TryGetProperty(name, out var value) ? value : default;

    protected static bool? Flag(JsonElement input, string name) => Member(input, name) is { ValueKind: JsonValueKind.True or JsonValueKind.False } flag ? flag.GetBoolean() : null;

    /// <summary>The folder of a workspace. Null if the workspace has several folders, because the call could run in any of them.</summary>
    protected static string? OnlyRoot(JsonElement input, string name) =>
        Member(input, name) is { ValueKind: JsonValueKind.Array } roots && roots.GetArrayLength() == 1 && roots[0].ValueKind == JsonValueKind.String ? roots[0].GetString() : null;

    /// <summary>Adds the approvers' comments to an output, if there are any.</summary>
    protected static JsonObject WithComment(JsonObject output, string name, HookAnswer answer)
    {
        if (answer.Comment is not null)
            output[name] = answer.Comment;
        return output;
    }

    /// <summary>The <c>hookSpecificOutput</c> that Claude Code, Codex and VS Code read before a tool runs.</summary>
    protected static JsonObject PreToolUseOutput(HookAnswer answer) => WithComment(
        new JsonObject { ["hookEventName"] = PreToolUse, ["permissionDecision"] = DecisionOf(answer), ["permissionDecisionReason"] = answer.Reason }, "additionalContext", answer);

    protected static string DecisionOf(HookAnswer answer) => answer.Verdict switch { HookVerdict.Allow => "allow", HookVerdict.AskThere => "ask", _ => "deny" };

    protected static string RequiredText(JsonElement input, string name) => Text(input, name) ?? throw new FormatException($"The hook input is missing {name}.");

    protected static JsonElement Required(JsonElement input, string name) =>
        input.ValueKind == JsonValueKind.Object && input.TryGetProperty(name, out var value) ? value : throw new FormatException($"The hook input is missing {name}.");

    /// <summary>The arguments of a tool, which some agents send as JSON within a text.</summary>
    protected static JsonElement Arguments(JsonElement value)
    {
        if (value.ValueKind != JsonValueKind.String)
            return value;
        try
        {
            return Parse(value.GetString()!);
        }
        catch (JsonException)
        {
            return value;
        }
    }

    protected static JsonElement Object(params IEnumerable<KeyValuePair<string, JsonElement>> members) =>
        JsonSerializer.SerializeToElement(new Dictionary<string, JsonElement>(members, StringComparer.Ordinal), ToolJson.Types.Members);

    protected static string Write(JsonObject output) => output.ToJsonString(ToolJson.Options);
}
