using System.Text.Json.Nodes;
using Approvals.Cli.Arguments;
using Approvals.Cli.Output;
using Approvals.Domain.Text;

namespace Approvals.Cli.Running.Files;

/// <summary>Pins the files and input of a command, and describes them for the approvers.</summary>
internal sealed class CommandFiles(Terminal terminal, FileChoices choices, PinnedFiles pins, Git git, Func<string, string?> environment)
{
    public const string Member = "commandFiles";

    private const int LargestShown = 64 * 1024;

    /// <summary>Leaves half of a request to its other fields.</summary>
    private int room = 2 * LargestShown;

    private readonly List<(string Directory, string Commit)> checkouts = [];

    private (IReadOnlyList<string> Command, List<UsedFile> Files) scanned = ([], []);

    /// <summary>The value of the context member.</summary>
    public JsonArray Entries { get; } = [];

    /// <summary>The SHA-256 of each pinned file of which the request has neither the content nor a digest.</summary>
    public Dictionary<string, string> UnsentDigests { get; } = new(StringComparer.Ordinal);

    /// <summary>The attached standard input, which the command gets instead; null if it is not attached.</summary>
    public byte[]? Input { get; private set; }

    /// <exception cref="UsageException">An attached file cannot be read, or is not text.</exception>
    public async Task ReadAsync(IReadOnlyList<string> command, CommandInput? input, CancellationToken cancellationToken)
    {
        var used = CommandScan.Of(command, environment);
        scanned = (command, used);
        foreach (var file in used.Where(file => !choices.IsAttached(file.Path)))
            Entries.Add(await WithCommitAsync(await DescribeAsync(file, cancellationToken), file, cancellationToken));
        foreach (var path in choices.Attached.Distinct(StringComparer.Ordinal))
        {
            var file = used.Find(file => (choices with { Attached = [path] }).IsAttached(file.Path));
            Entries.Add(await WithCommitAsync(await AttachAsync(path, input, cancellationToken), file, cancellationToken));
        }

        if (input is not null && Input is null)
            await AddInputAsync(input, cancellationToken);
    }

    /// <summary>Requires the current directory's checkout to stay at its commit.</summary>
    public async Task PinCheckoutAsync(CancellationToken cancellationToken)
    {
        if (await git.HeadAsync(".", cancellationToken) is { } commit)
            checkouts.Add((".", commit));
    }

    /// <returns>A sentence about the first file or commit that has changed; null if none has.</returns>
    public async Task<string?> FindChangeAsync(CancellationToken cancellationToken)
    {
        foreach (var (directory, commit) in checkouts)
        {
            if (await git.HeadAsync(directory, cancellationToken) is var current && current != commit)
                return $"The request is for commit {commit}, but the checkout is at {current ?? "an unknown commit"}.";
        }

        var added = CommandScan.Of(scanned.Command, environment).Find(file => (file.Role != FileRole.Data || file.IsImplied)
            && !choices.IsUnpinned(file.Path) && !scanned.Files.Exists(known => known.Path == file.Path));
        if (added is not null)
            return $"'{added.Path}' did not exist when the request was created.";
        return await pins.FindChangeAsync(cancellationToken);
    }

    private async Task<JsonObject> DescribeAsync(UsedFile file, CancellationToken cancellationToken)
    {
        if (file.UnpinnedReason is { } unpinned)
        {
            Tell($"Warning: {file.Path} is not pinned, because {unpinned}.");
            return Unshown(file.Path, unpinned, runs: true);
        }

        // A file that may change is not shown, because approvers would take its content for what runs.
        var isLeftOut = file.Role == FileRole.Code && (!choices.ShowsCode || choices.IsUnpinned(file.Path));
        var (bytes, reason) = isLeftOut ? (null, "the requester left it out") : CodeFile.Read(file, Math.Min(LargestShown, room));
        if (bytes is not null)
        {
            room -= bytes.Length;
            pins.Add(file.Path, bytes);
            return Shown(file.Path, bytes);
        }

        var isPinned = await TryPinAsync(file.Path, cancellationToken);
        var runs = file.Role != FileRole.Data;
        if (runs)
            Tell($"Approvers will not see {file.Path}, because {reason}. To show it, add --attach {file.Path}");
        return Unshown(file.Path, isPinned ? reason : $"{reason}. It can change after the approval", runs);
    }

