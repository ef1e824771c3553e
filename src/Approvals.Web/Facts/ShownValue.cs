namespace Approvals.Web.Facts;

/// <summary>A value that a page may cut.</summary>
/// <param name="Folded">The longer text that the person can open in the page when the value is cut; empty when there is none.</param>
public sealed record ShownValue(string Start, int Length, string? Label, string Folded)
{
    public bool IsCut => Start.Length < Length;
}
