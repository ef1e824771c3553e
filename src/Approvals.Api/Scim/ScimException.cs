namespace Approvals.Api.Scim;

/// <summary>Stops the processing of a SCIM request. <see cref="ScimAnswer"/> sends it in the form of RFC 7644, 3.12.</summary>
/// <param name="type">Tells programs what is wrong, such as <c>uniqueness</c>; null for a status that says it all.</param>
public sealed class ScimException(int status, string? type, string detail) : Exception(detail)
{
    public int Status => status;

    public string? Type => type;

    public static ScimException InvalidValue(string detail) => new(StatusCodes.Status400BadRequest, "invalidValue", detail);

    public static ScimException InvalidSyntax(string detail) => new(StatusCodes.Status400BadRequest, "invalidSyntax", detail);

    public static ScimException InvalidFilter(string detail) => new(StatusCodes.Status400BadRequest, "invalidFilter", detail);

    public static ScimException InvalidPath(string detail) => new(StatusCodes.Status400BadRequest, "invalidPath", detail);

    public static ScimException NameTaken(string detail) => new(StatusCodes.Status409Conflict, "uniqueness", detail);

    public static ScimException NotFound(string kind, string id) => new(StatusCodes.Status404NotFound, null, $"No {kind} with ID '{id}' was found.");

    public static ScimException Busy(Guid id) => new(StatusCodes.Status503ServiceUnavailable, null, $"'{id}' is being modified by another request. Retry the request.");
}
