using System.Security.Claims;
using Approvals.Application.Journal;
using Approvals.Domain.People;
using Approvals.Domain.Principals;
using Approvals.Host.Api.Errors;
using Approvals.Host.Auth.Sessions;
using Approvals.Host.Embed;
using Approvals.Host.Operations;
using Microsoft.AspNetCore.Authentication;

namespace Approvals.Host.Auth;

/// <summary>
/// Stores who calls for the endpoints, after the framework has authenticated the request. Missing and invalid credentials are not refused here, because
/// some endpoints need none: <see cref="CallerAuthorization"/> refuses them at the others. The session cookie changes something only when one of our own
/// pages sent the request.
/// </summary>
public sealed class CallerMiddleware(RequestDelegate next, ICurrentRights newest, EndedSessions ended, Origins origins, RoleGrants grants)
{
    public async Task InvokeAsync(HttpContext context)
    {
        // The framework stores only successful results. Asking again returns the same result, and does not check the credential a second time.
        var result = context.Features.Get<IAuthenticateResultFeature>()?.AuthenticateResult ?? await context.AuthenticateAsync();
        var refusal = result.Failure is { } failure ? RefusalOf(context.Features.Get<UnreadSession>()?.Failure ?? failure, context.Request) : await AcceptAsync(context, result);
        await (refusal?.ExecuteAsync(context) ?? next(context));
    }

    /// <summary>Returns null for an invalid credential, with which the request continues without a caller.</summary>
    private static Problem? RefusalOf(Exception failure, HttpRequest request) => failure switch
    {
        ProblemException refused => refused.Problem,
        JournalException when !request.IsProbe() => Problems.CredentialUnknown,
        _ => null,
    };

    /// <summary>Returns why the credential is not accepted for this request; null when it is, and when there is none.</summary>
    private async ValueTask<Problem?> AcceptAsync(HttpContext context, AuthenticateResult result)
    {
        var identity = result.Principal is IdentityPrincipal { Proven: var proven } ? proven : Session.IdentityOf(result.Principal, result.Properties);
        if (identity is null)
            return null;
        if (identity.Self.IsUser && !ended.IsKnown)
            return context.Request.IsProbe() ? null : Problems.CredentialUnknown;
        if (identity.Self.IsUser && ended.Contains(identity))
        {
            // Forms on the sign-in page must not be bound to the person who was signed out.
            context.User = new ClaimsPrincipal(new ClaimsIdentity());
            // Another token of the same issuer would be refused too, so the holder has to learn why.
            return identity is { IsSession: false, IssuedAt: null } && context.Request.IsApiCall() ? Problems.Undated : null;
        }

        if (identity.Scope?.Allows(context.Request) == false)
            return EmbedScope.Refusal;
        if (identity.IsSession && IsForged(context.Request))
            return Problems.CrossSite;
        if (identity.IsSession)
            newest.Record(identity, result.Properties?.IssuedUtc ?? DateTimeOffset.UnixEpoch);
        Person? person = null;
        try
        {
            person = identity.Self.IsUser ? await newest.IdentifyAsync(identity, context.RequestAborted) : null;
        }
        catch (JournalException unknown)
        {
            return RefusalOf(unknown, context.Request);
        }

        // Whoever has left the company is nobody here, whatever their credentials say until they expire.
        if (person is { IsActive: false })
        {
            context.User = new ClaimsPrincipal(new ClaimsIdentity());
            return context.Request.IsApiCall() ? Problems.HasLeft : null;
        }

        Store(context, identity, identity is { IsSession: false, Scope: null } ? Channel.Api : Channel.Web, person);
        return null;
    }

    /// <summary>
    /// True when a request that changes something did not come from one of our own pages. Outside the API, a request without the headers for its
    /// origin is accepted, because older browsers send none and forms have an antiforgery token.
    /// </summary>
    private bool IsForged(HttpRequest request)
    {
        if (request.IsRead() || HttpMethods.IsOptions(request.Method) || origins.IsFromOwnPage(request))
            return false;
        return request.IsApiCall() || request.Headers.ContainsKey("Sec-Fetch-Site") || request.Headers.ContainsKey("Origin");
    }

    private void Store(HttpContext context, Identity identity, Channel channel, Person? person)
    {
        var now = newest.WithCurrentGroups(identity with { PersonId = person?.Id });
        // Worked out from the groups of this moment, because whoever has left a group has lost the roles that it gives. A token for cards gives no more than it says.
        if (now.Scope is null && (now.Roles | grants.Of(now.Self, now.Groups)) is var roles && roles != now.Roles)
            now = now with { Roles = roles };
        context.SetIdentity(now);
        context.SetCaller(now.ToCaller(channel, AddressOf(context)) with { Person = person });
        context.SetCallerEnd(now.Expires);
        if (now.Scope is { } scope)
            context.Features.Set(scope);
        if (now.MayEmbed)
            context.SetMayEmbed();
    }

    /// <summary>The address of whoever sent the request; null when it is not known.</summary>
    internal static string? AddressOf(HttpContext context)
    {
        var address = context.Connection.RemoteIpAddress;
        return (address is { IsIPv4MappedToIPv6: true } ? address.MapToIPv4() : address)?.ToString();
    }
}
