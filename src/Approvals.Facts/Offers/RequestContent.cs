using System.Text.Json;
using Approvals.Common.Json;
using Approvals.Common.Text;
using Approvals.Domain.Conditions;
using Approvals.Domain.Preferences;
using Approvals.Domain.Requests;
using Approvals.Domain.Routing;
using Approvals.Facts.Artifacts;
using Approvals.Facts.Notices;
using Approvals.Facts.Readers;
using Approvals.Facts.Secrets;

namespace Approvals.Facts.Offers;

/// <summary>Everything that an approver must be shown of a request, with its secrets masked.</summary>
public sealed class RequestContent
{
    /// <summary>The values of a larger pair are not compared with its difference.</summary>
    private const int LargestComparedPair = 8_000;

    /// <param name="request">The request as it is stored.</param>
    /// <param name="notices">What has happened around the request.</param>
    /// <param name="readMarkdown">Splits the description.</param>
    /// <param name="zone">The reader's time zone.</param>
    /// <param name="cancellationToken">Stops reading the context.</param>
    /// <param name="showsSource">True if the place displays the source's commit, ref and repository beside this content.</param>
    public RequestContent(
        ApprovalRequest request, IEnumerable<RequestNotice> notices, Func<string, DescriptionParts> readMarkdown, NamedTimeZone zone,
        CancellationToken cancellationToken, bool showsSource = false)
    {
        var masked = new SecretMasker(cancellationToken).Mask(request);
        var description = readMarkdown(Credentials.Mask(request.Description ?? ""));
        Facts = RequestFacts.OfMasked(masked, compared: null, showsSource ? request.Source : null, cancellationToken);
        var noticeTexts = notices.ToLookup(
            notice => notice.IsWarning, notice => (notice.Label, notice.Commit, Text: notice.Text(at => LocalTime.Text(at, zone))));
        RequestWarnings = [.. noticeTexts[true].Select(notice => notice.Text), .. Facts.Warnings];
        var routine = noticeTexts[false].ToLookup(notice => notice.Label is null);
        Notes = [.. StartTimeOf(request, zone), .. routine[true].Select(notice => Note("Note", notice.Text))];
        Description = description.Visible;
        HasTarget = request.Administration?.Target is not null;
        HasChangedFiles = request.Execution?.HasChangedFiles == true;
        HasForm = request.Form is not null;
        PairedValues = [.. Facts.Highlights.Select(highlight => PairedValueOf(highlight, masked)).OfType<ArtifactFact>()];
        Artifacts = [.. Facts.AllArtifacts, .. PairedValues];
        KeyValues =
        [
            // These come first, because a message that is too long keeps only its first values.
            .. UncheckedRule.ReasonsOf(request).Select(reason => Note("Rejection rule not checked", Credentials.Mask(reason))),
            .. ApproverNotes.OfSources(request).Select(note => Note("Approvers", Credentials.Mask(note))),
            .. Notes,
            .. Facts.Highlights.Where(item => item.Value is not BriefValue.Known)
                .Select(item => NamedValue.Of(item, zone) with { IsHighlight = true }),
            .. description.Hidden.Select(part => Note(part.Key, part.Value)),
            .. routine[false].Select(line => NamedValue.Of(new ChangeLine(line.Label!, line.Commit, line.Text.ReplaceLineEndings(" ")))),
        ];
        OtherValues = [.. Facts.Values.Select(fact => NamedValue.Of(Facts.ItemOf(fact), zone))];
        CountedValues = request.HasPolicyHighlights ? OtherValues.Count : 0;
    }

    public RequestFacts Facts { get; }

    /// <summary>The notices that warn, and the warnings that are not about an artifact.</summary>
    public IReadOnlyList<string> RequestWarnings { get; }

    /// <summary>The start time and the routine notices. They are also in <see cref="KeyValues"/>.</summary>
    public IReadOnlyList<NamedValue> Notes { get; }

    public Passage Description { get; }

    /// <summary>True for an override or a replacement. Only its own page shows the request that it is about.</summary>
    public bool HasTarget { get; }

    /// <summary>True if a workflow asks again because pinned files have changed.</summary>
    public bool HasChangedFiles { get; }

    /// <summary>True if a form gives values their labels or formats.</summary>
    public bool HasForm { get; }

    /// <summary>All artifacts, including those of highlights and <see cref="PairedValues"/>.</summary>
    public IReadOnlyList<ArtifactFact> Artifacts { get; }

    /// <summary>The new values of before/after highlights whose difference leaves out unchanged parts.</summary>
    public IReadOnlyList<ArtifactFact> PairedValues { get; }

    /// <summary>
    /// The unchecked rejection rules, how approvers were chosen, routine notices, the short highlights, the description's hidden text,
    /// and the commits.
    /// </summary>
    public IReadOnlyList<NamedValue> KeyValues { get; }

    /// <summary>All other short values, in the order of the context.</summary>
    public IReadOnlyList<NamedValue> OtherValues { get; }

    /// <summary>The number of <see cref="OtherValues"/> if a place may count them instead of showing them; otherwise 0.</summary>
    public int CountedValues { get; }

    public IEnumerable<string> Warnings =>
        RequestWarnings.Concat(Artifacts.SelectMany(fact => fact.Artifact.Warnings)).Distinct(StringComparer.Ordinal);

    private static NamedValue Note(string name, string text) => new(name, text.ReplaceLineEndings(" "), null);

    private static NamedValue[] StartTimeOf(ApprovalRequest request, NamedTimeZone zone) => request switch
    {
        { NotBefore: { } start, WindowEnd: { } end } =>
            [Note("Start window", $"{LocalTime.Text(start, zone)} to {LocalTime.Text(end, zone)}")],
        { NotBefore: { } start } => [Note("Start time", LocalTime.Text(start, zone))],
        _ => [],
    };

    private ArtifactFact? PairedValueOf(BriefItem highlight, ApprovalRequest masked)
    {
        if (highlight is not { Value: BriefValue.Known known, Pair.After: { } pointer }
            || Facts.Artifacts.Any(fact => fact.Pointer == pointer))
            return null;
        if (JsonPointer.Find(PictureReader.WithCaptions(masked.Context.Parse(), Facts.AllArtifacts), pointer) is not { } value)
            return null;
        var difference = ArtifactText.Of(known.Artifact);
        var isShown = known.Artifact.Kind != ArtifactKind.Change
            || value.Size() <= LargestComparedPair && LinesOf(value).All(line => difference.Contains(line, StringComparison.Ordinal));
        return isShown ? null : new ArtifactFact(pointer, $"{highlight.Label} (new value)", Artifact.Verbatim(value));
    }

    private static IEnumerable<string> LinesOf(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.Object => value.Members().SelectMany(member => LinesOf(member.Value).Append(member.Name)),
        JsonValueKind.Array => value.Items().SelectMany(LinesOf),
        _ => (value.AsString() ?? value.GetRawText()).Split('\n'),
    };
}
