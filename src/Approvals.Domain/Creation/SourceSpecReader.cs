using Approvals.Common.Checkouts;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Creation;

/// <summary>Validates the <c>source</c> field of a create request.</summary>
internal static class SourceSpecReader
{
    public static Source? Read(ValidationErrors errors, SourceSpec? spec)
    {
        if (spec is null)
            return null;
        var repository = ReadText(errors, "source.repository", spec.Repository, Source.MaxRepository);
        var reference = ReadText(errors, "source.ref", spec.Ref, Source.MaxRef);
        errors.Add("source.commits", "Must have at least 1 commit.", when: spec.Commits is not { Count: > 0 });
        var commits = ReadList(errors, "source.commits", spec.Commits, Source.MaxCommits, ReadCommit);
        errors.Add("source.uncommittedCount", "Must not be negative.", when: spec.UncommittedCount < 0);
        var paths = ReadList(errors, "source.paths", spec.Paths, Source.MaxPaths, ReadPath);
        var comparisons = ReadList(errors, "source.comparisons", spec.Comparisons, Source.MaxComparisons, ReadComparison);
        if (errors.Any)
            return null;
        return new Source(repository is null ? null : RepositoryUrl.WithoutCredentials(repository), reference, commits)
        {
            UncommittedCount = spec.UncommittedCount > 0 ? spec.UncommittedCount : null,
            Paths = paths.Count == 0 ? null : paths,
            Comparisons = spec.Comparisons is null ? null : comparisons,
        };
    }

    private static List<TItem> ReadList<TSpec, TItem>(
        ValidationErrors errors, string field, IReadOnlyList<TSpec>? specs, int max, Func<ValidationErrors, string, TSpec, TItem> read)
    {
        var isTooLong = specs?.Count > max;
        errors.Add(field, $"Must have at most {max} items.", when: isTooLong);
        return specs is null || isTooLong ? [] : [.. specs.Select((spec, index) => read(errors, $"{field}[{index}]", spec))];
    }

    private static string ReadPath(ValidationErrors errors, string field, string? path)
    {
        errors.Add(field, "Must be a path in the repository.", when: string.IsNullOrWhiteSpace(path));
        return ReadText(errors, field, path, Source.MaxPath) ?? "";
    }

    private static CommitComparison ReadComparison(ValidationErrors errors, string field, ComparisonSpec? spec)
    {
        var commit = ReadHash(errors, $"{field}.with", spec?.With);
        var relation = EnumParser.Read(errors, $"{field}.relation", spec?.Relation ?? "", EnumParser.Relations, CommitRelation.Diverged);
        var added = ReadSide(errors, $"{field}.added", spec?.Added);
        var removed = ReadSide(errors, $"{field}.removed", spec?.Removed);
        var canAdd = relation is CommitRelation.Ahead or CommitRelation.Diverged;
        var canRemove = relation is CommitRelation.Behind or CommitRelation.Diverged;
        errors.Add($"{field}.added.count", "Must be 0 unless the relation is ahead or diverged.", when: !canAdd && added.Count > 0);
        errors.Add($"{field}.removed.count", "Must be 0 unless the relation is behind or diverged.", when: !canRemove && removed.Count > 0);
        return new CommitComparison(commit, relation, added, removed);
    }

    private static ComparisonSide ReadSide(ValidationErrors errors, string field, ComparisonSideSpec? spec)
    {
        var commits = ReadList(errors, $"{field}.commits", spec?.Commits, ComparisonSide.MaxCommits, ReadCommit);
        var side = new ComparisonSide(spec?.Count ?? -1, commits) { CountInPaths = spec?.CountInPaths };
        errors.Add($"{field}.count", "Must be at least the number of listed commits.", when: side.Count < commits.Count);
        var isOutOfRange = side.CountInPaths < commits.Count || side.CountInPaths > side.Count;
        errors.Add($"{field}.countInPaths", "Must be between the number of listed commits and count.", when: isOutOfRange);
        return side;
    }

    private static SourceCommit ReadCommit(ValidationErrors errors, string field, CommitSpec? commit)
    {
        var id = ReadHash(errors, $"{field}.id", commit?.Id);
        var subject = ReadText(errors, $"{field}.subject", commit?.Subject, Source.MaxSubject);
        var time = Instants.Read(errors, $"{field}.at", commit?.At ?? "");
        return new SourceCommit(id, subject, time.GetValueOrDefault());
    }

    private static string ReadHash(ValidationErrors errors, string field, string? text)
    {
        var isHash = text?.Length is 40 or 64 && text.All(char.IsAsciiHexDigit);
        errors.Add(field, "Must be a full commit hash of 40 or 64 hexadecimal digits.", when: !isHash);
        return text?.ToLowerInvariant() ?? "";
    }

    /// <summary>Git allows a blank subject and hidden characters, so neither may stop a deployment.</summary>
    private static string? ReadText(ValidationErrors errors, string field, string? text, int max)
    {
        if (string.IsNullOrWhiteSpace(text))
            return null;
        TextRules.Lines(errors, field, text, max);
        return text;
    }
}
