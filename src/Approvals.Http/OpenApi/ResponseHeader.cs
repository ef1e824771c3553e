namespace Approvals.Http.OpenApi;

/// <param name="Status">A status code, or <c>default</c> for those that are not described.</param>
public sealed record ResponseHeader(string Status, string Name, string Description)
{
    /// <summary>The description of an ETag.</summary>
    public const string Version = "The version of the approval, in quotes.";
}
