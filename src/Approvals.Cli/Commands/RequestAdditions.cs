using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Cli.Arguments;
using Approvals.Cli.Output;
using Approvals.Common.Checkouts;

namespace Approvals.Cli.Commands;

/// <summary>What <c>approvals run</c> adds to the request that the options describe.</summary>
/// <param name="Members">The context members that describe the command. A null value only reserves its name.</param>
/// <param name="Checkout">Null if no checkout is pinned. It is left out if the context has another value with its name.</param>
/// <param name="Pins">Records the files that the options read.</param>
internal sealed record RequestAdditions(string DefaultTitle, JsonObject Members, CheckoutReport? Checkout, PinnedFiles Pins)
{
    /// <exception cref="UsageException">The context is not an object, or has one of the members.</exception>
    public JsonElement AddTo(JsonElement? existing)
    {
        var context = existing is { ValueKind: not JsonValueKind.Null } given
            ? JsonNode.Parse(given.GetRawText()) as JsonObject ?? throw new UsageException("The context in --file must be a JSON object.")
            : [];
        foreach (var (name, value) in Members)
        {
            if (context.ContainsKey(name))
                throw new UsageException($"The context key '{name}' is set by 'approvals run'. Use a different key for the other value.");
            if (value is not null)
                context[name] = value.DeepClone();
        }

        context.TryAdd(CheckoutReport.Member, JsonSerializer.SerializeToNode(Checkout!, CheckoutJson.Default.CheckoutReport));
        return JsonElement.Parse(JsonText.Of(context));
    }

    /// <summary>Whether a stored context has these members, except those that may differ in it.</summary>
    public bool AreIn(JsonElement? stored, Func<string, JsonElement, bool> mayDiffer) =>
        stored is { ValueKind: JsonValueKind.Object } json
        && JsonObject.Create(json) is { } context
        && Members.All(member => mayDiffer(member.Key, json) || JsonNode.DeepEquals(member.Value, context[member.Key]));
}
