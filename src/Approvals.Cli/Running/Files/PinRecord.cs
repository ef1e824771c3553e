using System.Text.Json;
using System.Text.Json.Nodes;

namespace Approvals.Cli.Running.Files;

/// <summary>
/// Keeps the digests that a request does not contain on this machine, so that a run that resumes the request can compare its files.
/// </summary>
internal sealed class PinRecord(Func<string, string?> environment, Guid approval)
{
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;

    private readonly string? path =
        FolderIn(environment) is { } folder ? Path.Combine(folder, "approvals", "pins", $"{approval}.json") : null;

    /// <summary>A failure is ignored, because it only prevents resuming.</summary>
    public void Write(Dictionary<string, string> digests) => Try(file =>
    {
        if (digests.Count == 0)
            return;
        var folder = Path.GetDirectoryName(file)!;
        _ = OperatingSystem.IsWindows() ? Directory.CreateDirectory(folder) : Directory.CreateDirectory(folder, OwnerOnly);
        var members = digests.Select(digest => KeyValuePair.Create(digest.Key, (JsonNode?)digest.Value));
        File.WriteAllText(file, new JsonObject(members).ToJsonString());
    });

    /// <returns>A sentence about the first file that differs or cannot be compared; null if there is none.</returns>
    public string? FindChange(Dictionary<string, string> digests)
    {
        JsonObject? recorded = null;
        Try(file => recorded = JsonNode.Parse(File.ReadAllText(file)) as JsonObject);
        if (digests.Keys.FirstOrDefault(name => recorded?[name]?.ToString() != digests[name]) is not { } changed)
            return null;
        return recorded is null
            ? $"This machine has no record of '{changed}' from when the request was created. Use a new idempotency key."
            : $"'{changed}' has changed since the request was created. To ask again, use a new idempotency key.";
    }

    public void Delete() => Try(File.Delete);

    private static string? FolderIn(Func<string, string?> environment) => environment("XDG_STATE_HOME")
        ?? environment("LOCALAPPDATA")
        ?? (environment("HOME") is { } home ? Path.Combine(home, ".local", "state") : null);

    private void Try(Action<string> use)
    {
        try
        {
            if (path is not null)
                use(path);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException or JsonException)
        {
            // Without a record, a resumed run refuses to start the command.
        }
    }
}
