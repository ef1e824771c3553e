using System.Net;
using Approvals.Channels.Formatting;
using Approvals.Channels.Templates;
using HandlebarsDotNet;

namespace Approvals.Channels.Email;

/// <summary>The HTML body of an email.</summary>
internal sealed class HtmlSyntax : Syntax
{
    public override string Encode(string value) => WebUtility.HtmlEncode(SafeText.Lines(value));

    public override string Finish(string text) => text.Trim() + "\n";

    public override void AddHelpers(IHandlebars handlebars) => handlebars.RegisterHelper(
        "markdown", (output, _, arguments) => output.WriteSafeString(Markdown.ToHtml(arguments.TextAt(0), arguments.NumberAt(1))));
}
