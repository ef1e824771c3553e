using System.Text.Json;
using Approvals.Application.Commands;
using Approvals.Application.NamedPolicies;
using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Http.Answers;
using Approvals.Http.Binding;
using Approvals.Http.Errors;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Approvals.Api.Redeeming;

/// <summary>Exchanges approvals for tokens.</summary>
public sealed class ApprovalTokens(
    ApprovalCommandService approvals, IApprovalReader reader, NamedPolicyService policies, TokenKeys keys, TokenOptions options, InFlightRequests inFlight)
{
    public async Task<Results<JsonAnswer<TokenView>, Problem>> ExchangeAsync(CommandRequest<RedeemBody> request)
    {
        using var entered = inFlight.Enter(request.Key, request.Id);
        var (caller, body, cancellationToken) = (request.Caller, request.Body, request.Context.RequestAborted);
        if (await reader.FindAsync(request.Id, caller, cancellationToken) is not { } approval)
            return Problems.NotFound;
        if (options.Obstacle is { } obstacle)
            return new Problem(ErrorKind.PolicyViolation, $"This server cannot issue tokens because {obstacle}. Ask an operator to update the configuration.");
        var terms = approval.Request.Policy is { } policy ? await policies.RedemptionTermsAsync(policy, cancellationToken) : null;
        var command = new ApprovalCommand.Redeem(caller, body.Audience!)
        {
            Key = request.Key,
            IfMatch = request.IfMatch,
            ContextHash = body.ContextHash,
            IsAudienceAllowed = terms?.Allows(body.Audience!) == true,
            AllowedCauses = terms?.AllowedCauses(),
            TokenId = Guid.NewGuid(),
            KeyId = (await keys.SignerAsync(cancellationToken)).Public.Kid,
            LifetimeMs = (long)options.Lifetime.TotalMilliseconds,
        };
        var result = await approvals.SendAsync(request.Id, command, cancellationToken);
        if (result.Refusal is { } refusal)
            return Problems.Of(refusal, result.Approval);
        var redeemed = (Approval.Decided)result.Approval!;
        // An entity that was loaded before a restore was recorded accepts the redemption.
        if (redeemed.RestoredAt is not null)
            return Problems.Of(Refusal.Expired(redeemed), redeemed);
        return JsonAnswer.Of(await WriteAsync(redeemed, body.Audience!, cancellationToken));
    }

    /// <summary>Writes the token of a redemption, with the key that the redemption names: a signature of RS256 is the same each time.</summary>
    private async Task<TokenView> WriteAsync(Approval.Decided approval, string audience, CancellationToken cancellationToken)
    {
        var redemption = approval.RedemptionFor(audience)!;
        var signer = await keys.SignerAsync(redemption.KeyId, cancellationToken);
        var claims = JsonSerializer.SerializeToUtf8Bytes(TokenClaims.Of(approval, redemption, options.Issuer), RedeemJson.Default.TokenClaims);
        return new TokenView(signer.Sign(claims, "JWT"), redemption.ExpiresAt);
    }
}
