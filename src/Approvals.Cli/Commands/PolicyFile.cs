using System.Text.Json;
using Approvals.Cli.Arguments;
using Approvals.Cli.Errors;
using Approvals.Cli.Output;
using Approvals.Cli.Yaml;
using Approvals.Common.Json;
using YamlDotNet.Core;

namespace Approvals.Cli.Commands;

/// <summary>A named policy that people keep in a file.</summary>
/// <param name="Path">The file, as an error names it.</param>
/// <param name="Name">What <c>name</c> in the file says, else the name of the file.</param>
internal sealed record PolicyFile(string Path, string Name, JsonElement Document)
{
    private static readonly string[] YamlEndings = [".yaml", ".yml"];

    private static readonly string[] Endings = [".json", ".jsonc", .. YamlEndings];

    /// <summary>Subfolders are read too, because a policy that is overlooked would be deleted. Hidden files are not.</summary>
    private static readonly EnumerationOptions Everywhere = new() { RecurseSubdirectories = true };

    /// <summary>The file and line of a <c>requesters</c> key without a value; null if the file has none.</summary>
    private string? BlankRequesters { get; init; }

    /// <param name="paths">Files and folders; <c>-</c> is standard input.</param>
    /// <exception cref="UsageException">A file is no policy, a folder has none, or two files have the same.</exception>
    public static async Task<IReadOnlyList<PolicyFile>> ReadAsync(IEnumerable<string> paths, Terminal terminal, CancellationToken cancellationToken)
    {
        var policies = new Dictionary<string, PolicyFile>(StringComparer.Ordinal);
        foreach (var path in paths.SelectMany(FilesIn).Distinct(StringComparer.Ordinal))
        {
            var policy = Parse(path, await terminal.ReadAsync(path, cancellationToken));
            if (!policies.TryAdd(policy.Name, policy))
                throw new UsageException($"{path} and {policies[policy.Name].Path} both define the policy {policy.Name}.");
        }

        return [.. policies.Values];
    }

    /// <summary>A <c>requesters</c> key without a value is an error only where it has an effect.</summary>
    /// <param name="removesRequesters">True if the file replaces a stored policy that lists requesters.</param>
    /// <exception cref="UsageException">The key would remove stored requesters.</exception>
    public void CheckBlankRequesters(bool removesRequesters, Terminal terminal)
    {
        if (BlankRequesters is null)
            return;
        var problem = $"{BlankRequesters}: requesters has no value.";
        if (removesRequesters)
            throw new UsageException($"{problem} This would remove the stored requesters. Add a value, or write [] to remove them.");
        terminal.Tell($"Warning: {problem} Add a value, or remove the key.");
    }

    /// <summary>Commenting out the only approver leaves a key without a value, which would let anyone approve.</summary>
    /// <returns>The value of <see cref="BlankRequesters"/>.</returns>
    /// <exception cref="UsageException">Another key than <c>description</c> or the policy's <c>requesters</c> has no value.</exception>
    private static string? CheckBlankKeys(string source, string yaml)
    {
        string? requesters = null;
        foreach (var (key, isTopLevel) in YamlToJson.KeysWithoutValue(yaml))
        {
            var place = $"{source}: line {key.Start.Line}";
            if (isTopLevel && key.Value == "requesters")
                requesters = place;
            else if (key.Value != "description")
                throw new UsageException($"{place}: {key.Value} has no value. Add a value, or remove the key.");
        }

        return requesters;
    }

    private static IReadOnlyList<string> FilesIn(string path)
    {
        if (!Directory.Exists(path))
            return [path];
        string[] files = [.. Directory.EnumerateFiles(path, "*", Everywhere).Where(file => HasEnding(file, Endings)).Order(StringComparer.Ordinal)];
        return files.Length > 0 ? files : throw new UsageException($"{path} contains no {string.Join(", ", Endings[..^1])} or {Endings[^1]} files.");
    }

    private static bool HasEnding(string path, string[] endings) => endings.Contains(System.IO.Path.GetExtension(path), StringComparer.OrdinalIgnoreCase);

    private static string? FieldOf(JsonElement document, string field) =>
        document.TryGetProperty(field, out var value) && value.ValueKind != JsonValueKind.Null ? value.ToString() : null;

    private static JsonElement WithMilliseconds(string source, JsonElement document)
    {
        try
        {
            return JsonElement.Parse(PolicyFileFormat.WithMilliseconds(document).ToJsonString());
        }
        catch (FormatException invalid)
        {
            throw new UsageException($"{source}: {invalid.Message}");
        }
    }

    private static PolicyFile Parse(string path, string text)
    {
        var source = path == "-" ? "Standard input" : path;
        try
        {
            var isYaml = HasEnding(path, YamlEndings);
            var document = JsonElement.Parse(isYaml ? YamlToJson.Convert(text) : text, PolicyFileFormat.Options);
            if (document.ValueKind != JsonValueKind.Object)
                throw new UsageException($"{source} is not a valid policy: expected a {(isYaml ? "YAML mapping" : "JSON object")}.");
            var blankRequesters = isYaml ? CheckBlankKeys(source, text) : null;
            var fileName = System.IO.Path.GetFileNameWithoutExtension(path);
            var name = FieldOf(document, "name") ?? fileName;
            // Only an exported policy has a version. Under another file name it is a copy, which would overwrite the original.
            if (path != "-" && FieldOf(document, "version") is not null && !name.Equals(fileName, StringComparison.OrdinalIgnoreCase))
            {
                throw new UsageException(
                    $"{source} was exported from the policy '{name}' and would overwrite it. To apply the file as '{fileName}', remove 'name'. To change '{name}', remove 'version'.");
            }

            return name != "-" && PolicyName.IsValid(name)
                ? new PolicyFile(source, name, WithMilliseconds(source, document)) { BlankRequesters = blankRequesters }
                : throw new UsageException($"{source}: '{name}' is not a valid policy name. Set 'name' to {PolicyName.Rule}.");
        }
        catch (JsonException fault)
        {
            throw new UsageException($"{source} is not valid JSON: {ErrorText.Of(fault)}");
        }
        catch (YamlException fault)
        {
            throw new UsageException($"{source} is not valid YAML: line {fault.Start.Line}: {fault.Message}");
        }
    }
}
