using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Client.Pins;
using Approvals.Client.Workflows;

namespace Approvals.Cli.Pins;

/// <summary>
/// Keeps the digests that a request does not contain on this machine, so that a run that resumes the request can compare its files.
/// </summary>
internal sealed class PinRecord(Func<string, string?> environment, Guid approval)
{
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;

    private readonly string? path = FolderIn(environment) is { } folder ? Path.Combine(folder, $"{approval}.json") : null;

    public static string? FolderIn(Func<string, string?> environment)
    {
        var state = environment("XDG_STATE_HOME")
            ?? environment("LOCALAPPDATA")
            ?? (environment("HOME") is { } home ? Path.Combine(home, ".local", "state") : null);
        return state is null ? null : Path.Combine(state, "approvals", "pins");
    }

    /// <summary>A failure is ignored, because it only prevents resuming.</summary>
    public void Write(Dictionary<string, string> digests) => Try(file =>
    {
        if (digests.Count == 0)
            return;
        var folder = Path.GetDirectoryName(file)!;
        _ = OperatingSystem.IsWindows() ? Directory.CreateDirectory(folder) : Directory.CreateDirectory(folder, OwnerOnly);
        using var stream = File.Create(file);
        JsonSerializer.Serialize(stream, digests, WorkflowJson.Default.DictionaryStringString);
    });

    /// <returns>A sentence about the files that differ or cannot be compared; null if there are none.</returns>
    public string? FindChange(Dictionary<string, string> digests, CancellationToken cancellationToken)
    {
        JsonObject? recorded = null;
        Try(file => recorded = JsonNode.Parse(File.ReadAllText(file)) as JsonObject);
        if (recorded is null && digests.Count > 0)
            return $"This machine has no record of '{digests.Keys.First()}' from when the request was created. Use a new idempotency key.";
        var before = (recorded ?? []).ToDictionary(pin => pin.Key, pin => $"{pin.Value}", StringComparer.Ordinal);
        var change = AutomaticPins.Describe(PinSet.Differences(before, digests, cancellationToken));
        return change is null ? null : $"{change} Undo the change, or use a new idempotency key.";
    }

    public void Delete() => Try(File.Delete);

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
