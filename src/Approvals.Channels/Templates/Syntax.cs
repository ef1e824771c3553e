using Approvals.Channels.Formatting;
using HandlebarsDotNet;

namespace Approvals.Channels.Templates;

/// <summary>
/// The format of a <see cref="TemplatePart"/>, which determines how values are escaped. A channel whose receiver reads custom markup has a
/// subclass in its folder.
/// </summary>
public abstract class Syntax
{
    /// <summary>Plain text of several lines. Values keep their line breaks.</summary>
    public static Syntax Text { get; } = new TextSyntax();

    /// <summary>One line, such as a subject. Line breaks in values become spaces.</summary>
    public static Syntax Line { get; } = new LineSyntax();

    /// <summary>JSON for a receiver that reads no markup in strings.</summary>
    public static Syntax Json { get; } = new JsonSyntax();

    /// <summary>Escapes a value, so that the receiver always reads it as text.</summary>
    public abstract string Encode(string value);

    /// <summary>The length of a value, as the receiver counts it for its limits.</summary>
    public virtual int LengthOf(string value) => value.Length;

    /// <summary>Cleans up the text that a template produced.</summary>
    public abstract string Finish(string text);

    /// <summary>Registers the helper <c>markdown</c>, and any other helper that only this syntax has.</summary>
    public virtual void AddHelpers(IHandlebars handlebars) =>
        handlebars.RegisterHelper("markdown", (_, arguments) => Markdown.ToText(arguments.TextAt(0), arguments.NumberAt(1)));

    private sealed class LineSyntax : Syntax
    {
        public override string Encode(string value) => SafeText.Line(value);

        public override string Finish(string text) => SafeText.Line(text);
    }
}
