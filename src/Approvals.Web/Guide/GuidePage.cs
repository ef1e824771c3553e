namespace Approvals.Web.Guide;

public sealed record GuidePage
{
    /// <summary>The last part of its address, such as <c>user-guide</c>.</summary>
    public required string Name { get; init; }

    /// <summary>A short title for the table of contents.</summary>
    public required string Title { get; init; }

    /// <summary>A sentence for the table of contents.</summary>
    public required string Summary { get; init; }

    public required Lazy<string> Rendered { get; init; }

    /// <summary>The document, with addresses that are right below the path of <c>PublicUrl</c>.</summary>
    public string Html => Rendered.Value;

    public required IReadOnlyList<GuideSection> Sections { get; init; }

    /// <summary>Whether the table of contents lists the page under "Reference".</summary>
    public bool IsReference { get; init; }
}
