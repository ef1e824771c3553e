using System.Text.Json;
using Approvals.Channels.Templates.Model;
using Approvals.Common.Json;
using Approvals.Common.Text;
using Approvals.Domain;
using Approvals.Domain.Context;
using Approvals.Domain.Json;
using Approvals.Domain.Requests;
using Approvals.Facts;
using Approvals.Facts.Artifacts;
using Approvals.Facts.Notices;
using Approvals.Facts.Secrets;
using Approvals.Facts.Verification;
using Approvals.Web.Rendering;

namespace Approvals.Web.Facts;

/// <summary>What a request says, for <see cref="Brief"/>, <see cref="Changes"/> and the details section. A page makes it once for all three.</summary>
public sealed record FactsModel
{
    /// <summary>So many values are read at a glance.</summary>
    private const int MostInBrief = 6;

    /// <summary>The page shows this many short values, even if they are too many for a message.</summary>
    private const int MostOnPage = 30;

    /// <summary>With fewer changes, however large their share is, people see at once what each of them means.</summary>
    private const int FewestOfOther = 3;

    /// <summary>Longer pointers are too long for an address.</summary>
    private const int LongestPointer = 400;

    /// <summary>The summary can shorten a longer name or value.</summary>
    private const int LongestUncut = 120;

    private readonly RequestFacts facts;
    private readonly List<Fact> otherValues;

    private FactsModel(
        Approval approval, Part<Approval?> earlier, DateTimeOffset now, Source? shownSource, CancellationToken cancellationToken)
    {
        Approval = approval;
        Earlier = earlier;
        Now = now;
        var masker = new SecretMasker(cancellationToken);
        var (masked, maskedEarlier) = (masker.Mask(approval), masker.Mask(earlier.Value));
        MaskedContext = masked.Request.Context;
        Context = ContextFacts.Of(masked, maskedEarlier);
        facts = RequestFacts.OfMasked(masked.Request, Context, shownSource, cancellationToken);
        Artifacts = facts.Artifacts;
        Verified = facts.Verified;
        Warnings = facts.Warnings;
        var inArtifacts = new PointerSet(facts.AllArtifacts.Where(found => found.Artifact.Kind != ArtifactKind.Change).Select(found => found.Pointer));
        Details = [.. Context.All.Where(fact => !inArtifacts.Covers(fact.Pointer))];

        var inActions = new PointerSet(facts.AllArtifacts.Where(found => DescribesAction(found.Artifact))
            .SelectMany(found => found.Artifact.Kind == ArtifactKind.TerraformPlan ? found.Includes.Append(found.Pointer) : [found.Pointer]));
        var changed = Context.All.Take(Context.Changed).Where(fact => !inActions.Covers(fact.Pointer)).ToList();
        Changed = [.. changed.Where(fact => !RepeatsChangeOfCommit(fact, changed) && !IsShownAsSource(fact, shownSource, maskedEarlier))];
        ChangesInArtifacts = Context.Changed - Changed.Count;
        Comparison = Context.Since switch
        {
            ContextChange.Unchanged => Comparison.Unchanged,
            ContextChange.Changed => Changed.Count >= FewestOfOther && Changed.Count * 2 > Context.All.Count(fact => !inActions.Covers(fact.Pointer)) ? Comparison.Other : Comparison.Changed,
            _ => Comparison.None,
        };
        ShowsChanges = facts.Highlights.Count == 0 && Comparison == Comparison.Changed && Changed.Count is > 0 and <= MostInBrief;
        LeadsWithArtifacts = facts.Highlights.Count == 0 && RunIdentity.HasCommand(masked.Request);
        Brief = facts.Highlights.Count > 0 || ShowsChanges ? facts.Highlights : [.. facts.Values.Take(MostInBrief).Select(facts.ItemOf)];
        Former = Comparison == Comparison.Changed && masked.Request.Highlights is { Count: > 0 } highlights
            ? FormerValuesOf(maskedEarlier!.Request with { Highlights = highlights }, cancellationToken)
            : new BriefValue?[Brief.Count];
        var withFormer = new PointerSet(Brief.Where((_, number) => Former[number] is not null).SelectMany(item => item.Pointers));
        ChangedBelow = [.. Changed.Where(fact => !withFormer.Covers(fact.Pointer))];

        var shown = new PointerSet(Brief.SelectMany(item => item.Pointers).Concat(ShowsChanges ? Changed.Select(fact => fact.Pointer) : []));
        otherValues = [.. facts.Values.Where(fact => !shown.Covers(fact.Pointer))];
        More = MoreOf(otherValues.Count);
    }

