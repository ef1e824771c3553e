namespace Approvals.Http.Authentication.Tokens;

/// <summary>The feature of a request whose token was found in <see cref="ValidatedTokens"/>, so that the framework did not authenticate it.</summary>
internal sealed record ValidatedToken(Identity Identity);
