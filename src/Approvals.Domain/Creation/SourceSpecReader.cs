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
        if (spec.Commits is not { Count: > 0 and <= Source.MaxCommits } sent)
        {
            errors.Add("source.commits", $"Must have 1 to {Source.MaxCommits} commits.");
            return null;
        }

        var commits = sent.Select((commit, index) => ReadCommit(errors, $"source.commits[{index}]", commit)).ToList();
        if (errors.Any)
            return null;
        return new Source(repository is null ? null : RepositoryUrl.WithoutCredentials(repository), reference, commits);
    }

    private static SourceCommit ReadCommit(ValidationErrors errors, string field, CommitSpec? commit)
    {
        var id = commit?.Id ?? "";
        var isHash = id.Length is 40 or 64 && id.All(char.IsAsciiHexDigit);
        errors.Add($"{field}.id", "Must be a full commit hash of 40 or 64 hexadecimal digits.", when: !isHash);
        var subject = ReadText(errors, $"{field}.subject", commit?.Subject, Source.MaxSubject);
        var time = Instants.Read(errors, $"{field}.at", commit?.At ?? "");
        return new SourceCommit(id.ToLowerInvariant(), subject, time.GetValueOrDefault());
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