    public Approval Approval { get; }

    /// <summary>The last approved request of the same workflow, job and concurrency that the reader may see.</summary>
    public Part<Approval?> Earlier { get; }

    public DateTimeOffset Now { get; }

    /// <inheritdoc cref="RequestFacts.Verified"/>
    public VerifiedFacts? Verified { get; }

    /// <inheritdoc cref="RequestFacts.Warnings"/>
    public IReadOnlyList<string> Warnings { get; }

    /// <summary>The context with its secrets masked. Every value of this model comes from it.</summary>
    public RawJson MaskedContext { get; }

    /// <summary>Every value of the context, compared with the earlier one.</summary>
    public ContextFacts Context { get; }

    public RequestCommits Commits => facts.Commits;

    /// <summary>The artifacts that no highlight displays.</summary>
    public IReadOnlyList<ArtifactFact> Artifacts { get; }

    /// <summary>The artifacts of the highlights, followed by <see cref="Artifacts"/>. Links to lines rely on this order.</summary>
    public IEnumerable<(string Name, Artifact Artifact)> NamedArtifacts => Brief.Where(item => item.Value is BriefValue.Known)
        .Select(item => (item.Label, ((BriefValue.Known)item.Value).Artifact))
        .Concat(Artifacts.Select(found => (found.Name, found.Artifact)));

    /// <summary>The values of <see cref="Context"/> that are not part of an artifact.</summary>
    public IReadOnlyList<Fact> Details { get; }

    public Comparison Comparison { get; }

    /// <summary>The values that changed since the earlier request, without <see cref="ChangesInArtifacts"/>.</summary>
    public IReadOnlyList<Fact> Changed { get; }

    /// <summary>The number of changed values inside artifacts that describe an action. The difference between two plans or two emails says nothing.</summary>
    public int ChangesInArtifacts { get; }

    /// <summary>What people see first, beside the changes if <see cref="ShowsChanges"/> is true.</summary>
    public IReadOnlyList<BriefItem> Brief { get; }

    /// <summary>For each of <see cref="Brief"/> its value in the earlier request; null if it was the same or cannot be compared at a glance.</summary>
    public IReadOnlyList<BriefValue?> Former { get; }

    /// <summary><see cref="Changed"/> without what <see cref="Former"/> shows.</summary>
    public IReadOnlyList<Fact> ChangedBelow { get; }

    /// <summary>True for a command without highlights. Its values describe where it comes from, so they follow what will run.</summary>
    public bool LeadsWithArtifacts { get; }

    /// <summary>True if the changes are what people see first.</summary>
    public bool ShowsChanges { get; }

    /// <summary>False where the reader cannot open the pages of the service, such as in another application.</summary>
    public bool HasPages { get; init; } = true;

    /// <summary>False where only the caption of a picture appears. Another application's page can block the picture.</summary>
    public bool ShowsPictures { get; init; } = true;

    /// <summary>Says how many values <see cref="Brief"/> leaves out; null if it shows all of them.</summary>
    public string? More { get; init; }

    /// <summary>The short values that follow <see cref="Brief"/>.</summary>
    public IReadOnlyList<BriefItem> OtherValues { get; private init; } = [];

    /// <summary>True if <see cref="Details"/> has a value, or a previous value, that the summary may not show in full.</summary>
    public bool HasUnshownValues => More is not null || Comparison == Comparison.Other || Details.Any(NeedsMoreRoom)
        || NamedArtifacts.Any(named => named.Artifact.Kind == ArtifactKind.Change);

