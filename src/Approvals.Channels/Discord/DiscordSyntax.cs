using Approvals.Channels.Templates;
using HandlebarsDotNet;

namespace Approvals.Channels.Discord;

/// <summary>JSON for Discord, which reads Markdown in every string.</summary>
internal sealed class DiscordSyntax : JsonSyntax
{
    public override int LengthOf(string value) => DiscordMarkdown.LengthOf(value);

    public override void AddHelpers(IHandlebars handlebars)
    {
        handlebars.RegisterHelper("markdown", (output, _, arguments) =>
            output.WriteSafeString(Escape(DiscordMarkdown.From(arguments.TextAt(0), arguments.NumberAt(1)))));
        handlebars.RegisterHelper("code", (output, _, arguments) =>
            output.WriteSafeString(Escape(DiscordMarkdown.Verbatim(arguments.TextAt(0)))));
        // Markdown escapes would change a URL.
        handlebars.RegisterHelper("url", (output, _, arguments) =>
            output.WriteSafeString(Escape(new Uri(arguments.TextAt(0)).AbsoluteUri)));
    }

    protected override string EscapeMarkup(string value) => DiscordMarkdown.Escape(value);
}
