using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Agents.ToolCalls;

namespace Approvals.Cli.Mcp;

/// <summary>
/// The agent's own words to the people who decide. The proxy offers an argument for them with each tool that needs approval, and the other server does not get it.
/// </summary>
internal static class AgentReason
{
    public const string Argument = "approvalReason";

    private const int Longest = 2_000;

    /// <summary>Offers the argument in the schema of a tool, unless the tool has one of this name itself.</summary>
    public static void AddTo(JsonObject inputSchema)
    {
        if (inputSchema["properties"] is not JsonObject properties)
            inputSchema["properties"] = properties = [];
        properties.TryAdd(Argument, new JsonObject
        {
            ["type"] = "string",
            ["description"] = "This call requires human approval. Explain in one or two sentences why you want to make it. This argument is not passed to the tool.",
        });
    }

    /// <summary>Takes the reason out of a call.</summary>
    public static (ToolCall Call, string? Reason) TakeFrom(ToolCall call)
    {
        if (call.Arguments is null || !call.Arguments.TryGetValue(Argument, out var reason) || reason.ValueKind != JsonValueKind.String)
            return (call, null);
        var others = call.Arguments.Where(argument => argument.Key != Argument).ToDictionary(StringComparer.Ordinal);
        return (call with { Arguments = others }, reason.GetString());
    }

    /// <summary>Markdown in which people see the words as those of the agent, and as they are: no sign in them has an effect.</summary>
    public static string Quote(string reason)
    {
        var text = new StringBuilder("The agent's reason:\n");
        foreach (var line in (reason.Length > Longest ? reason[..(Longest - 1)] + "…" : reason).Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries))
        {
            text.Append("\n> ");
            foreach (var character in line)
            {
                if (char.IsAscii(character) && (char.IsPunctuation(character) || char.IsSymbol(character)))
                    text.Append('\\');
                text.Append(character);
            }

            text.Append("\n>");
        }

        return text.ToString();
    }
}