    /// <summary>False if the contexts are both empty and nothing else differs, so that a comparison would say nothing.</summary>
    public bool HasComparison => Context.All.Count > 0 || Context.Since != ContextChange.Unchanged
        || RunIdentity.DescribeChange(Approval.Request, Earlier.Value!.Request) is not null
        || (Approval.Request.Title, Approval.Request.Description) != (Earlier.Value.Request.Title, Earlier.Value.Request.Description);

    /// <summary>The address of the approval's page.</summary>
    public string Address => $"/approvals/{Approval.Id}";

    /// <param name="shownSource">The request's source, if the page displays its commit, ref and repository.</param>
    public static FactsModel Of(
        Approval approval, Part<Approval?> earlier, DateTimeOffset now, CancellationToken cancellationToken, Source? shownSource = null) =>
        new(approval, earlier, now, shownSource, cancellationToken);

    /// <summary>The address of the page with a value of the context.</summary>
    /// <param name="pointer">Null if the page of all values is meant.</param>
    public string AddressOf(string? pointer) => pointer is { Length: > 0 and <= LongestPointer } ? $"{Address}/context?at={Uri.EscapeDataString(pointer)}" : Address + "/context";

    /// <summary>Adds the values that the summary leaves out, so that the page never shows fewer than a message.</summary>
    public FactsModel WithOtherValues()
    {
        var count = ArtifactLimit.CanShow(otherValues.Count) ? otherValues.Count : Math.Max(0, MostOnPage - Brief.Count);
        return this with { OtherValues = [.. otherValues.Take(count).Select(facts.ItemOf)], More = MoreOf(otherValues.Count - count) };
    }

    /// <summary>True if the text is exactly a command that the summary displays.</summary>
    public bool ShowsCommand(string text) =>
        NamedArtifacts.Any(named => named.Artifact is { Kind: ArtifactKind.Command, Blocks: [var only] } && only.Text == text);

    private List<BriefValue?> FormerValuesOf(ApprovalRequest earlier, CancellationToken cancellationToken) =>
        [.. Brief.Zip(HighlightReader.Read(earlier, cancellationToken).Select(Commits.Abbreviate), FormerOf)];

    /// <summary>True for a change from the commit that the earlier request shipped to the one that this request ships.</summary>
    private static bool IsShownAsSource(Fact fact, Source? source, Approval? earlier)
    {
        if (source is null || earlier?.Request.Source is not { } before)
            return false;
        var isCommit = fact.Pointer is "/commit" or "/ci/commit" or "/checkout/commit";
        return isCommit && fact.Now?.AsString() == source.Head.Id && fact.Before?.AsString() == before.Head.Id;
    }

    /// <summary><c>approvals run</c> reports the commit of a CI run and that of its checkout, which normally change together.</summary>
    private static bool RepeatsChangeOfCommit(Fact fact, List<Fact> changed) => fact.Pointer == "/checkout/commit"
        && changed.Exists(other => other.Pointer is "/commit" or "/ci/commit"
            && other.Now?.GetRawText() == fact.Now?.GetRawText()
            && other.Before?.GetRawText() == fact.Before?.GetRawText());

    /// <summary>True if the summary may shorten the fact, or shows it as JSON with escaped quotes.</summary>
    private static bool NeedsMoreRoom(Fact fact)
    {
        if (fact.Now is not { } value)
            return false;
        var isJsonInString = value.ValueKind == JsonValueKind.String && EmbeddedJson.Open(value) is not null;
        return isJsonInString || fact.Name.Length > LongestUncut || value.GetRawText().Length > LongestUncut;
    }

    private static string? MoreOf(int count) => count > 0 ? $"{Quantity.Of(count, "more value")} not shown here." : null;

    private static bool DescribesAction(Artifact artifact) =>
        artifact.Kind is ArtifactKind.ToolCall or ArtifactKind.Sql or ArtifactKind.Diff or ArtifactKind.TerraformPlan
            or ArtifactKind.Message or ArtifactKind.CommandFiles or ArtifactKind.Picture;

    private static BriefValue? FormerOf(BriefItem now, BriefItem before) => IsShort(now.Value) && IsShort(before.Value) && now.Value != before.Value ? before.Value : null;

    private static bool IsShort(BriefValue value) => value is BriefValue.Plain or BriefValue.Moment or BriefValue.Replaced { Before: not null, Now: not null };
}
