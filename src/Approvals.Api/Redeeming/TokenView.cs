namespace Approvals.Api.Redeeming;

/// <param name="Token">A JWT, signed with RS256.</param>
public sealed record TokenView(string Token, DateTimeOffset ExpiresAt)
{
    /// <summary>Only the end, because the text of a record would contain the token.</summary>
    public override string ToString() => $"{nameof(TokenView)} until {ExpiresAt:O}";
}
