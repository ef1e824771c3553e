using System.Text.Json.Serialization;

namespace Approvals.Cli.GitHub;

/// <summary>The types of the protection rule endpoints, which Octokit lacks, and the command's JSON output.</summary>
[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower)]
[JsonSerializable(typeof(AppList))]
[JsonSerializable(typeof(IReadOnlyList<AttachOutcome>))]
[JsonSerializable(typeof(NewRule))]
[JsonSerializable(typeof(RuleList))]
internal sealed partial class GitHubJson : JsonSerializerContext;
