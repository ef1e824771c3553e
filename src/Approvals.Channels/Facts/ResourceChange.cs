using System.Text.Json;
using Approvals.Domain.Json;

namespace Approvals.Channels.Facts;

/// <summary>What a plan does with one resource.</summary>
/// <param name="Address">As Terraform writes it: <c>aws_db_instance.orders</c>.</param>
/// <param name="Noun">What people call the type.</param>
public sealed record ResourceChange(string Address, string Noun, ResourceAction Action)
{
    /// <summary>The attributes that get another value; empty for a resource that is created or destroyed.</summary>
    public required IReadOnlyList<ResourceAttribute> Attributes { get; init; }

    /// <summary>The attributes that make it necessary to replace the resource; empty if the plan does not say.</summary>
    public required IReadOnlyList<string> Because { get; init; }

    /// <summary>True if everybody may come in afterwards, and might not before.</summary>
    public bool IsOpened { get; private init; }

    /// <summary>What becomes of the resource.</summary>
    public string Done => Action switch
    {
        ResourceAction.Destroy => "destroyed",
        ResourceAction.Replace => "destroyed and created anew" + (IsOpened ? ", open to everybody" : ""),
        ResourceAction.Change => IsOpened ? "opened to everybody" : "changed",
        ResourceAction.Create => "created" + (IsOpened ? ", open to everybody" : ""),
        ResourceAction.Forget => "no longer managed",
        ResourceAction.Read => "read",
        _ => "left as it is",
    };

    /// <returns>Null if the value has another form.</returns>
    public static ResourceChange? Read(JsonElement item)
    {
        if (item.ValueKind != JsonValueKind.Object || TextOf(item, "address") is not { } address
            || !item.TryGetProperty("change", out var change) || change.ValueKind != JsonValueKind.Object
            || !change.TryGetProperty("actions", out var actions) || actions.ValueKind != JsonValueKind.Array || ActionOf(actions) is not { } action)
        {
            return null;
        }

        var type = TextOf(item, "type") ?? address.Split('.') switch { [.., var kind, _] => kind, _ => address };
        var attributes = action is ResourceAction.Change or ResourceAction.Replace ? ResourceAttribute.Changed(change) : [];
        return new ResourceChange(address, ResourceNoun.Of(type), action)
        {
            Attributes = attributes,
            Because = Reasons(change),
            IsOpened = PublicAccess.IsOpen(type, ObjectOf(change, "after")) && !PublicAccess.IsOpen(type, ObjectOf(change, "before")),
        };
    }

    private static ResourceAction? ActionOf(JsonElement actions)
    {
        var words = actions.EnumerateArray().Select(word => word.ValueKind == JsonValueKind.String ? word.GetString() : null).ToList();
        return words switch
        {
            ["no-op"] => ResourceAction.None,
            ["create"] => ResourceAction.Create,
            ["read"] => ResourceAction.Read,
            ["update"] => ResourceAction.Change,
            ["forget"] => ResourceAction.Forget,
            ["delete"] => ResourceAction.Destroy,
            // Later versions may know more combinations. Whatever holds "delete" destroys the resource.
            _ when words.Contains("delete") && words.Contains("create") => ResourceAction.Replace,
            _ when words.Contains("delete") => ResourceAction.Destroy,
            _ => null,
        };
    }

    private static List<string> Reasons(JsonElement change) =>
        change.TryGetProperty("replace_paths", out var paths) && paths.ValueKind == JsonValueKind.Array
            ? [.. paths.EnumerateArray().Where(path => path.ValueKind == JsonValueKind.Array)
                .Select(path => string.Join('.', path.EnumerateArray().Select(step => step.ValueKind == JsonValueKind.String ? step.GetString() : CanonicalJson.Write(step)))).Distinct(StringComparer.Ordinal)]
            : [];

    private static JsonElement? ObjectOf(JsonElement change, string name) => change.TryGetProperty(name, out var value) && value.ValueKind == JsonValueKind.Object ? value : null;

    private static string? TextOf(JsonElement item, string name) => item.TryGetProperty(name, out var value) && value.ValueKind == JsonValueKind.String ? value.GetString() : null;
}
