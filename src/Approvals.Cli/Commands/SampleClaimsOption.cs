using System.CommandLine;
using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Cli.Errors;
using Approvals.Cli.Output;

namespace Approvals.Cli.Commands;

/// <summary>The option <c>--sample-claims</c> of a dry run.</summary>
internal static class SampleClaimsOption
{
    private const string Name = "--sample-claims";

    /// <summary>The claims travel in the URL, and servers accept a request line of 8 KiB.</summary>
    private const int MaxEncodedLength = 7_000;

    public static Option<string?> Create() => new(Name)
    {
        Description = "Evaluate a JSON object or @FILE as the claims of a workload token. Requires --dry-run and the operator role.",
        HelpName = "JSON|@FILE",
    };

    /// <returns>The claims as JSON on one line; null if the option is not given.</returns>
    /// <exception cref="UsageException">The claims cannot be read, or the command would create a request.</exception>
    public static async Task<string?> ReadAsync(string? value, bool isDryRun, Terminal terminal, CancellationToken cancellationToken)
    {
        if (value is null)
            return null;
        if (!isDryRun)
            throw new UsageException($"{Name} requires --dry-run. A real request has only the claims of its workload token.");
        var claims = Compact(value is ['@', .. var path] ? await terminal.ReadAsync(path, cancellationToken) : value);
        return Uri.EscapeDataString(claims).Length <= MaxEncodedLength
            ? claims
            : throw new UsageException($"{Name} is too long. Include only the claims that the conditions read.");
    }

    private static string Compact(string json)
    {
        try
        {
            return JsonNode.Parse(json, documentOptions: new JsonDocumentOptions { AllowDuplicateProperties = false }) is JsonObject claims
                ? claims.ToJsonString()
                : throw new UsageException($"{Name} must be a JSON object, such as {{\"ref\": \"refs/heads/main\"}}.");
        }
        catch (JsonException fault)
        {
            throw new UsageException($"{Name} is not valid JSON: {ErrorText.Of(fault)}");
        }
    }
}
