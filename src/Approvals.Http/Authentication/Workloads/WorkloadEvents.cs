using Approvals.Application.Keys;
using Approvals.Http.Authentication.Tokens;
using Approvals.Http.Errors;
using Microsoft.AspNetCore.Authentication.JwtBearer;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;

namespace Approvals.Http.Authentication.Workloads;

/// <summary>Runs before and after the JwtBearer handler of one issuer validates a token.</summary>
internal sealed class WorkloadEvents(WorkloadIssuer issuer, ISigningKeys keys, ValidatedTokens validated, TimeProvider time)
    : JwtBearerEvents
{
    public override async Task MessageReceived(MessageReceivedContext context)
    {
        if (JwtAuthentication.Read(BearerToken.Of(context.Request).ToString()) is { } token && JwtAuthentication.IsAsymmetric(token))
            await keys.RefreshAsync(string.IsNullOrEmpty(token.Kid) ? null : token.Kid);
    }

    public override Task TokenValidated(TokenValidatedContext context)
    {
        var token = (JsonWebToken)context.SecurityToken;
        var (identity, refusal) = JwtAuthentication.IsUnderstood(token)
            ? WorkloadClaims.Read(issuer, token)
            : (null, WorkloadRefusal.Invalid("it has an unsupported crit or typ header"));
        if (refusal is not null)
        {
            refusal.Report(context.HttpContext);
            context.Fail(refusal.Detail);
            return Task.CompletedTask;
        }

        identity = identity! with { Expires = JwtAuthentication.ExpiryOf(token, time.GetUtcNow()) };
        validated.Add(TokenDigest.Of(token.EncodedToken), identity);
        context.Principal = new IdentityPrincipal(identity);
        return Task.CompletedTask;
    }

    public override Task AuthenticationFailed(AuthenticationFailedContext context)
    {
        // The token may well be valid, and a 401 would end a waiting job.
        if (keys.Keys is null || (keys.IsUnreachable && context.Exception is SecurityTokenSignatureKeyNotFoundException))
        {
            var outage = WorkloadRefusal.NoKeys(issuer.Name);
            outage.Report(context.HttpContext);
            context.Fail(new ProblemException(new Problem(ErrorKind.Unavailable, outage.Detail) { RetryAfter = 5 }));
            return Task.CompletedTask;
        }

        var refusal = context.Exception switch
        {
            SecurityTokenInvalidLifetimeException => WorkloadRefusal.Expired,
            SecurityTokenInvalidSignatureException => WorkloadRefusal.Invalid($"it is not signed with a known key of {issuer.Name}"),
            var other => WorkloadRefusal.Invalid($"its validation failed with {other.GetType().Name}"),
        };
        refusal.Report(context.HttpContext);
        return Task.CompletedTask;
    }
}
