using System.Text.Json;
using Approvals.Domain.Conditions;
using Approvals.Domain.Context;
using Approvals.Domain.Requests;
using Approvals.Facts.Artifacts;
using Approvals.Facts.Notices;
using Approvals.Facts.Readers;
using Approvals.Facts.Secrets;
using Approvals.Facts.Verification;

namespace Approvals.Facts;

/// <summary>
/// What pages and messages display of a request's context. Every value belongs to a highlight, to an artifact or to <see cref="Values"/>, so a
/// caller that shows only some of them can count the rest. The only exception is <see cref="RequestCommits.IsStated"/>.
/// </summary>
public sealed class RequestFacts
{
    /// <summary>Messages cut a longer value, but can show it in full as an artifact.</summary>
    private const int LongestLink = 480;

    private RequestFacts(ApprovalRequest masked, ContextFacts? compared, Source? shownSource, CancellationToken cancellationToken)
    {
        var context = masked.Context.Parse();
        var all = ContextFacts.Of(masked.Context).WithForm(masked.Form).All;
        Verified = VerifiedFacts.Of(masked.Workload);
        Commits = new RequestCommits(context, shownSource, Verified, compared?.All ?? all);
        var labeled = WithForm(ArtifactFinder.In(context, cancellationToken), new FormLabels(masked.Form), context);
        var found = RunCoverage.AddTo(labeled, context, masked.Requester.Name, Commits, cancellationToken);
        Highlights = [.. HighlightReader.Read(masked, context, found, cancellationToken).Select(Commits.Abbreviate)];
        Artifacts = [.. found.Where(fact => !Highlights.Any(highlight => Displays(highlight, fact)))
            .OrderBy(fact => fact.Artifact.Warnings.Count == 0).ThenBy(fact => fact.Artifact.Kind >= ArtifactKind.Text)];
        var displayed = new PointerSet(Highlights.SelectMany(highlight => highlight.Pointers).Concat(found.SelectMany(fact => fact.Includes.Append(fact.Pointer))));
        var nodes = masked.Conditions().SelectMany(condition => condition.Nodes());
        var read = new PointerSet(nodes.Select(node => node.Path).OfType<string>());
        var values = all.Where(fact => !displayed.Covers(fact.Pointer) && !Commits.IsStated(fact));
        Values = [.. values.OrderBy(fact => !read.Covers(fact.Pointer))];
        var mismatches = Verified is null ? [] : ClaimMismatches.WarningsOf(masked, context, Verified, found, cancellationToken);
        if (Verified is not null && masked.Workload!.OutsiderEvent is { } start)
            mismatches = [$"Outsiders can start this run. Its event is {start}, so it may run unreviewed code.", .. mismatches];
        mismatches = [.. ExecutionFacts.WarningsOf(masked), .. mismatches];
        Warnings = VerifiedLookalikes.AreIn(masked, Highlights, Values) ? [.. mismatches, VerifiedLookalikes.Warning] : mismatches;
    }

    /// <summary>Null unless the request was created with a workload token.</summary>
    public VerifiedFacts? Verified { get; }

    /// <summary>The warnings about the run and about text that contradicts or imitates its claims. Artifacts have their own.</summary>
    public IReadOnlyList<string> Warnings { get; }

    public RequestCommits Commits { get; }

    public IReadOnlyList<BriefItem> Highlights { get; }

    /// <summary>The artifacts that no highlight displays. Those with warnings come first, and those in no recognized format last.</summary>
    public IReadOnlyList<ArtifactFact> Artifacts { get; }

    /// <summary>All other values, each of which fits on one line. Those that a condition reads come first.</summary>
    public IReadOnlyList<Fact> Values { get; }

    /// <summary>The artifacts of the highlights, followed by <see cref="Artifacts"/>.</summary>
    public IEnumerable<ArtifactFact> AllArtifacts => Highlights.Where(highlight => highlight.Value is BriefValue.Known)
        .Select(highlight => new ArtifactFact(highlight.Pointer ?? highlight.Pair.After ?? "", highlight.Label, ((BriefValue.Known)highlight.Value).Artifact)).Concat(Artifacts);

    /// <summary>Masks the secrets of a request and reads its context.</summary>
    /// <exception cref="OperationCanceledException">The token was cancelled.</exception>
    public static RequestFacts Of(ApprovalRequest request, CancellationToken cancellationToken) =>
        OfMasked(new SecretMasker(cancellationToken).Mask(request), cancellationToken);

    /// <summary>Reads the context of a request that a <see cref="SecretMasker"/> has returned.</summary>
    /// <exception cref="OperationCanceledException">The token was cancelled.</exception>
    public static RequestFacts OfMasked(ApprovalRequest masked, CancellationToken cancellationToken) =>
        new(masked, compared: null, shownSource: null, cancellationToken);

    /// <inheritdoc cref="OfMasked(ApprovalRequest, CancellationToken)"/>
    /// <param name="compared">The context with the previous values that are displayed beside it; null if there are none.</param>
    /// <param name="shownSource">The request's source, if the place displays its commit, ref and repository.</param>
    public static RequestFacts OfMasked(
        ApprovalRequest masked, ContextFacts? compared, Source? shownSource, CancellationToken cancellationToken) =>
        new(masked, compared, shownSource, cancellationToken);

    /// <summary>One of <see cref="Values"/> as it is displayed.</summary>
    public BriefItem ItemOf(Fact fact) => Commits.Abbreviate(BriefItem.Of(fact));

    /// <summary>Labels the artifacts of form fields. A long URL in a link field remains a link instead of becoming an artifact.</summary>
    private static List<ArtifactFact> WithForm(IEnumerable<ArtifactFact> found, FormLabels form, JsonElement context)
    {
        return [.. found.Where(fact => !IsLink(fact)).Select(fact => fact with { Name = form.NameOf(fact.Pointer, fact.Name) })];

        bool IsLink(ArtifactFact fact) => fact.Artifact is { Kind: ArtifactKind.Text, Warnings.Count: 0 }
            && form.At(fact.Pointer) is { } field
            && JsonPointer.Find(context, fact.Pointer) is { } value
            && value.GetRawText().Length <= LongestLink
            && FormValue.Of(field, value) is BriefValue.Link;
    }

    /// <summary>A pair displays only what changes. If its new value will be executed or applied, that value is also shown in full.</summary>
    private static bool Displays(BriefItem highlight, ArtifactFact fact) => highlight.Value is BriefValue.Known && (highlight.Pointer == fact.Pointer
        || fact.Artifact.Kind is ArtifactKind.Objects or ArtifactKind.Csv && highlight.Pair.Before == fact.Pointer
        || fact.Artifact.Kind is ArtifactKind.Text or ArtifactKind.List or ArtifactKind.Json && (highlight.Pair.Before == fact.Pointer || highlight.Pair.After == fact.Pointer));
}
