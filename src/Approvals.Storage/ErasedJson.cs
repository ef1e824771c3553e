using System.Text.Json;

namespace Approvals.Storage;

/// <summary>Shortens the request and the state of an erased approval, whose row stays in the database permanently.</summary>
internal static class ErasedJson
{
    /// <summary>For other numbers, 0 can differ from a missing value.</summary>
    private static readonly string[] Counters = ["stage", "escalationLevel", "remindersSent"];

    /// <summary>Omits the top-level members that every version reads with the same value when they are missing.</summary>
    public static string WithoutDefaults(string json)
    {
        using var document = JsonDocument.Parse(json);
        var kept = document.RootElement.EnumerateObject().Where(member => !IsDefault(member)).Select(member => member.ToString());
        return "{" + string.Join(',', kept) + "}";
    }

    private static bool IsDefault(JsonProperty member) => member.Value.ValueKind switch
    {
        JsonValueKind.Null or JsonValueKind.False => true,
        JsonValueKind.Number => Counters.Contains(member.Name, StringComparer.Ordinal) && member.Value.GetInt32() == 0,
        _ => false,
    };
}
