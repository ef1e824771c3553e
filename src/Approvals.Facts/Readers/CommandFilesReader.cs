using System.Globalization;
using System.Text.Json;
using Approvals.Common.Json;
using Approvals.Common.Shell;
using Approvals.Facts.Artifacts;
using Approvals.Facts.Sql;

namespace Approvals.Facts.Readers;

/// <summary>Reads the scripts, files and input of the command that <c>approvals run</c> will start.</summary>
internal static class CommandFilesReader
{
    public const string Member = "commandFiles";

    public const string Pointer = "/" + Member;

    private const int MostListed = 5;
    private const int LongestListed = 60;

    /// <summary>Reads one artifact for each attached picture, and one for all other files.</summary>
    /// <returns>Nothing unless every entry has only the members that this reader shows.</returns>
    public static IReadOnlyList<ArtifactFact> Read(JsonElement list, CancellationToken cancellationToken)
    {
        if (!list.Items().All(IsFile))
            return [];
        var found = new List<ArtifactFact>();
        if (Read([.. WithoutPictures(list)], cancellationToken) is { } files)
            found.Add(new ArtifactFact(Pointer, "", files));
        foreach (var (index, file) in list.Items().Index())
        {
            if (PictureOf(file) is { } picture)
                found.Add(new ArtifactFact(string.Create(CultureInfo.InvariantCulture, $"{Pointer}/{index}"), HeadingOf(file), picture));
        }

        return found;
    }

    /// <returns>The names of the pinned files that are not code; null if there are none, or too many for a sentence.</returns>
    public static string? ListNamedFiles(JsonElement list)
    {
        var names = list.Items().Where(IsOnlyNamed).Select(NameOf).ToList();
        var fits = names.Count is > 0 and <= MostListed && names.TrueForAll(name => name.Length <= LongestListed);
        return fits ? string.Join(", ", names) : null;
    }

    /// <returns>Null if <see cref="ListNamedFiles"/> has all files.</returns>
    public static Artifact? ReadWithoutNamedFiles(JsonElement list, CancellationToken cancellationToken) =>
        Read([.. WithoutPictures(list).Where(file => !IsOnlyNamed(file))], cancellationToken);

    /// <summary>True if the list has the command's standard input.</summary>
    public static bool HasInput(JsonElement list) => list.Items().Any(IsInput);

    /// <summary>True if the list shows all the code that the command reads, and that code is SQL.</summary>
    public static bool IsSql(JsonElement list)
    {
        var code = WithoutPictures(list).Where(file => file.Member("content").HasValue() || file.Member("runs").IsTrue()).ToList();
        return code.Count > 0 && code.TrueForAll(file => SqlReader.LooksLikeSql(file.Member("content").AsString() ?? ""));
    }

    private static bool IsInput(JsonElement file) =>
        file.Member("name").AsString() is { } name && (name == "-" || name.StartsWith("standard input: ", StringComparison.Ordinal));

    private static IEnumerable<JsonElement> WithoutPictures(JsonElement list) => list.Items().Where(file => PictureOf(file) is null);

    private static Artifact? PictureOf(JsonElement file) =>
        IsInput(file) ? null : PictureReader.Read(new ValueOrigin(file.Member("name").AsString() ?? ""), file.Member("content"));

    private static bool IsOnlyNamed(JsonElement file) =>
        file.Member("notShown").AsString() == "it can contain secrets." && !file.Member("runs").IsTrue();

    private static Artifact? Read(List<JsonElement> files, CancellationToken cancellationToken)
    {
        if (files.Count == 0)
            return null;
        var parts = files.ConvertAll(file => ArtifactParts.Named(PartOf(file, cancellationToken), HeadingOf(file)));
        var artifact = ArtifactParts.Join(ArtifactKind.CommandFiles, parts);
        var unshown = files.Where(file => file.Member("runs").IsTrue()).Select(NameOf).ToList();
        if (unshown.Count == 0)
            return artifact;
        var warning = $"The command uses content that is not shown: {string.Join(", ", unshown.Take(3))}";
        return artifact with { HasUnshownCode = true, Warnings = [warning, .. artifact.Warnings] };
    }

    private static bool IsFile(JsonElement file)
    {
        if (file.Member("name").AsString() is null)
            return false;
        var isShown = file.Member("content").AsString() is not null;
        return (isShown || file.Member("notShown").AsString() is not null) && file.Members().All(member => member.Name switch
        {
            "name" or "commit" => member.Value.AsString() is not null,
            "content" => isShown,
            "notShown" => !isShown,
            "runs" => !isShown && member.Value.ValueKind == JsonValueKind.True,
            _ => false,
        });
    }

    private static Artifact PartOf(JsonElement file, CancellationToken cancellationToken)
    {
        var content = file.Member("content");
        if (content.AsString() is null)
        {
            var note = new ArtifactSpan(SpanKind.Comment, $"Not shown: {file.Member("notShown").GetString()}");
            return new Artifact(ArtifactKind.Text, [new ArtifactBlock([note])]).ReadFrom("");
        }

        // Everything that a command reads can be code, so no character is removed from it.
        var origin = new ValueOrigin("command").Member("content", file.Member("name").GetString());
        return ValueReader.ReadVerbatim(origin, content, cancellationToken) ?? Artifact.Verbatim(content);
    }

    private static string HeadingOf(JsonElement file) =>
        file.Member("commit").AsString() is { } commit ? $"{NameOf(file)} (checkout at commit {ValueText.Commit(commit)})" : NameOf(file);

    private static string NameOf(JsonElement file) =>
        file.Member("name").GetString() is "-" ? "standard input" : ShellQuoting.QuoteOnOneLine(file.Member("name").GetString()!);
}
