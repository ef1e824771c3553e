using System.Text.Json;
using System.Text.Json.Serialization;
using Octokit.Internal;

namespace Approvals.Channels.GitHub.Transport;

/// <summary>
/// Uses System.Text.Json for the types in <paramref name="json"/>, and Octokit's serializer for Octokit's models. Octokit's serializer supports neither records nor
/// raw JSON values.
/// </summary>
internal sealed class GitHubSerializer(JsonSerializerContext json) : IJsonSerializer
{
    private readonly JsonSerializerContext context = json;
    private readonly SimpleJsonSerializer octokit = new();

    public string Serialize(object item) => context.GetTypeInfo(item.GetType()) is { } type ? JsonSerializer.Serialize(item, type) : octokit.Serialize(item);

    public T Deserialize<T>(string json) => context.GetTypeInfo(typeof(T)) is { } type ? (T)JsonSerializer.Deserialize(json, type)! : octokit.Deserialize<T>(json);
}
