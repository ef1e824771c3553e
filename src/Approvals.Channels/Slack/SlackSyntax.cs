using Approvals.Channels.Formatting;
using Approvals.Channels.Templates;
using Approvals.Channels.Templates.Model;
using HandlebarsDotNet;

namespace Approvals.Channels.Slack;

/// <summary>JSON for Slack, in which <c>&amp;</c>, <c>&lt;</c> and <c>&gt;</c> form mentions and links.</summary>
internal sealed class SlackSyntax : JsonSyntax
{
    public override void AddHelpers(IHandlebars handlebars)
    {
        base.AddHelpers(handlebars);
        handlebars.RegisterHelper("formatted", (output, _, arguments) => output.WriteSafeString(SlackRichText.Of(BlocksOf(arguments))));
        // Slack reads no markup in rich text, so it would display the escapes.
        handlebars.RegisterHelper("plain", (output, _, arguments) =>
            output.WriteSafeString(Escape(TextLimit.Cut(SafeText.Lines(arguments.TextAt(0)), arguments.NumberAt(1)))));
    }

    protected override string EscapeMarkup(string value) => SlackText.Escape(value);

    /// <param name="arguments">The text and its length, optionally followed by the artifacts, the warnings and the changes.</param>
    private static List<FormattedBlock> BlocksOf(Arguments arguments)
    {
        List<FormattedBlock> blocks = [];
        var hasArtifacts = arguments.Length > 2;
        if (arguments.Length > 4)
        {
            var warnings = TemplateVariables.ItemsOf<string>(arguments[3]);
            blocks.AddRange(SlackChangeBlocks.BlocksOf(warnings, TemplateVariables.ItemsOf<ChangeModel>(arguments[4])));
        }

        if (hasArtifacts)
            blocks.AddRange(SlackArtifactBlocks.BlocksOf(TemplateVariables.ItemsOf<ArtifactModel>(arguments[2])));
        if (!hasArtifacts || arguments[0] is not null)
            blocks.AddRange(Markdown.ToBlocks(arguments.TextAt(0), arguments.NumberAt(1)));
        return blocks;
    }
}
