namespace Approvals.Web.PolicyEditor;

/// <summary>A setting that two operators changed in different ways.</summary>
/// <param name="Fields">The policy fields that make up the setting. The first is its name.</param>
/// <param name="Theirs">The saved fields as JSON.</param>
/// <param name="Mine">The draft's fields as JSON.</param>
/// <param name="Choice"><c>mine</c> or <c>theirs</c> if the operator has chosen.</param>
public sealed record PolicyOverlap(IReadOnlyList<string> Fields, string Theirs, string Mine, string? Choice);