    private async Task<JsonObject> AttachAsync(string path, CommandInput? input, CancellationToken cancellationToken)
    {
        if (path != "-" && File.Exists(path) && !RegularFile.Exists(path))
            throw new UsageException($"--attach requires a regular file, but '{path}' is not one. Use - for standard input.");
        var bytes = await terminal.ReadBytesAsync(path, TextInput.MaxBytes, pins, cancellationToken);
        if (path == "-")
            Input = bytes;
        if (path == "-" && input?.Path is { } source && RegularFile.ReadStart(source, TextInput.MaxBytes) is { } whole)
            pins.Add(source, whole);
        if (ScriptSecrets.AreIn(TextInput.Decode(bytes, TextInput.NameOf(path))))
            Tell($"Warning: {TextInput.NameOf(path)} seems to contain a credential, which everyone who can read the request will see.");
        return Shown(path, bytes);
    }

    private async Task AddInputAsync(CommandInput input, CancellationToken cancellationToken)
    {
        var name = input.Path ?? "-";
        var isPinned = input.IsFile && !choices.IsUnpinned("-") && !choices.IsUnpinned(name) && !FileKinds.IsLog(name);
        // The open file can be rewritten, and its name can be given to another file.
        if (isPinned)
            isPinned = await TryPinInputAsync(input, cancellationToken);
        if (input.Path is { } path && isPinned && choices.IsAttached(path))
            return;
        var source = input.Path is { } file ? $"the file {file}" : input.IsFile ? "a file" : "a pipe";
        Tell($"The command reads input from {source}, which approvers will not see. To show it, add --attach -");
        Entries.Add(Unshown("-", $"the command reads it from {source}", runs: true));
    }

    private async Task<bool> TryPinInputAsync(CommandInput input, CancellationToken cancellationToken)
    {
        try
        {
            var isSent = input.Path is { } sent && pins.Contains(sent) && !UnsentDigests.ContainsKey(sent);
            if (input.Path is { } path)
                await pins.AddAsync(path, () => RegularFile.Open(path), cancellationToken);
            var digest = await pins.AddAsync(input.Path ?? "standard input", CommandInput.Open, cancellationToken);
            if (!isSent)
                UnsentDigests["standard input"] = digest;
            return true;
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException or NotSupportedException)
        {
            throw new UsageException("Standard input is a file that cannot be pinned or is being written. To allow that, add --no-pin -");
        }
    }

    /// <returns>False if the file can change unnoticed.</returns>
    private async Task<bool> TryPinAsync(string path, CancellationToken cancellationToken)
    {
        if (pins.Contains(path))
            return true;
        if (choices.IsUnpinned(path))
            return false;
        try
        {
            UnsentDigests[path] = await pins.AddAsync(path, () => RegularFile.Open(path), cancellationToken);
            return true;
        }
        catch (NotSupportedException)
        {
            throw new UsageException($"'{path}' is being written, so it cannot be pinned. To allow that, add --no-pin {path}");
        }
        catch (Exception unreadable) when (unreadable is IOException or UnauthorizedAccessException)
        {
            // The command may be able to read the file, for example through sudo.
            Tell($"Warning: {path} cannot be read, so a change to it during the wait goes unnoticed.");
            return false;
        }
    }

    private async Task<JsonObject> WithCommitAsync(JsonObject entry, UsedFile? file, CancellationToken cancellationToken)
    {
        if (file is not { Role: not FileRole.Data, UnpinnedReason: null } || FileKinds.IsSql(file.Path) || choices.IsUnpinned(file.Path))
            return entry;
        var directory = Path.GetDirectoryName(Path.GetFullPath(file.Path))!;
        if (await git.TracksAsync(directory, Path.GetFileName(file.Path), cancellationToken)
            && await git.HeadAsync(directory, cancellationToken) is { } commit)
        {
            checkouts.Add((directory, commit));
            entry["commit"] = commit;
        }

        return entry;
    }

    private JsonObject Shown(string path, byte[] bytes)
    {
        var content = TextInput.Decode(bytes, TextInput.NameOf(path));
        Tell($"Sending {(path == "-" ? "standard input" : path)} to the approvers.");
        return new JsonObject { ["name"] = path, ["content"] = content };
    }

    private static JsonObject Unshown(string name, string reason, bool runs)
    {
        var entry = new JsonObject { ["name"] = name, ["notShown"] = reason + "." };
        if (runs)
            entry["runs"] = true;
        return entry;
    }

    private void Tell(string line) => terminal.Tell(HiddenCharacters.MarkLine(line));
}
