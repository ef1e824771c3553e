using System.Collections.Concurrent;
using System.Globalization;
using System.Text.RegularExpressions;
using Approvals.Channels.Formatting;
using Approvals.Channels.Templates.Model;
using Approvals.Domain.Notifications;
using HandlebarsDotNet;

namespace Approvals.Channels.Templates;

/// <summary>
/// The templates of one part. Each is compiled at its first use. Files whose names begin with <c>_</c> are partials: the other HTML templates of
/// mails use
/// <c>email/_layout.html.hbs</c> as <c>layout</c>.
/// </summary>
public sealed partial class TemplateSet
{
    private readonly ConcurrentDictionary<string, HandlebarsTemplate<object, object>> compiled = new(StringComparer.Ordinal);
    private readonly IReadOnlyDictionary<string, string> sources;

    /// <summary>Created at its first use, because it compiles the partials, which would take a tenth of the time of a start.</summary>
    private readonly Lazy<IHandlebars> engine;

    /// <param name="part">The part.</param>
    /// <param name="sources">The text of all templates by file; those of other parts are ignored.</param>
    public TemplateSet(TemplatePart part, IReadOnlyDictionary<string, string> sources)
    {
        Part = part;
        this.sources = sources;
        engine = new Lazy<IHandlebars>(CreateEngine);
    }

    public TemplatePart Part { get; }

    public bool Has(string template) => sources.ContainsKey(Part.FileOf(template));

    public bool Knows(string file) => PartialIn(file) is not null || MessageTemplates.All.Any(template => Part.FileOf(template) == file);

    public string Render(string template, MessageModel model) =>
        Render(compiled.GetOrAdd(template, name => Compile(sources[Part.FileOf(name)])), model);

    public string RenderSource(string source, MessageModel model) => Render(Compile(source), model);

    private HandlebarsTemplate<object, object> Compile(string source) => engine.Value.Compile(Unindented(source));

    private string Render(HandlebarsTemplate<object, object> template, MessageModel model) =>
        Part.Syntax.Finish(template(new TemplateVariables(model)));

    private IHandlebars CreateEngine()
    {
        var handlebars = Handlebars.Create(new HandlebarsConfiguration
        {
            TextEncoder = new ValueEncoder(Part.Syntax),
            // A misspelt variable is an error at the start. Otherwise the mail would be sent with a missing value.
            ThrowOnUnresolvedBindingExpression = true,
            FormatProvider = CultureInfo.InvariantCulture,
        });
        handlebars.RegisterHelper("cut", (_, arguments) => Cut(arguments.TextAt(0), arguments.NumberAt(1)));
        handlebars.RegisterHelper("quote", (_, arguments) => Quote(arguments.TextAt(0), arguments.TextAt(1)));
        Part.Syntax.AddHelpers(handlebars);
        handlebars.RegisterHelper("is", (output, options, context, arguments) =>
        {
            if (arguments.TextAt(0) == arguments.TextAt(1))
                options.Template(output, context);
            else
                options.Inverse(output, context);
        });
        foreach (var (file, source) in sources)
        {
            if (PartialIn(file) is { } name)
                handlebars.RegisterTemplate(name, Unindented(source));
        }

        return handlebars;
    }

    private string? PartialIn(string file)
    {
        var (start, end) = (Part.Channel + "/_", $".{Part.Name}.hbs");
        return file.StartsWith(start, StringComparison.Ordinal) && file.EndsWith(end, StringComparison.Ordinal) && file.Length > start.Length + end.Length
            ? file[start.Length..^end.Length]
            : null;
    }

    /// <summary>
    /// Removes the indentation of calls of partials. Handlebars.Net indents the lines of a partial that is called from an indented line, and its
    /// writer for this does not encode values in blocks.
    /// </summary>
    private static string Unindented(string source) => IndentedCall().Replace(source, "");

    [GeneratedRegex(@"^[^\S\r\n]+(?=\{\{~?\s*#?\s*>)", RegexOptions.Multiline | RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex IndentedCall();

    private string Cut(string text, int max) => TextLimit.Cut(SafeText.Lines(text), max, Part.Syntax.LengthOf);

    /// <summary>Puts the mark before each line, so that a reader cannot mistake the text for a part of the template.</summary>
    private static string Quote(string text, string mark) =>
        string.Join('\n', SafeText.Lines(text).Split('\n').Select(line => (mark + line).TrimEnd()));
}
