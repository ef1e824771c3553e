using System.Collections.Frozen;
using System.Text.Json;
using System.Text.RegularExpressions;
using Approvals.Application.Scim;
using Approvals.Domain.Conditions;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Principals;

namespace Approvals.Application.NamedPolicies;

/// <summary>Finds settings through which a requester could escape a policy. <c>doctor</c> and the policy page show them.</summary>
public static partial class PolicyWarnings
{
    private const int PageSize = 1_000;

    private static readonly FrozenSet<string> CommandWords = FrozenSet.Create(StringComparer.OrdinalIgnoreCase, "command", "commands", "commandline", "cmd", "cmdline", "script", "shell");

    private static readonly FrozenSet<string> PathWords = FrozenSet.Create(
        StringComparer.OrdinalIgnoreCase, "path", "paths", "file", "files", "filename", "filepath", "folder", "dir", "directory", "cwd", "workdir");

    /// <param name="directory">Null if no directory is connected.</param>
    /// <exception cref="Journal.JournalUnavailableException">The database did not answer.</exception>
    public static async Task<IReadOnlyList<PolicyWarning>> FindAsync(IReadOnlyList<NamedPolicy> policies, IDirectoryGroupStore? directory, CancellationToken cancellationToken)
    {
        var groups = directory is not null && policies.Any(policy => policy.NamesGroups) ? await GroupsInAsync(directory, cancellationToken).ConfigureAwait(false) : null;
        return [.. policies.SelectMany(policy => MissingGroups(policy, groups).Concat(UnsafePrefixes(policy.Name, policy.Document.AutoApprove))).Distinct()];
    }

    private static async Task<List<Principal>> GroupsInAsync(IDirectoryGroupStore directory, CancellationToken cancellationToken)
    {
        var names = new List<Principal>();
        Guid? last = null;
        while (await directory.AfterAsync(last, PageSize, cancellationToken).ConfigureAwait(false) is { Count: > 0 } page)
        {
            names.AddRange(page.SelectMany(group => DirectoryGroup.NamesOf(group.Principal, group.ExternalId)));
            last = page[^1].Id;
        }

        return names;
    }

    private static IEnumerable<PolicyWarning> MissingGroups(NamedPolicy policy, List<Principal>? groups) => groups is null
        ? []
        : (policy.Document.Requesters ?? [])
            .Where(requester => requester is not "*" && PrincipalPattern.TryParse(requester, out var pattern) && pattern.NamesGroups && !groups.Exists(pattern.Matches))
            .Select(requester => new PolicyWarning(
                policy.Name, $"The directory has no group that matches {requester}. A user is bound only if their token lists the group.",
                "Push the group through SCIM, or correct its name in requesters."));

    private static IEnumerable<PolicyWarning> UnsafePrefixes(string policy, Condition? condition) => condition switch
    {
        { All: { } all } => all.SelectMany(part => UnsafePrefixes(policy, part)),
        { Any: { } any } => any.SelectMany(part => UnsafePrefixes(policy, part)),
        { Where: { } where } => UnsafePrefixes(policy, where),
        { Not: { } negated } => UnsafePrefixes(policy, negated),
        { Op: "startsWith", Path: { } path } when FieldHasWord(path, CommandWords) => [Prefix(policy, path, "a command can continue with \"; rm -rf ~\"")],
        { Op: "startsWith", Path: { } path } when FieldHasWord(path, PathWords) || ComparesWithPath(condition) => [Prefix(policy, path, "a path can continue with \"/../\"")],
        _ => [],
    };

    private static PolicyWarning Prefix(string policy, string path, string example) => new(
        policy, $"autoApprove uses startsWith on {path}. A prefix does not limit what follows: {example}.", "Compare the whole value with eq or in.");

    /// <summary>Checks the words in the last name of a JSON Pointer, so that <c>/input/file_path</c> and <c>/commands/0</c> match, but <c>/profile</c> does not.</summary>
    private static bool FieldHasWord(string path, FrozenSet<string> words) =>
        Word().Matches(path.Split('/').LastOrDefault(name => name.Any(char.IsLetter)) ?? "").Any(word => words.Contains(word.Value));

    private static bool ComparesWithPath(Condition condition) => condition.Value?.Parse() is { ValueKind: JsonValueKind.String } value && PathStart().IsMatch(value.GetString()!);

    [GeneratedRegex("[A-Z]?[a-z]+|[A-Z]+(?![a-z])", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Word();

    [GeneratedRegex(@"\A(~|\.\.?|[A-Za-z]:)?[/\\]", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex PathStart();
}
