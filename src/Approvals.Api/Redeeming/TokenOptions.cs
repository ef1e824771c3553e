namespace Approvals.Api.Redeeming;

/// <summary>What the settings say of tokens.</summary>
/// <param name="Issuer">The claim <c>iss</c>: <c>PublicUrl</c> without a slash at the end.</param>
/// <param name="Obstacle">Why there are no tokens; null if there are.</param>
public sealed record TokenOptions(string Issuer, TimeSpan Lifetime, string? Obstacle);
