using System.Collections.ObjectModel;
using System.ComponentModel;
using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Agents.Requests;
using Approvals.Client;
using Approvals.Client.Contracts;

namespace Approvals.Agents.ToolCalls;

/// <summary>
/// A tool call that waits for approval. It is part of the context that people decide on, so the context's hash (SHA-256 over RFC 8785) freezes it: a
/// call with one other byte has another hash.
/// </summary>
public sealed record ToolCall
{
    private const string Member = "toolCall";

    [Description("The name of the tool.")]
    public required string Name { get; init; }

    [Description("The arguments of the tool, exactly as you will pass them.")]
    public IReadOnlyDictionary<string, JsonElement>? Arguments { get; init; }

    [Description("The requestState of the call, if the server requested more input.")]
    public string? RequestState { get; init; }

    [Description("The inputResponses of the call, if the server requested more input.")]
    public IReadOnlyDictionary<string, JsonElement>? InputResponses { get; init; }

    /// <summary>Returns the context with this call in it.</summary>
    /// <exception cref="ApprovalsException">The context has a member of this name already.</exception>
    public JsonObject AddTo(JsonObject context) => context.ContainsKey(Member)
        ? throw Failures.Of("invalid-request", $"The context must not contain a {Member} property when the {Member} argument is set.")
        : Put(context);

    /// <summary>Whether an approval has a tool call in its context.</summary>
    public static bool IsPartOf(Approval approval) => approval.Context.ValueKind == JsonValueKind.Object && approval.Context.TryGetProperty(Member, out _);

    /// <summary>Whether this call is, byte for byte in canonical form, the one in the context of the approval.</summary>
    public bool IsFrozenIn(Approval approval) =>
        IsPartOf(approval) && HashOf(Put(JsonObject.Create(approval.Context)!)) == approval.ContextHash;

    /// <summary>The call as approvers see it.</summary>
    /// <remarks>
    /// The members are written explicitly. The request and the check of its hash both use this form, so neither would notice a member
    /// that a serializer omitted.
    /// </remarks>
    public JsonObject ToJson()
    {
        var json = new JsonObject { ["name"] = Name };
        if (Arguments is not null)
            json["arguments"] = JsonSerializer.SerializeToNode(Arguments, ToolJson.Types.Members);
        if (RequestState is not null)
            json["requestState"] = RequestState;
        if (InputResponses is not null)
            json["inputResponses"] = JsonSerializer.SerializeToNode(InputResponses, ToolJson.Types.Members);
        return json;
    }

    /// <summary>Returns null when the context has no canonical form. Such a context cannot have been approved.</summary>
    private static string? HashOf(JsonObject context)
    {
        try
        {
            return "sha256:" + ToolJson.Hash(context);
        }
        catch (FormatException)
        {
            return null;
        }
    }

    private JsonObject Put(JsonObject context)
    {
        context[Member] = (this with { Arguments = Arguments ?? ReadOnlyDictionary<string, JsonElement>.Empty }).ToJson();
        return context;
    }
}
