using System.Globalization;
using Approvals.Channels.Formatting;
using Approvals.Common.Text;
using Approvals.Facts;
using Approvals.Facts.Artifacts;
using Approvals.Facts.Offers;

namespace Approvals.Channels.Templates.Model;

/// <summary>The values of a request as the short lines of a message.</summary>
internal static class MessageFacts
{
    private const int MaxFacts = 8;
    private const int MaxName = 60;
    private const int EndOfName = 24;
    private const int MaxValue = 480;

    /// <summary>The most fields of a Slack section.</summary>
    private const int GroupSize = 10;

    /// <summary>The space that a value takes in addition to its name and text.</summary>
    public const int CostOfLine = 60;

    /// <summary>The start of an artifact that is shown on one line.</summary>
    private const int MaxText = 280;

    /// <summary>Under these names the messages show what the service knows of the request, in the same list.</summary>
    private static readonly string[] NamesOfRequest =
    [
        "asked by", "requested by", "deadline", "started by", "policy", "workflow", "priority", "stage", "waiting on", "until", "context",
        "progress",
    ];

    /// <summary>All values if they fit, and otherwise the first few.</summary>
    /// <param name="withChanges">False to leave out the lines of <see cref="MessageChanges"/>.</param>
    /// <returns>The lines in groups, and how many values they leave out; null if these are all.</returns>
    public static (List<IReadOnlyList<ValueLine>> Groups, string? More) All(
        RequestContent content, ArtifactLimit limit, bool withChanges = true)
    {
        var values = KeyValuesOf(content, withChanges).Concat(content.OtherValues).ToList();
        // If a message is too long without any artifact, the verified facts and their warnings take the space of the values.
        if (limit.Characters == 0 && content.Facts.Verified is not null && values.Count > 0)
            return ([], Quantity.Of(values.Count, "more value"));
        var fits = values.Count <= limit.Values
            && values.Sum(value => CostOfLine + Math.Min(value.Name.Length, MaxName) + value.Text.Length) <= limit.Characters;
        var (lines, more) = fits ? (values.ConvertAll(LineOf), null) : First(content, withArtifacts: false, withChanges);
        return ([.. lines.Chunk(GroupSize)], more);
    }

    /// <summary>At most eight lines, which a custom template can put into one Slack section.</summary>
    /// <param name="withArtifacts">True to add a line for each artifact, for custom templates that do not use <c>approval.artifacts</c>.</param>
    /// <returns>The lines, and how many values they leave out; null if these are all.</returns>
    public static (List<ValueLine> Shown, string? More) First(RequestContent content, bool withArtifacts, bool withChanges = true)
    {
        var keyValues = KeyValuesOf(content, withChanges);
        var artifacts = withArtifacts ? content.Artifacts : [];
        var total = keyValues.Count + artifacts.Count + content.OtherValues.Count;
        var others = total > MaxFacts && content.CountedValues > 0 ? [] : content.OtherValues;
        var lines = keyValues.Select(LineOf).Concat(artifacts.Select(LineOf)).Concat(others.Select(LineOf)).Take(MaxFacts).ToList();
        var left = total - lines.Count;
        return (lines, left == 0 ? null : string.Create(CultureInfo.InvariantCulture, $"and {left:N0} more"));
    }

    private static List<NamedValue> KeyValuesOf(RequestContent content, bool withChanges) =>
        [.. content.KeyValues.Where(value => withChanges || value.Change is null)];

    private static ValueLine LineOf(NamedValue value) => Line(value.Name, Short(value.Text, MaxValue));

    private static ValueLine LineOf(ArtifactFact fact) =>
        Line(fact.Name.Length > 0 ? fact.Name : fact.Artifact.Format, StartOf(ArtifactText.Of(fact.Artifact)));

    private static ValueLine Line(string name, string value) => new(ShortName(name), value);

    private static string StartOf(string artifact)
    {
        var line = artifact.Replace("\n", " ↵ ", StringComparison.Ordinal);
        var start = Short(line, MaxText);
        return start.EndsWith('…') && line.Length >= start.Length ? $"{start} ({Quantity.Of(artifact.Length, "character")} in total)" : start;
    }

    /// <summary>
    /// Shortens a long name in its middle, because the names of neighbours often differ only at their ends. A name that the message uses itself stands in
    /// quotes, so that no requester can state another deadline.
    /// </summary>
    private static string ShortName(string name)
    {
        if (!char.IsAsciiLetterLower(name[0]) && NamesOfRequest.Contains(Confusables.Skeleton(name.ToLowerInvariant())))
            return $"\"{Short(name, MaxName)}\"";
        if (MessageVerification.LooksLikeLine(name))
            return $"\"{Shortened(name)}\"";
        return Shortened(name);
    }

    private static string Shortened(string name)
    {
        if (name.Length <= MaxName)
            return Short(name, MaxName);
        var characters = StringInfo.ParseCombiningCharacters(name);
        return Short(name, MaxName - EndOfName) + Short(name[characters[Math.Max(0, characters.Length - EndOfName)]..], EndOfName);
    }

    /// <summary>
    /// Shortens a text and then writes the marks for hidden characters, because a cut must not split a mark. The marks count for the maximum length.
    /// </summary>
    private static string Short(string text, int max) => HiddenCharacters.Mark(TextLimit.Cut(text, max, piece => HiddenCharacters.Mark(piece).Length));
}
