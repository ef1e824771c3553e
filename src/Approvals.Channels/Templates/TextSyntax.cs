using System.Text.RegularExpressions;
using Approvals.Channels.Formatting;

namespace Approvals.Channels.Templates;

/// <inheritdoc cref="Syntax.Text"/>
internal sealed partial class TextSyntax : Syntax
{
    public override string Encode(string value) => SafeText.Lines(value);

    public override string Finish(string text) => BlankLines().Replace(TrailingSpaces().Replace(text, ""), "\n\n").Trim() + "\n";

    [GeneratedRegex(@"\n{3,}", RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex BlankLines();

    /// <summary>Skips the line <c>-- </c>, because a signature separator needs its space (RFC 3676, section 4.3).</summary>
    [GeneratedRegex(@"(?<!^--|[ \t\r])[ \t\r]+$", RegexOptions.CultureInvariant | RegexOptions.Multiline, Timeout.Infinite)]
    private static partial Regex TrailingSpaces();
}
