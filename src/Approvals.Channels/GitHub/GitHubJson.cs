using System.Text.Json.Serialization;

namespace Approvals.Channels.GitHub;

/// <summary>The request and response types of the calls that go through Octokit's generic connection.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower, DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull, RespectNullableAnnotations = true, RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(DeploymentReview))]
[JsonSerializable(typeof(HookDelivery))]
[JsonSerializable(typeof(IReadOnlyList<HookDelivery>))]
[JsonSerializable(typeof(System.Text.Json.JsonElement))]
[JsonSerializable(typeof(IReadOnlyList<PendingDeployment>))]
[JsonSerializable(typeof(WorkflowStart))]
internal sealed partial class GitHubJson : JsonSerializerContext;
