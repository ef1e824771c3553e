namespace Approvals.Web.Facts;

/// <summary>A text that a page may cut in its middle.</summary>
/// <param name="End">The end of a text that is cut; empty when the text is whole.</param>
/// <param name="Length">The length of the whole text in characters (UTF-16).</param>
public sealed record ShownText(string Start, string End, int Length)
{
    public bool IsCut => Start.Length + End.Length < Length;
}
