using System.Globalization;

namespace Approvals.Channels.Formatting;

/// <summary>A paragraph, a list item, a quote or a code block.</summary>
/// <param name="Depth">The nesting depth of a list item, from 0.</param>
/// <param name="Number">The number of an item in a numbered list.</param>
public sealed record FormattedBlock(FormattedKind Kind, int Depth, int Number, IReadOnlyList<FormattedRun> Runs)
{
    /// <summary>The bullet or number of a list item, for receivers without lists; null for other blocks.</summary>
    public string? Mark => Kind switch
    {
        FormattedKind.Bullet => Depth switch { 0 => "\u2022 ", 1 => "\u25e6 ", _ => "\u25aa " },
        FormattedKind.Numbered => string.Create(CultureInfo.InvariantCulture, $"{Number}. "),
        _ => null,
    };
}
