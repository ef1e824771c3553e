namespace Approvals.Channels.Templates;

/// <summary>One of the texts that a channel needs for each message, such as the HTML of a mail.</summary>
public sealed record TemplatePart(string Channel, string Name, Syntax Syntax)
{
    public static IReadOnlyList<TemplatePart> All => [.. ChannelTypes.All.SelectMany(type => type.TemplateParts)];

    /// <summary>Returns the text that a reader sees in the rendered part. Null if the part never offers Approve.</summary>
    public Func<string, string>? VisibleText { get; init; }

    /// <summary>The path of a template below <c>Templates:Directory</c>, such as <c>email/approval-requested.html.hbs</c>.</summary>
    public string FileOf(string template) => $"{Channel}/{template}.{Name}.hbs";

    public override string ToString() => $"{Channel} {Name}";
}
