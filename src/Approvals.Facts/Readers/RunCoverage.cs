using System.Text.Json;
using Approvals.Common.Checkouts;
using Approvals.Common.Json;
using Approvals.Facts.Artifacts;

namespace Approvals.Facts.Readers;

/// <summary>Tells approvers what <c>approvals run</c> or a hook has pinned, beside the command and its files.</summary>
internal static class RunCoverage
{
    private const string Pointer = "/" + CheckoutReport.Member;

    private const string OnlyListedFiles = "Only the listed files are checked, not installed programs or environment variables.";
    private const string NoFiles = "Files, installed programs and environment variables are not checked.";

    public static IReadOnlyList<ArtifactFact> AddTo(
        IReadOnlyList<ArtifactFact> found, JsonElement context, string requester, RequestCommits commits,
        CancellationToken cancellationToken)
    {
        var described = AddCoverage(found, context, requester, commits, cancellationToken);
        described = [.. described.Select(fact => WithoutRepeatedName(fact, context))];
        if (CommandFilesReader.HasInput(context.Member(CommandFilesReader.Member)))
            described = [.. described.Select(fact => WithRedirectedInput(fact, context))];
        var isShellLine = context.Member("toolCall").HasValue() || context.Member("command").Items().Any(word => word.AsString() == "-c");
        return isShellLine ? [.. described.Select(WithLimit)] : described;
    }

    /// <summary>If the whole command is the name of a script, the script's heading would repeat the command.</summary>
    private static ArtifactFact WithoutRepeatedName(ArtifactFact fact, JsonElement context)
    {
        if (fact.Artifact.Kind != ArtifactKind.CommandFiles || context.Member("command").Items().ToList() is not [var program])
            return fact;
        var name = program.AsString();
        var blocks = fact.Artifact.Blocks
            .Select(block => name is not null && block.Heading == name ? block with { Heading = "The command's script" } : block);
        return fact with { Artifact = fact.Artifact with { Blocks = [.. blocks] } };
    }

    /// <summary>A program whose input is redirected is not interactive. Input that is not shown has its own warning.</summary>
    private static ArtifactFact WithRedirectedInput(ArtifactFact fact, JsonElement context)
    {
        if (fact.Pointer != "/command")
            return fact;
        var warnings = fact.Artifact.Warnings.Except(CommandReader.WarningsOf(context.Member("command").Items()), StringComparer.Ordinal);
        return fact with { Artifact = fact.Artifact with { Warnings = [.. warnings] } };
    }

    /// <summary>A shell line can replace a script before it starts it, as in <c>git pull &amp;&amp; ./deploy.sh</c>.</summary>
    private static ArtifactFact WithLimit(ArtifactFact fact)
    {
        const string Limit = "The content before the command starts. An earlier part of the command can change it.";
        var artifact = fact.Artifact;
        if (artifact.Kind != ArtifactKind.CommandFiles)
            return fact;
        return fact with { Artifact = artifact with { Notes = [Limit, .. artifact.Notes] } };
    }

    private static bool ListsFiles(ArtifactFact fact) => fact.Artifact.Kind is ArtifactKind.CommandFiles or ArtifactKind.PinnedFiles
        || fact.Pointer.StartsWith(CommandFilesReader.Pointer + "/", StringComparison.Ordinal);

    /// <summary>The coverage replaces the <c>checkout</c> member, and the rows of the files that are only named.</summary>
    /// <returns>The same artifacts if the context has no report from the CLI.</returns>
    private static IReadOnlyList<ArtifactFact> AddCoverage(
        IReadOnlyList<ArtifactFact> found, JsonElement context, string requester, RequestCommits commits,
        CancellationToken cancellationToken)
    {
        var member = context.Member(CheckoutReport.Member);
        var report = CheckoutReport.Read(member);
        if (report is null && member.ValueKind != JsonValueKind.Null)
            return found;
        var command = found.FirstOrDefault(fact => fact is { Pointer: "/command", Artifact.Kind: ArtifactKind.Command });
        if (command is null || !context.Member("workingDirectory").HasValue())
            return found;

        var withoutCheckout = found.Any(ListsFiles) ? OnlyListedFiles : NoFiles;
        var coverage = report?.DescribeCoverage(requester, commits.NameOfCheckout(report.Commit)) ?? withoutCheckout;
        List<string> includes = [.. command.Includes, Pointer];
        var artifacts = found.Where(fact => !(fact.Pointer + "/").StartsWith(Pointer + "/", StringComparison.Ordinal)).ToList();
        var files = context.Member(CommandFilesReader.Member);
        var index = artifacts.FindIndex(fact => fact.Artifact.Kind == ArtifactKind.CommandFiles);
        if (index >= 0 && CommandFilesReader.ListNamedFiles(files) is { } names)
        {
            coverage += $" Checked, but not shown: {names}.";
            if (CommandFilesReader.ReadWithoutNamedFiles(files, cancellationToken) is { } rest)
                artifacts[index] = artifacts[index] with { Artifact = rest };
            else
                artifacts.RemoveAt(index);
            includes.Add(CommandFilesReader.Pointer);
        }

        var artifact = command.Artifact with { Coverage = coverage };
        if (report?.Warning is { } warning)
            artifact = artifact with { Warnings = [warning, .. artifact.Warnings] };
        artifacts[artifacts.IndexOf(command)] = command with { Artifact = artifact, Includes = includes };
        return artifacts;
    }
}
