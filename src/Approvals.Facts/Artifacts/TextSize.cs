using Approvals.Common.Text;

namespace Approvals.Facts.Artifacts;

/// <summary>The number of lines and characters of a text.</summary>
internal sealed record TextSize(int Lines, int Characters)
{
    /// <summary>A final line break does not start another line.</summary>
    public static TextSize Of(string text)
    {
        var hasOpenLine = text.Length > 0 && !text.EndsWith('\n');
        return new TextSize(text.AsSpan().Count('\n') + (hasOpenLine ? 1 : 0), text.Length);
    }

    public static TextSize Sum(IReadOnlyList<TextSize> sizes) => new(sizes.Sum(size => size.Lines), sizes.Sum(size => size.Characters));

    public override string ToString() => $"{Quantity.Of(Lines, "line")}, {Quantity.Of(Characters, "character")}";
}
