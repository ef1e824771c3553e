namespace Approvals.Http.Authentication;

/// <summary>Endpoint metadata for a protocol that has its own format for the 401 response.</summary>
public sealed record UnauthenticatedResponse(IResult Response);
