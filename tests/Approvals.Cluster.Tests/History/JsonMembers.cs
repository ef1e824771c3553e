using System.Text.Json;

namespace Approvals.Cluster.Tests.History;

internal static class JsonMembers
{
    /// <summary>The value of a member; null if it is missing or is the JSON value null.</summary>
    public static JsonElement? Member(this JsonElement element, string name) =>
        element.ValueKind == JsonValueKind.Object && element.TryGetProperty(name, out var value) && value.ValueKind != JsonValueKind.Null
            ? value
            : null;

    /// <summary>The entries of a list; empty if the list is missing.</summary>
    public static IEnumerable<JsonElement> Entries(this JsonElement element, string name) =>
        element.Member(name) is { } list ? list.EnumerateArray() : [];
}
