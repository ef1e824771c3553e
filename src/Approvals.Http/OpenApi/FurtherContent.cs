namespace Approvals.Http.OpenApi;

/// <summary>A second form of an answer.</summary>
/// <param name="Status">A status code, or <c>default</c> for those that are not described.</param>
/// <param name="Schema">The name of a schema of the document; null: the content is text.</param>
public sealed record FurtherContent(string Status, string Description, string ContentType, string? Schema);
