using System.Collections.Frozen;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Octokit.Webhooks;

namespace Approvals.Channels.GitHub;

/// <summary>
/// Deserializes Octokit's webhook models, limited to the fields that the service reads. Octokit requires fields that GitHub documents as optional, and a deployment
/// would wait indefinitely if an unused field made its event unreadable.
/// </summary>
internal static class WebhookPayloads
{
    private static readonly FrozenSet<string> Fields = FrozenSet.Create(
        StringComparer.Ordinal,
        "action", "creator", "default_branch", "deployment", "deployment_callback_url", "environment", "full_name", "html_url", "id", "login", "payload", "repository", "sha", "task", "type", "workflow_run");

    private static readonly JsonSerializerOptions Options = new() { TypeInfoResolver = new DefaultJsonTypeInfoResolver { Modifiers = { KeepUsedFields } } };

    /// <exception cref="JsonException">The body is not a JSON object, or a field has the wrong type.</exception>
    public static T Read<T>(ReadOnlySpan<byte> body)
        where T : WebhookEvent => JsonSerializer.Deserialize<T>(body, Options) ?? throw new JsonException("The event is null.");

    /// <summary>Reads the fields that all events share.</summary>
    /// <inheritdoc cref="Read"/>
    public static WebhookEvent ReadEnvelope(ReadOnlySpan<byte> body) => Read<Envelope>(body);

    private static void KeepUsedFields(JsonTypeInfo type)
    {
        for (var index = type.Properties.Count - 1; index >= 0; index--)
        {
            if (Fields.Contains(type.Properties[index].Name))
                type.Properties[index].IsRequired = false;
            else
                type.Properties.RemoveAt(index);
        }
    }

    private sealed record Envelope : WebhookEvent;
}
