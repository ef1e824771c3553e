using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Approvals.Agents.Requests;
using Approvals.Agents.ToolCalls;
using Approvals.Client;
using ModelContextProtocol.Protocol;
using ModelContextProtocol.Server;

namespace Approvals.Agents.Mcp;

/// <summary>
/// One tool. The SDK's own binding is not used, because it ignores unknown arguments and hides why a call failed; a model can only correct what it is
/// told.
/// </summary>
/// <typeparam name="TArguments">The arguments; the schema follows from this type.</typeparam>
internal sealed class ApprovalTool<TArguments>(
    Tool definition,
    JsonTypeInfo<TArguments> argumentsType,
    Func<TArguments, RequestContext<CallToolRequestParams>, CancellationToken, Task<ApprovalState>> run)
    : McpServerTool
    where TArguments : class
{
    public override Tool ProtocolTool => definition;

    public override IReadOnlyList<object> Metadata => [];

    public override async ValueTask<CallToolResult> InvokeAsync(RequestContext<CallToolRequestParams> request, CancellationToken cancellationToken = default)
    {
        try
        {
            var state = await run(Read(request.Params?.Arguments), request, cancellationToken).ConfigureAwait(false);
            var json = state.ToJson();
            return new CallToolResult { StructuredContent = json, Content = [new TextContentBlock { Text = json.GetRawText() }] };
        }
        catch (ApprovalsException refused)
        {
            return ToolError.Of(refused.Explanation);
        }
    }

    private TArguments Read(IDictionary<string, JsonElement>? arguments)
    {
        arguments ??= new Dictionary<string, JsonElement>(StringComparer.Ordinal);
        var properties = definition.InputSchema.GetProperty("properties");
        var known = properties.EnumerateObject().Select(property => property.Name).ToList();
        if (arguments.Keys.FirstOrDefault(name => !known.Contains(name, StringComparer.Ordinal)) is { } unknown)
            throw Failures.Of("invalid-request", $"{definition.Name} has no argument '{unknown}'. Valid arguments: {string.Join(", ", known)}.");
        if (definition.InputSchema.GetProperty("required").EnumerateArray().Select(name => name.GetString()!).FirstOrDefault(name => !arguments.ContainsKey(name)) is { } missing)
            throw Failures.Of("invalid-request", $"{definition.Name} requires the argument {missing}.");
        try
        {
            var values = arguments.ToDictionary(argument => argument.Key, argument => Normalize(argument.Value, properties.GetProperty(argument.Key)), StringComparer.Ordinal);
            return JsonSerializer.SerializeToElement(values, ToolJson.Types.Members).Deserialize(argumentsType)!;
        }
        catch (JsonException misfit)
        {
            var place = misfit.Path is ['$', '.', .. var path] ? path : "A duplicate property";
            throw Failures.Of("invalid-request", $"{place} does not match the input schema of {definition.Name}.");
        }
    }

    /// <summary>Writes 45.0 as 45 where the schema asks for an integer. In JSON Schema it is one, and some models write all their numbers with a point.</summary>
    private static JsonElement Normalize(JsonElement value, JsonElement schema) =>
        value.ValueKind == JsonValueKind.Number && schema.TryGetProperty("type", out var type) && type.ValueEquals("integer") && value.TryGetDecimal(out var number) && decimal.IsInteger(number)
            ? JsonSerializer.SerializeToElement(decimal.Truncate(number), ApprovalToolJson.Types.Decimal)
            : value;
}
