namespace Approvals.Web.Guide;

/// <summary>A heading of a document with the text below it.</summary>
/// <param name="Anchor">The fragment of its address.</param>
public sealed record GuideSection(string Anchor, int Level, string Heading, string Text);
