using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Cli.Output;

namespace Approvals.Cli.Terraform;

/// <summary>Navigates a plan, in which any member can be absent or have another type.</summary>
internal static class PlanJson
{
    public static JsonNode? Member(this JsonNode? node, string name) => (node as JsonObject)?[name];

    public static JsonNode? Item(this JsonNode? node, int index) => node is JsonArray list && index < list.Count ? list[index] : null;

    public static IEnumerable<KeyValuePair<string, JsonNode?>> Members(this JsonNode? node) => node as JsonObject ?? [];

    public static IEnumerable<JsonNode?> Items(this JsonNode? node) => node as JsonArray ?? [];

    public static IEnumerable<JsonNode?> Children(this JsonNode? node) => node is JsonObject members ? members.Select(member => member.Value) : node.Items();

    public static bool IsTrue(this JsonNode? node) => node?.GetValueKind() == JsonValueKind.True;

    public static JsonElement ToElement(this JsonNode? node) =>
        node is null ? default : JsonElement.Parse(JsonText.Of(node), new JsonDocumentOptions { MaxDepth = PlanFile.MaxDepth });

    /// <summary>False for a change in an unknown form.</summary>
    public static bool IsChange(this JsonNode? change) => change.Member("actions") is JsonArray;

    /// <summary>Whether a tree of marks, such as <c>after_unknown</c>, marks anything.</summary>
    public static bool HasMark(this JsonNode? marks) => marks is JsonValue ? marks.IsTrue() : marks is not null && marks.Children().Any(HasMark);

    /// <summary>Copies a tree of marks without its branches that mark nothing. List items keep their positions.</summary>
    /// <returns>Null if nothing is marked.</returns>
    public static JsonNode? PruneMarks(this JsonNode? marks) => marks switch
    {
        _ when !marks.HasMark() => null,
        JsonObject members => new JsonObject(members.Where(member => member.Value.HasMark()).Select(member => KeyValuePair.Create(member.Key, member.Value.PruneMarks()))),
        JsonArray items => new JsonArray([.. items.Select(item => item.PruneMarks() ?? false)]),
        _ => true,
    };

    /// <summary>Copies the named members, in the order of the original.</summary>
    public static JsonObject Only(this JsonNode? node, params string[] names) =>
        new(node.Members().Where(member => names.Contains(member.Key)).Select(member => KeyValuePair.Create(member.Key, member.Value?.DeepClone())));

    /// <summary>Sets a member, or removes it if the value is null.</summary>
    public static void SetOrRemove(this JsonObject parent, string name, JsonNode? value)
    {
        if (value is null)
            parent.Remove(name);
        else
            parent[name] = value;
    }
}
