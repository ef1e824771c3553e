using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Approvals.Host.Tests.Deploy;
using Json.Schema;

namespace Approvals.Host.Tests.GitHub;

/// <summary>What GitHub has published about the calls and events that the service uses: <c>github-api.json</c>, which names its source.</summary>
internal sealed class GitHubDescription
{
    private readonly JsonNode description = JsonNode.Parse(Repository.Read("tests/Approvals.Host.Tests/GitHub/github-api.json"))!;

    public static GitHubDescription Published { get; } = new();

    /// <summary>The path as it is described, with names in braces; null if there is no such call.</summary>
    public string? PathOf(string method, string path) => Find(method, path)?["path"]!.GetValue<string>();

    /// <summary>What is wrong with a call; null if it is as described.</summary>
    public string? FaultIn(string method, string path, IEnumerable<string> query, string body)
    {
        if (Find(method, path) is not { } call)
            return "is not described";
        if (query.Except(call["query"]!.AsArray().Select(name => name!.GetValue<string>()), StringComparer.Ordinal).FirstOrDefault() is { } unknown)
            return $"has no parameter {unknown}";
        return call["body"] is { } schema ? FaultIn(schema, body.Length == 0 ? "{}" : body) : body.Length > 0 ? "takes no body" : null;
    }

    /// <summary>The status with which a call succeeds.</summary>
    public int StatusOf(string method, string path) => Find(method, path)!["status"]!.GetValue<int>();

    /// <summary>What is wrong with an answer of the fake.</summary>
    public string? FaultInAnswer(string method, string path, string answer) => Find(method, path)!["answer"] is { } schema ? FaultIn(schema, answer) : answer.Length > 0 ? "has no answer" : null;

    /// <summary>What is wrong with an event of the fake.</summary>
    public string? FaultInEvent(string name, string payload) => FaultIn(description["events"]![name]!, payload);

    private JsonNode? Find(string method, string path) => description["operations"]!.AsArray()
        .FirstOrDefault(call => call!["method"]!.GetValue<string>() == method
            && Regex.IsMatch(path, $"^{Regex.Replace(call["path"]!.GetValue<string>(), @"\{\w+\}", "[^/]+", RegexOptions.None, TimeSpan.FromSeconds(60))}$", RegexOptions.None, TimeSpan.FromSeconds(60)));

    private static string? FaultIn(JsonNode schema, string instance)
    {
        using var parsed = JsonDocument.Parse(instance);
        var result = JsonSchema.FromText(schema.ToJsonString()).Evaluate(parsed.RootElement, new EvaluationOptions { OutputFormat = OutputFormat.List });
        return result.IsValid ? null : string.Join("; ", result.Details.Where(detail => detail.HasErrors).SelectMany(detail => detail.Errors!.Select(error => $"{detail.InstanceLocation}: {error.Value}")).Prepend("does not fit"));
    }
}
