using System.Collections.Concurrent;
using System.Collections.Frozen;
using System.Text.Json.Nodes;
using ModelContextProtocol.Protocol;

namespace Approvals.Cli.Mcp;

/// <summary>
/// Knows the tools of the other server, because a required name that fits none of them would let the tool that is meant run without an approval. The server
/// may also rename its tools while it runs. So a tool is free only if it was in a list in which every required name had its tool.
/// </summary>
internal sealed class ServerTools(ToolGate gate, ServerRequests server)
{
    private const int MostPages = 100;

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    private readonly ConcurrentDictionary<string, ServerTool> known = new(StringComparer.Ordinal);
    private volatile FrozenSet<string> free = [];
    private volatile bool isSilent;

    /// <summary>Whether the tool may run without an approval. If not, <see cref="CheckAsync"/> finds out.</summary>
    public bool IsFree(string tool) => free.Contains(tool);

    /// <summary>Remembers what a list says of a tool.</summary>
    public void Learn(JsonObject tool)
    {
        if (tool["name"] is JsonValue name && name.TryGetValue(out string? text))
            known[text] = ServerTool.Of(tool);
    }

    /// <summary>What the server's list says of a tool; null when it has none of this name, or gives no list.</summary>
    /// <param name="meta">As for <see cref="CheckAsync"/>.</param>
    public async Task<ServerTool?> FindAsync(string tool, JsonObject? meta, CancellationToken cancellationToken)
    {
        try
        {
            if (!known.ContainsKey(tool) && !isSilent)
                await ListAsync(meta, cancellationToken);
        }
        catch (TimeoutException)
        {
            isSilent = true;
        }

        return known.GetValueOrDefault(tool);
    }

    /// <summary>Reads the list of tools.</summary>
    /// <param name="meta">The <c>_meta</c> of the call; null when it has none.</param>
    /// <returns>Null when every required name fits a tool; otherwise why the call is not made, for the model that made it.</returns>
    public async Task<string?> CheckAsync(string tool, JsonObject? meta, CancellationToken cancellationToken)
    {
        if (await ListAsync(meta, cancellationToken) is not { } names)
            return $"{tool} was not run: the upstream server did not list its tools, so the proxy cannot determine which ones require approval.";
        if (gate.FindMissing(names) is { } missing)
            return $"{tool} was not run: --require specifies '{missing}', but the upstream server has no such tool. The tool may have a different name. Ask the user to correct --require.";
        free = names.Where(name => !gate.Requires(name)).ToFrozenSet(StringComparer.Ordinal);
        // The other server may know a tool by more names than it lists.
        return names.Contains(tool) ? null : $"{tool} was not run: the upstream server has no tool with this name.";
    }

    /// <returns>The names of all tools; null when the server does not list them.</returns>
    private async Task<HashSet<string>?> ListAsync(JsonObject? meta, CancellationToken cancellationToken)
    {
        var (names, cursor, pages) = (new HashSet<string>(StringComparer.Ordinal), (string?)null, 0);
        do
        {
            if (++pages > MostPages || await ReadAsync(cursor, meta, cancellationToken) is not JsonRpcResponse { Result: JsonObject page } || page["tools"] is not JsonArray tools)
                return null;
            foreach (var tool in tools.OfType<JsonObject>())
            {
                Learn(tool);
                names.Add(tool["name"]!.GetValue<string>());
            }

            cursor = page["nextCursor"]?.GetValue<string>();
        }
        while (cursor is not null);
        return names;
    }

    private async Task<JsonRpcMessageWithId> ReadAsync(string? cursor, JsonObject? meta, CancellationToken cancellationToken)
    {
        var parameters = new JsonObject();
        if (cursor is not null)
            parameters["cursor"] = cursor;
        // Since the revision 2026-07-28 there is no handshake, and each request names the version and the client.
        var client = (meta ?? []).Where(member => member.Key.StartsWith("io.modelcontextprotocol/", StringComparison.Ordinal)).ToList();
        if (client.Count > 0)
            parameters["_meta"] = new JsonObject(client.Select(member => KeyValuePair.Create(member.Key, member.Value?.DeepClone())));
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        limit.CancelAfter(Patience);
        try
        {
            return await server.SendAsync(server.NewId(), RequestMethods.ToolsList, parameters.Count > 0 ? parameters : null, limit.Token);
        }
        catch (OperationCanceledException late) when (!cancellationToken.IsCancellationRequested)
        {
            throw new TimeoutException("Timed out waiting for the upstream server to list its tools.", late);
        }
    }
}
