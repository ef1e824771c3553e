using System.Text.Json;
using Approvals.Common.Checkouts;
using Approvals.Common.Json;
using Approvals.Domain.Context;
using Approvals.Domain.Requests;
using Approvals.Facts.Verification;

namespace Approvals.Facts;

/// <summary>The Git commits that a request names. Each is displayed once and abbreviated, but two commits never look the same.</summary>
public sealed class RequestCommits
{
    /// <summary>The objects of the context in which <c>approvals run</c> describes a CI run.</summary>
    private static readonly string[] RunParents = ["", "/ci"];

    private static readonly string[] RunNames = ["Commit", "Ref", "Repository"];

    private static readonly string[] RefPrefixes = ["", "refs/heads/", "refs/tags/"];

    /// <summary>The context values that another part of the request states, by their pointers.</summary>
    private readonly HashSet<(string Pointer, string? Text)> stated = [];

    /// <summary>The commits of the run that are displayed outside the coverage of its command.</summary>
    private readonly HashSet<string> displayed = new(StringComparer.Ordinal);

    private readonly ILookup<string, string> byAbbreviation;

    /// <param name="source">Null unless the place displays the request's source.</param>
    /// <param name="facts">All values of the context, with their previous values if the request is compared with another.</param>
    internal RequestCommits(JsonElement context, Source? source, VerifiedFacts? verified, IEnumerable<Fact> facts)
    {
        foreach (var claim in verified?.KeyFacts.Where(fact => RunNames.Contains(fact.Name, StringComparer.Ordinal)) ?? [])
            AddStated(claim.Name.ToLowerInvariant(), claim.Value.AsString());
        string?[] reported = [context.Member("commit").AsString(), context.Member("ci").Member("commit").AsString()];
        displayed.UnionWith(reported.OfType<string>());
        if (source is not null)
            displayed.Add(source.Head.Id);
        if (source is not null && reported.Contains(source.Head.Id, StringComparer.Ordinal))
            AddStated(source);

        var named = facts.Where(fact => NamesCommit(fact.Pointer)).SelectMany(fact => new[] { fact.Now, fact.Before })
            .Select(value => value?.AsString()).OfType<string>();
        byAbbreviation = named.Union(displayed, StringComparer.Ordinal).ToLookup(CheckoutReport.Short, StringComparer.Ordinal);
    }

    /// <summary>True if the value is the commit, ref or repository that the source or the verified facts display.</summary>
    public bool IsStated(Fact fact) => fact.Field is null && stated.Contains((fact.Pointer, fact.Now?.AsString()));

    /// <summary>Abbreviates the item's value if it is a commit.</summary>
    public BriefItem Abbreviate(BriefItem item)
    {
        if (item is not { Pointer: { } pointer, Value: BriefValue.Plain plain })
            return item;
        return item with { Value = plain with { Text = Abbreviate(pointer, plain.Text) } };
    }

    /// <summary>Abbreviates the text of the value at a place of the context if it is a commit.</summary>
    public string Abbreviate(string pointer, string text) =>
        NamesCommit(pointer) ? ValueText.Commit(text, byAbbreviation[CheckoutReport.Short(text)]) : text;

    /// <summary>The words for the checked-out commit. They leave out a hash that the request displays elsewhere.</summary>
    /// <returns>Null if the repository has no commits.</returns>
    internal string? NameOfCheckout(string? commit)
    {
        if (commit is null)
            return null;
        if (displayed.SetEquals([commit]))
            return "the commit shown";
        var abbreviation = CheckoutReport.Short(commit);
        var isUnique = byAbbreviation[abbreviation].All(other => other == commit);
        return $"commit {(isUnique ? abbreviation : commit)}";
    }

    /// <summary>Other hashes, such as the digest of an image, are compared in full.</summary>
    private static bool NamesCommit(string pointer) =>
        HighlightReader.NameOf(pointer).Contains("commit", StringComparison.OrdinalIgnoreCase);

    /// <summary>A CI platform names a ref with its prefix, and a repository by its path.</summary>
    private void AddStated(Source source)
    {
        AddStated("commit", source.Head.Id);
        AddStated("repository", source.Repository);
        AddStated("repository", RepositoryUrl.Parse(source.Repository)?.Path);
        if (source.Ref is null)
            return;
        foreach (var prefix in RefPrefixes)
            AddStated("ref", prefix + source.Ref);
    }

    private void AddStated(string name, string? text)
    {
        if (text is null)
            return;
        stated.UnionWith(RunParents.Select(parent => ($"{parent}/{name}", (string?)text)));
        if (name == "commit")
            displayed.Add(text);
    }
}
