using Markdig;
using Markdig.Extensions.AutoLinks;
using Markdig.Extensions.EmphasisExtras;
using Markdig.Extensions.TaskLists;
using Markdig.Helpers;
using Markdig.Parsers;
using Markdig.Parsers.Inlines;

namespace Approvals.Channels.Formatting.Parsing;

/// <summary>
/// The Markdown of descriptions and comments, for all channels. A sign is markup only where it cannot be part of the content. In doubt the
/// sign stays: a leftover asterisk is harmless, but 340 in place of 3*40 changes what the reader approves.
/// </summary>
internal static class MarkdownDialect
{
    /// <summary>A link to a line of a request can have a host such as <c>localhost</c>.</summary>
    private static readonly AutoLinkOptions AnyHost = new() { AllowDomainWithoutPeriod = true };

    public static MarkdownPipeline WithoutTables { get; } = Builder().Build();

    public static MarkdownPipeline WithTables { get; } = Builder().UsePipeTables().Build();

    /// <summary>Finds the blocks and leaves their text unparsed.</summary>
    public static MarkdownPipeline OnlyBlocks { get; } = WithoutInlines();

    private static MarkdownPipelineBuilder Builder()
    {
        var builder = BlockBuilder();
        builder.InlineParsers.Replace<EmphasisInlineParser>(new WordEmphasisParser());
        builder.InlineParsers.Replace<EscapeInlineParser>(new BackslashParser());
        builder.InlineParsers.InsertBefore<LinkInlineParser>(new CheckBoxParser());
        // HTML is shown as text, and so are its entities.
        builder.InlineParsers.TryRemove<HtmlEntityParser>();
        builder.DocumentProcessed += LiteralLinks.Restore;
        builder.DocumentProcessed += LiteralLists.Restore;
        return builder.UseAutoLinks(AnyHost).UseTaskLists().UseEmphasisExtras(EmphasisExtraOptions.Strikethrough);
    }

    private static MarkdownPipelineBuilder BlockBuilder()
    {
        var builder = new MarkdownPipelineBuilder().DisableHtml();
        builder.BlockParsers.Replace<QuoteBlockParser>(new QuoteParser());
        builder.BlockParsers.Replace<ThematicBreakParser>(new RuleParser());
        builder.BlockParsers.Replace<ListBlockParser>(new ListParser());
        return builder;
    }

    private static MarkdownPipeline WithoutInlines()
    {
        var builder = BlockBuilder();
        builder.InlineParsers.Clear();
        return builder.Build();
    }

    /// <summary>A cron schedule has five fields, so it differs from the rule <c>* * *</c>.</summary>
    private static bool IsSchedule(StringSlice line) => line.Match("* * ") && line.AsSpan().TrimEnd().Count(' ') >= 4;

    /// <summary>In <c>&gt;=2.1</c> and <c>&gt;50%</c>, the sign is a comparison.</summary>
    private sealed class QuoteParser : QuoteBlockParser
    {
        public override BlockState TryOpen(BlockProcessor processor) =>
            IsAttached(processor.Line) ? BlockState.None : base.TryOpen(processor);

        public override BlockState TryContinue(BlockProcessor processor, Markdig.Syntax.Block block) =>
            IsAttached(processor.Line) ? BlockState.None : base.TryContinue(processor, block);

        private static bool IsAttached(StringSlice line) => line.AsSpan() is ['>', not (' ' or '\t' or '>'), ..];
    }

    private sealed class RuleParser : ThematicBreakParser
    {
        public override BlockState TryOpen(BlockProcessor processor) =>
            IsSchedule(processor.Line) ? BlockState.None : base.TryOpen(processor);
    }

    private sealed class ListParser : ListBlockParser
    {
        public override BlockState TryOpen(BlockProcessor processor) =>
            IsSchedule(processor.Line) ? BlockState.None : base.TryOpen(processor);
    }

    /// <summary>A check box is the first word of a list item. Markdig alone also finds one in <c>cells[x]</c>.</summary>
    private sealed class CheckBoxParser : TaskListInlineParser
    {
        public override bool Match(InlineProcessor processor, ref StringSlice slice) =>
            processor.Inline is null && slice.PeekChar("[x]".Length).IsWhiteSpaceOrZero() && base.Match(processor, ref slice);
    }
}
