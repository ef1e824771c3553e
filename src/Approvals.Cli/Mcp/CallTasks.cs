using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using ModelContextProtocol;
using ModelContextProtocol.Protocol;

namespace Approvals.Cli.Mcp;

/// <summary>
/// The required calls that run as tasks of the proxy. In the revision 2025-11-25 the client wants a task for a call; since 2026-07-28 it says that it understands
/// them, and gets one when people have to be waited for.
/// </summary>
internal sealed class CallTasks(Func<JsonRpcMessage, Task> send, TimeProvider time)
{
    private const string Extension = "io.modelcontextprotocol/tasks";

    private readonly ConcurrentDictionary<string, CallTask> tasks = new(StringComparer.Ordinal);

    /// <summary>Whether the client wants a task, whatever people say.</summary>
    public static bool Wants(JsonRpcRequest call) => call.Params?["task"] is JsonObject;

    /// <summary>Whether the client understands a task as the answer to this call.</summary>
    public static bool Understands(JsonRpcRequest call) => ExtensionsOf(call.Params)?.ContainsKey(Extension) == true;

    /// <summary>Lets the other server answer with a result, because the call is in a task already.</summary>
    public static void Forbid(JsonObject parameters) => ExtensionsOf(parameters)?.Remove(Extension);

    /// <summary>Adds to what the other server says that it can do.</summary>
    /// <param name="result">That of <c>initialize</c> or of <c>server/discover</c>.</param>
    public static void Offer(JsonObject result)
    {
        if (result["capabilities"] is not JsonObject capabilities)
            return;
        if (result["protocolVersion"] is null)
            Part(capabilities, "extensions").TryAdd(Extension, new JsonObject());
        else if (string.CompareOrdinal(result["protocolVersion"]!.ToString(), "2025-11-25") >= 0)
        {
            Part(Part(Part(capabilities, "tasks"), "requests"), "tools").TryAdd("call", new JsonObject());
            Part(capabilities, "tasks").TryAdd("cancel", new JsonObject());
        }
    }

    /// <summary>Starts a task and answers the call with it.</summary>
    /// <param name="end">Ends the call.</param>
    public async Task<CallTask> BeginAsync(JsonRpcRequest call, CancellationTokenSource end)
    {
        foreach (var (id, old) in tasks.Where(task => task.Value.IsOver))
            tasks.TryRemove(KeyValuePair.Create(id, old));
        var task = new CallTask(isExtension: !Wants(call), end, time);
        tasks[task.Id] = task;
        var state = task.Describe(withResult: false);
        if (task.IsExtension)
            state["resultType"] = "task";
        else
        {
            state = new JsonObject
            {
                ["task"] = state,
                ["_meta"] = new JsonObject { ["io.modelcontextprotocol/model-immediate-response"] = "This call is waiting for approval. Continue with other work. The result will be available after the approvers decide." },
            };
            task.Changed = () => _ = send(new JsonRpcNotification { Method = "notifications/tasks/status", Params = task.Describe(withResult: false) });
        }

        await send(new JsonRpcResponse { Id = call.Id, Result = state });
        return task;
    }

    /// <returns>The answer to a request about a task of the proxy; null when it is about none.</returns>
    public async Task<JsonRpcMessageWithId?> AnswerAsync(JsonRpcRequest request, CancellationToken cancellationToken)
    {
        if (Find(request) is not { } task)
            return null;
        switch (request.Method)
        {
            case "tasks/get":
                return Answer(task, task.Describe(withResult: true));
            case "tasks/result":
                return await task.EndedAsync(cancellationToken) switch
                {
                    JsonRpcResponse { Result: var result } => new JsonRpcResponse { Id = request.Id, Result = RelatedTo(task, result) },
                    var fault => new JsonRpcError { Id = request.Id, Error = ((JsonRpcError)fault).Error },
                };
            case "tasks/cancel":
                var isCancelled = await task.CancelAsync();
                return isCancelled || task.IsExtension ? Answer(task, task.IsExtension ? [] : task.Describe(withResult: false)) : Refuse("The task has already finished.");
            case "tasks/update":
                task.Answer(request.Params?["inputResponses"]);
                return Answer(task, []);
            default:
                return Refuse("Unknown task method.");
        }

        JsonRpcResponse Answer(CallTask about, JsonObject result)
        {
            if (about.IsExtension)
                result["resultType"] = "complete";
            return new JsonRpcResponse { Id = request.Id, Result = result };
        }

        JsonRpcError Refuse(string why) => new() { Id = request.Id, Error = new JsonRpcErrorDetail { Code = (int)McpErrorCode.InvalidParams, Message = why } };
    }

    public bool IsAbout(JsonRpcRequest request) => Find(request) is not null;

    private CallTask? Find(JsonRpcRequest request) =>
        request.Method.StartsWith("tasks/", StringComparison.Ordinal) && request.Params is JsonObject parameters && parameters["taskId"] is JsonValue value && value.TryGetValue(out string? id)
            ? tasks.GetValueOrDefault(id)
            : null;

    private static JsonNode? RelatedTo(CallTask task, JsonNode? result)
    {
        var copy = result?.DeepClone();
        if (copy is JsonObject told)
            Part(told, "_meta")["io.modelcontextprotocol/related-task"] = new JsonObject { ["taskId"] = task.Id };
        return copy;
    }

    private static JsonObject? ExtensionsOf(JsonNode? parameters) =>
        ((parameters?["_meta"] as JsonObject)?["io.modelcontextprotocol/clientCapabilities"] as JsonObject)?["extensions"] as JsonObject;

    private static JsonObject Part(JsonObject parent, string name)
    {
        if (parent[name] is not JsonObject part)
            parent[name] = part = [];
        return part;
    }
}
