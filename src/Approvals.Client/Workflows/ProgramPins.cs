using Approvals.Client.Pins;

namespace Approvals.Client.Workflows;

/// <summary>Pins the program of a <see cref="CommandJobHandler"/>, and the files and directories that its arguments name.</summary>
internal sealed class ProgramPins(string program, string[] arguments)
{
    /// <summary>A program without a directory is an installed one.</summary>
    private string[] OwnProgram => Path.GetFileName(program) == program ? [] : [program];

    public IEnumerable<string> Scripts() => Named()
        .Select(argument => argument.Path)
        .Where(path => FileKinds.IsSql(path) || FileKinds.IsScript(path))
        .Concat(OwnProgram)
        .Where(RegularFile.Exists);

    public JobPins Read(CancellationToken cancellationToken)
    {
        var digests = new Dictionary<string, string>(StringComparer.Ordinal);
        var pinned = Scripts().Union(OwnProgram, StringComparer.Ordinal).ToList();
        foreach (var path in pinned)
            digests[PinSet.KeyOf(path)] = FileDigest.OfNamed(path, cancellationToken);
        var sentences = new List<string>();
        foreach (var (path, option) in Named().Where(argument => !digests.ContainsKey(PinSet.KeyOf(argument.Path))))
        {
            if ((FileKinds.ExemptionOf(path, option) ?? TryAdd(digests, path, cancellationToken)) is { } reason)
                sentences.Add($"{path} is not pinned, because {reason}.");
            else
                pinned.Add(path);
        }

        if (pinned.Count > 0)
            sentences.Insert(0, $"Pinned: {CoveredCommands.NamesOf(pinned)}.");
        return new JobPins(sentences.Count == 0 ? null : string.Join(' ', sentences), digests);
    }

    /// <returns>The reason why the path cannot be pinned; null if it is pinned.</returns>
    private static string? TryAdd(Dictionary<string, string> digests, string path, CancellationToken cancellationToken)
    {
        if (Directory.Exists(path))
            return PinSet.TryAddDirectory(digests, path, exempt: [], cancellationToken);
        digests[PinSet.KeyOf(path)] = FileDigest.OfNamed(path, cancellationToken);
        return null;
    }

    private IEnumerable<(string Path, string Option)> Named() => arguments
        .SelectMany((word, index) => ArgumentPaths.ValuesOf(word)
            .Concat(ArgumentPaths.PartsOf(word))
            .Select(path => (Path: path, Option: ArgumentPaths.OptionOf(word, previous: index == 0 ? "" : arguments[index - 1]))))
        .Where(argument => Directory.Exists(argument.Path) || RegularFile.Exists(argument.Path));
}
