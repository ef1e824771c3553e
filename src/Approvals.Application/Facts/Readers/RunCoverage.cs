using System.Text.Json;
using Approvals.Application.Facts.Artifacts;
using Approvals.Application.Facts.Commands;

namespace Approvals.Application.Facts.Readers;

/// <summary>Tells approvers what <c>approvals run</c> has pinned, in a note on its command.</summary>
internal static class RunCoverage
{
    private const string Pointer = "/" + CheckoutReport.Member;

    /// <summary>The note replaces the <c>checkout</c> member, and the rows of the files that are only named.</summary>
    /// <returns>The same artifacts if the context has no report from the CLI.</returns>
    public static IReadOnlyList<ArtifactFact> AddTo(
        IReadOnlyList<ArtifactFact> found, JsonElement context, string requester, CancellationToken cancellationToken)
    {
        var member = context.Member(CheckoutReport.Member);
        var report = CheckoutReport.Read(member);
        if (report is null && member.ValueKind != JsonValueKind.Null)
            return found;
        var command = found.FirstOrDefault(fact => fact is { Pointer: "/command", Artifact.Kind: ArtifactKind.Command });
        if (command is null || !context.Member("workingDirectory").HasValue())
            return found;

        var note = report?.Describe(requester) ?? CheckoutReport.NotPinned;
        if (report is null && !found.Any(fact => fact.Artifact.Kind is ArtifactKind.CommandFiles or ArtifactKind.PinnedFiles))
            note += " The request lists none.";
        List<string> includes = [.. command.Includes, Pointer];
        var artifacts = found.Where(fact => !(fact.Pointer + "/").StartsWith(Pointer + "/", StringComparison.Ordinal)).ToList();
        var files = context.Member(CommandFilesReader.Member);
        var index = artifacts.FindIndex(fact => fact.Artifact.Kind == ArtifactKind.CommandFiles);
        if (index >= 0 && CommandFilesReader.ListNamedFiles(files) is { } names)
        {
            note += $" Checked, but not shown: {names}.";
            if (CommandFilesReader.ReadWithoutNamedFiles(files, cancellationToken) is { } rest)
                artifacts[index] = artifacts[index] with { Artifact = rest };
            else
                artifacts.RemoveAt(index);
            includes.Add(CommandFilesReader.Pointer);
        }

        var artifact = command.Artifact with { Notes = [note, .. command.Artifact.Notes] };
        if (report?.Warning is { } warning)
            artifact = artifact with { Warnings = [warning, .. artifact.Warnings] };
        artifacts[artifacts.IndexOf(command)] = command with { Artifact = artifact, Includes = includes };
        return artifacts;
    }
}
