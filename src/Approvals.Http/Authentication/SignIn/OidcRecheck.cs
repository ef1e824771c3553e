using System.Globalization;
using System.Security.Claims;
using System.Text.Json;
using Approvals.Application;
using Approvals.Application.Callers;
using Approvals.Application.Journal;
using Approvals.Domain.Principals;
using Approvals.Http.Authentication.Sessions;
using Approvals.Http.Authentication.Tokens;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.AspNetCore.Authentication.OpenIdConnect;
using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Options;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;
using Microsoft.IdentityModel.Tokens;

namespace Approvals.Http.Authentication.SignIn;

/// <summary>
/// Asks the provider again who a signed-in person is, because a person who was locked out there, or left a group, must not go on deciding here. What
/// the cookie says is at most five minutes old while the provider answers with an ID token, an hour when it answers without one, and half an hour when it
/// does not answer. Without a refresh token the provider cannot be asked, so the session lasts one hour instead of eight. A refused refresh token ends
/// this session and takes nothing away elsewhere, because it may only have expired.
/// </summary>
public sealed class OidcRecheck(
    OidcOptions oidc, ClaimReader claims, SessionRenewals renewals, CallerResolver callers, IMemoryCache answers, TimeProvider time, ILogger<OidcRecheck> log,
    TimeLimits? timeLimits = null)
{
    public static readonly TimeSpan Interval = TimeSpan.FromMinutes(5);
    public static readonly TimeSpan MaxAgeWithoutAnswer = TimeSpan.FromMinutes(30);
    public static readonly TimeSpan LifetimeWithoutCheck = TimeSpan.FromHours(1);

    private const string RefreshToken = "refresh_token";
    private const string IdToken = "id_token";
    private const string CheckedAt = "checked_at";

    /// <summary>Set while nobody knows whether the provider has used up the refresh token, because its answer got lost.</summary>
    private const string Unanswered = "unanswered";

    private readonly Lock starting = new();

    /// <summary>Starts a session. Of what the provider sent it keeps the refresh token, and the ID token with which the person signs out there.</summary>
    public static Task Begin(TicketReceivedContext context, TimeProvider time)
    {
        var properties = context.Properties!;
        var now = time.GetUtcNow();
        Remember(properties, properties.GetTokenValue(RefreshToken), properties.GetTokenValue(IdToken), now);
        properties.IsPersistent = true;
        properties.AllowRefresh = false;
        properties.ExpiresUtc = now + (properties.GetTokenValue(RefreshToken) is null ? LifetimeWithoutCheck : Session.Lifetime);
        return Task.CompletedTask;
    }

    /// <summary>Runs whenever a session cookie is read.</summary>
    public async Task ValidateAsync(CookieValidatePrincipalContext context)
    {
        if (context.Properties.GetTokenValue(RefreshToken) is null || Age(context.Properties) is not { } age || age < Interval)
            return;
        // Whoever has the copy of a cookie must not get new tokens from the provider after the session has ended.
        if (await MayHaveEndedAsync(context))
            return;
        var session = Session.IdOf(context.Properties)!.Value;
        var answer = await RenewOnceAsync(session, context.Principal!, context.Properties, context.HttpContext);
        // The person may have signed out or in again meanwhile. Then this answer must not replace the newer cookie.
        if (await MayHaveEndedAsync(context))
            return;

        switch (answer)
        {
            case (Outcome.Valid, { } fresh):
                context.ReplacePrincipal(fresh.Principal);
                context.Properties.StoreTokens(fresh.Properties.GetTokens());
                // ShouldRenew is not used, because it would also move the end of the session.
                await context.HttpContext.SignInAsync(Session.Scheme, fresh.Principal, context.Properties);
                break;
            case (Outcome.Unknown or Outcome.NotAsked, _) when age < MaxAgeWithoutAnswer:
                break;
            case (Outcome.NotAsked, _):
                // Only this request has no caller. The session goes on, because the provider may still say that it holds.
                context.RejectPrincipal();
                break;
            default:
                context.RejectPrincipal();
                // Not only the cookie, because tokens for embedded cards were perhaps made with it.
                await Session.EndAsync(context.HttpContext);
                break;
        }
    }

    /// <summary>Asks about the person of a browser session for another credential. The browser finds the answer later.</summary>
    /// <returns>The person, with the age of the provider's answer. No person if the provider refused or could not be asked.</returns>
    public async Task<(ClaimsPrincipal? Person, TimeSpan Age, bool IsRefused)> AskAsync(
        Guid session, AuthenticationTicket ticket, HttpContext context)
    {
        if (ticket.Properties.GetTokenValue(RefreshToken) is null || Age(ticket.Properties) is not { } age)
            return default;
        if (age < Interval)
            return (ticket.Principal, age, false);
        var (outcome, fresh) = await RenewOnceAsync(session, ticket.Principal, ticket.Properties, context);
        return outcome == Outcome.Valid
            ? (fresh!.Principal, Age(fresh.Properties) ?? age, false)
            : (null, age, outcome is Outcome.Refused or Outcome.Another);
    }

    /// <summary>The cookie need not be rejected then, because <see cref="CallerMiddleware"/> refuses every credential that has ended.</summary>
    private async Task<bool> MayHaveEndedAsync(CookieValidatePrincipalContext context)
    {
        try
        {
            return Session.IdentityOf(context.Principal, context.Properties) is { } identity && (await callers.ResolveAgainAsync(identity)).Caller is null;
        }
        catch (JournalException)
        {
            return true;
        }
    }

    private static void Remember(AuthenticationProperties properties, string? refreshToken, string? idToken, DateTimeOffset now)
    {
        var kept = new List<AuthenticationToken> { new() { Name = CheckedAt, Value = now.ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture) } };
        if (refreshToken is not null)
            kept.Add(new() { Name = RefreshToken, Value = refreshToken });
        if (idToken is not null)
            kept.Add(new() { Name = IdToken, Value = idToken });
        properties.StoreTokens(kept);
    }

    private TimeSpan? Age(AuthenticationProperties properties) =>
        long.TryParse(properties.GetTokenValue(CheckedAt), NumberStyles.None, CultureInfo.InvariantCulture, out var seconds)
            ? time.GetUtcNow() - DateTimeOffset.FromUnixTimeSeconds(seconds)
            : null;

    private Task<(Outcome Outcome, AuthenticationTicket? Fresh)> RenewOnceAsync(
        Guid session, ClaimsPrincipal person, AuthenticationProperties properties, HttpContext context)
    {
        // A copy, because the request may have ended before the provider answers.
        var shown = new AuthenticationTicket(person, properties.Clone(), Session.Scheme);
        var options = context.RequestServices.GetRequiredService<IOptionsMonitor<OpenIdConnectOptions>>().Get(OidcSignIn.Scheme);
        // Several requests of one page come at the same time. They share one answer.
        lock (starting)
        {
            if (answers.TryGetValue(KeyOf(session), out Task<(Outcome, AuthenticationTicket?)>? known) && known is not null)
                return known;
            var renewing = Task.Run(() => RenewAsync(session, shown, options));
            return answers.Set(KeyOf(session), renewing, new MemoryCacheEntryOptions { AbsoluteExpirationRelativeToNow = TimeSpan.FromMinutes(1), Size = 1 });
        }
    }

    private static object KeyOf(Guid session) => (nameof(OidcRecheck), session);

    private async Task<(Outcome Outcome, AuthenticationTicket? Fresh)> RenewAsync(Guid session, AuthenticationTicket shown, OpenIdConnectOptions options)
    {
        if (await renewals.ReserveAsync(session) is not { } reserved)
        {
            lock (starting)
                answers.Remove(KeyOf(session));
            return (Outcome.NotAsked, null);
        }

        // The refresh token of the cookie was used if another node has asked since, or if the browser never got the newer cookie.
        var last = reserved.Last is { } stored && Age(stored.Properties) <= Age(shown.Properties) ? stored : shown;
        var answer = await AskAsync(last, options);
        await renewals.ReleaseAsync(reserved, answer.Fresh);
        return answer;
    }

    /// <summary>Asks the provider, unless the last answer is recent.</summary>
    private async Task<(Outcome Outcome, AuthenticationTicket? Fresh)> AskAsync(AuthenticationTicket last, OpenIdConnectOptions options)
    {
        if (Age(last.Properties) < Interval)
            return (Outcome.Valid, last);
        var token = last.Properties.GetTokenValue(RefreshToken)!;
        AuthenticationTicket? kept = null;
        try
        {
            using var limit = new CancellationTokenSource((timeLimits ?? TimeLimits.Standard).Scale(TimeSpan.FromSeconds(5)));
            var provider = await options.ConfigurationManager!.GetConfigurationAsync(limit.Token);
            kept = last.Clone();
            kept.Properties.SetString(Unanswered, "true");
            using var first = await options.Backchannel.PostAsync(provider.TokenEndpoint, Form(token, oidc.Scopes), limit.Token);
            // Some providers give a new ID token only for the scope openid. One that granted less than was asked for refuses the same scopes now, and has not
            // used the refresh token (RFC 6749, 6).
            using var answer = await ErrorOfAsync(first, limit.Token) == "invalid_scope" ? await options.Backchannel.PostAsync(provider.TokenEndpoint, Form(token, []), limit.Token) : first;
            // Only the error invalid_grant means that the session is over (RFC 6749, 5.2). A wrong client secret or an outage says nothing about it.
            if (await ErrorOfAsync(answer, limit.Token) == "invalid_grant")
                return (Outcome.Refused, null);
            // With any other of these answers the provider has not used the refresh token.
            if ((int)answer.StatusCode is >= 400 and < 500)
                kept = null;
            answer.EnsureSuccessStatusCode();
            var body = JsonElement.Parse(await answer.Content.ReadAsStringAsync(limit.Token));
            token = Text(body, RefreshToken) ?? token;
            // The refresh token before it may be used up, even if the provider does not say after this who the person is.
            kept = last.Clone();
            kept.Properties.UpdateTokenValue(RefreshToken, token);
            kept.Properties.SetString(Unanswered, null);
            var now = time.GetUtcNow();
            // An answer to a refresh token may lack the ID token (OpenID Connect Core, 12.2).
            var idToken = Text(body, IdToken) ?? last.Properties.GetTokenValue(IdToken);
            if (Text(body, IdToken) is null && SessionClaims.Read(last.Principal)?.AsOf > now - LifetimeWithoutCheck)
                return (Outcome.Valid, TicketOf(last.Principal, token, idToken, now));
            var identity = await IdentityAsync(body, provider, options, limit.Token);
            if (identity is null || !IsSamePerson(identity, SessionClaims.Read(last.Principal)))
                return (Outcome.Another, null);
            if (identity.ShownGroups == ShownGroups.LeftOut)
                identity = await identity.WithKnownGroupsAsync(callers, limit.Token);
            return (Outcome.Valid, TicketOf(SessionClaims.Of(identity with { AsOf = now }), token, idToken, now));
        }
        catch (Exception fault)
        {
            log.LogWarning("Could not revalidate a session with the identity provider: {Reason}", fault.GetBaseException().Message);
            var wasNotSent = fault is HttpRequestException { HttpRequestError: HttpRequestError.ConnectionError or HttpRequestError.NameResolutionError or HttpRequestError.SecureConnectionError }
                && kept?.Properties.GetString(Unanswered) is not null;
            return (Outcome.Unknown, wasNotSent ? null : kept);
        }
    }

    /// <summary>Somebody who has got another name since is the same person.</summary>
    private static bool IsSamePerson(Identity now, Identity? before) =>
        now.Self == before?.Self || (now.Shown is { } shown && (shown.Issuer, shown.Subject) == (before?.Shown?.Issuer, before?.Shown?.Subject));

    private static async Task<string?> ErrorOfAsync(HttpResponseMessage answer, CancellationToken cancellationToken) =>
        (int)answer.StatusCode is 400 or 401 ? Text(JsonElement.Parse(await answer.Content.ReadAsStringAsync(cancellationToken)), "error") : null;

    private static AuthenticationTicket TicketOf(ClaimsPrincipal person, string refreshToken, string? idToken, DateTimeOffset checkedAt)
    {
        var ticket = new AuthenticationTicket(person, Session.Scheme);
        Remember(ticket.Properties, refreshToken, idToken, checkedAt);
        return ticket;
    }

    private FormUrlEncodedContent Form(string token, IReadOnlyList<string> scopes)
    {
        var form = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["grant_type"] = RefreshToken,
            [RefreshToken] = token,
            ["client_id"] = oidc.ClientId,
        };
        if (oidc.ClientSecret is { } secret)
            form["client_secret"] = secret;
        if (scopes.Count > 0)
            form["scope"] = string.Join(' ', scopes);
        return new FormUrlEncodedContent(form);
    }

    private async Task<Identity?> IdentityAsync(
        JsonElement answer, OpenIdConnectConfiguration provider, OpenIdConnectOptions options, CancellationToken cancellationToken)
    {
        if (Text(answer, IdToken) is not { } token)
            return null;
        var parameters = options.TokenValidationParameters.Clone();
        parameters.ValidIssuer = provider.Issuer;
        parameters.IssuerSigningKeys = provider.SigningKeys;
        parameters.ValidAudience = oidc.ClientId;
        var valid = await options.TokenHandler.ValidateTokenAsync(token, parameters);
        if (valid.Exception is SecurityTokenInvalidSignatureException)
        {
            // The provider may sign with a new key. Its keys are read again before the next check, and the session goes on until then.
            options.ConfigurationManager!.RequestRefresh();
            throw new SecurityTokenInvalidSignatureException("The ID token is not signed with any of the identity provider's known keys.");
        }

        if (!valid.IsValid)
            return null;
        var user = Text(answer, "access_token") is { } access && !string.IsNullOrEmpty(provider.UserInfoEndpoint)
            ? await UserAsync(access, provider.UserInfoEndpoint, options.Backchannel, cancellationToken)
            : (JsonElement?)null;
        return OidcSignIn.ClaimsOf(((JsonWebToken)valid.SecurityToken).EncodedPayload, user) is { } known ? claims.Read(known) : null;
    }

    private static async Task<JsonElement> UserAsync(string access, string endpoint, HttpClient client, CancellationToken cancellationToken)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, endpoint) { Headers = { Authorization = new("Bearer", access) } };
        using var answer = await client.SendAsync(request, cancellationToken);
        answer.EnsureSuccessStatusCode();
        var text = await answer.Content.ReadAsStringAsync(cancellationToken);
        // A provider may sign the answer (OpenID Connect Core, 5.3.2). It comes from the provider itself over TLS, so the signature proves nothing more, and the
        // framework does not check it at the sign-in either.
        return JsonElement.Parse(answer.Content.Headers.ContentType?.MediaType == "application/jwt" ? Base64UrlEncoder.Decode(new JsonWebToken(text).EncodedPayload) : text);
    }

    private static string? Text(JsonElement body, string name) =>
        body.TryGetProperty(name, out var value) && value.ValueKind == JsonValueKind.String ? value.GetString() : null;

    private enum Outcome
    {
        Valid,

        /// <summary>The refresh token has expired or was revoked, or the person was locked out.</summary>
        Refused,

        /// <summary>The answer is about another person, or does not say who has lost the session.</summary>
        Another,
        Unknown,

        /// <summary>The database did not answer, or other nodes were asking for too long.</summary>
        NotAsked,
    }
}
