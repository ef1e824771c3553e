namespace Approvals.Application.Creation;

/// <summary>The agent's API key was revoked after the request was authenticated.</summary>
public sealed class RevokedKeyException() : Exception("This API key was revoked. Ask an operator for a new key.");
