using Approvals.Application.Journal;
using Approvals.Application.Keys;
using Approvals.Domain.Principals;
using Approvals.Host.Auth.SignIn;
using Approvals.Host.Auth.Tokens;
using Approvals.Host.Configuration;
using Approvals.Host.Operations;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Options;

namespace Approvals.Host.Auth.Sessions;

/// <summary>
/// Keeps what is known of signed-in people in the database, where every node reads it. The cookie has only the id of the session, because groups and tokens
/// of the provider may be larger than the headers that a proxy accepts.
/// </summary>
public sealed class SessionTickets(
    ISessionStore store, EndedSessions ended, IDataProtectionProvider protection, IMemoryCache read, AuthOptions auth, TimeProvider time, ILogger<SessionTickets> log) : ITicketStore
{
    /// <summary>The claim in which the framework writes the key of a ticket into the cookie.</summary>
    public const string KeyClaim = "Microsoft.AspNetCore.Authentication.Cookies-SessionId";

    /// <summary>A page sends several requests at once, so the database is not asked for each.</summary>
    private static readonly TimeSpan Fresh = TimeSpan.FromSeconds(5);

    /// <summary>How long a node knows its sessions while the database does not answer.</summary>
    private static readonly TimeSpan KeepFor = TimeSpan.FromMinutes(10);

    private static readonly TimeSpan BetweenUses = TimeSpan.FromMinutes(1);

    private readonly TicketDataFormat format = new(protection.CreateProtector("session-ticket.v1"));

    public async Task<string> StoreAsync(AuthenticationTicket ticket)
    {
        var session = Session.IdOf(ticket.Properties) ?? throw new InvalidOperationException("The session has no ID.");
        await PutAsync(session, ticket);
        return session.ToString();
    }

    /// <summary>The framework calls the method with the request instead.</summary>
    public Task RenewAsync(string key, AuthenticationTicket ticket) => throw new NotSupportedException();

    /// <summary>
    /// Because the person may have been signed out or erased while the provider was asked, we do not store a session again that was removed. Only one of the
    /// release before, which has no row yet, is added.
    /// </summary>
    public async Task RenewAsync(string key, AuthenticationTicket ticket, HttpContext httpContext, CancellationToken cancellationToken)
    {
        var session = Guid.Parse(key);
        if (CookieOfEarlierVersion(httpContext) is not null)
        {
            await PutAsync(session, ticket);
            return;
        }

        // Not cancelled with the request, because a refresh token that is used up must be replaced.
        await store.RenewAsync(session, format.Protect(ticket), ticket.Properties.ExpiresUtc!.Value, CancellationToken.None);
        read.Remove(KeyOf(session));
    }

    /// <summary>The framework calls the method with the request instead.</summary>
    public Task<AuthenticationTicket?> RetrieveAsync(string key) => throw new NotSupportedException();

    public async Task<AuthenticationTicket?> RetrieveAsync(string key, HttpContext httpContext, CancellationToken cancellationToken)
    {
        // Who signs in gets a new session. With the old one the framework would go on, and copies of its cookie would be the new person's.
        if (httpContext.Features.Get<NewSession>() is not null || httpContext.Request.Path.Equals(OidcSignIn.CallbackPath, StringComparison.OrdinalIgnoreCase) || !Guid.TryParse(key, out var session))
            return null;
        try
        {
            var now = time.GetUtcNow();
            var found = await FindAsync(session, now, cancellationToken);
            if (found is null)
                return CookieOfEarlierVersion(httpContext);
            var idle = found.IdleAt(now);
            if (idle >= auth.IdleTimeout)
            {
                await ended.EndAsync(session);
                return null;
            }

            if (idle >= BetweenUses && !httpContext.Request.IsInBackground())
                await MarkUsedAsync(session, found, cancellationToken);
            // A copy, because the check at the provider changes it.
            return found.Ticket.Clone();
        }
        catch (JournalException failure)
        {
            httpContext.Features.Set(new UnreadSession(failure));
            return null;
        }
    }

    /// <summary>Who ends a session calls <see cref="EndedSessions.EndAsync"/>, which removes it.</summary>
    public Task RemoveAsync(string key)
    {
        read.Remove(KeyOf(Guid.Parse(key)));
        return Task.CompletedTask;
    }

    /// <summary>The sessions of the caller under any of their names, the last used first.</summary>
    public async Task<IReadOnlyList<SessionView>> OfCallerAsync(Caller caller, CancellationToken cancellationToken)
    {
        var found = new List<StoredSession>();
        foreach (var name in caller.Person?.NamesNow ?? [caller.Self])
            found.AddRange(await store.OfPersonAsync(DigestOf(name.Text), cancellationToken));
        // The end of a session may not be stored yet.
        found.RemoveAll(stored => ended.Contains(stored.Id));
        return [.. found.OrderByDescending(stored => stored.UsedAt).Select(stored => format.Unprotect(stored.Ticket) is { } ticket ? SessionView.Of(stored, ticket.Properties) : null).OfType<SessionView>()];
    }

    private static string DigestOf(string person) => TokenDigest.Of(person).ToHex();

    private static object KeyOf(Guid session) => (nameof(SessionTickets), session);

    /// <summary>The cookie of the release before has all that is known of the person. It counts until it expires.</summary>
    private static AuthenticationTicket? CookieOfEarlierVersion(HttpContext context)
    {
        var options = context.RequestServices.GetRequiredService<IOptionsMonitor<CookieAuthenticationOptions>>().Get(Session.Scheme);
        var ticket = options.TicketDataFormat.Unprotect(options.CookieManager.GetRequestCookie(context, options.Cookie.Name!));
        return Session.IdOf(ticket?.Properties) is null ? null : ticket;
    }

    private async Task PutAsync(Guid session, AuthenticationTicket ticket)
    {
        var person = ticket.Principal.FindFirst(SessionClaims.Self)!.Value;
        // Not cancelled with the request, because a refresh token that is used up must be replaced.
        await store.PutAsync(session, DigestOf(person), format.Protect(ticket), ticket.Properties.ExpiresUtc!.Value, CancellationToken.None);
        read.Remove(KeyOf(session));
    }

    private async Task<Found?> FindAsync(Guid session, DateTimeOffset now, CancellationToken cancellationToken)
    {
        // Because the session may have been used on another node, only the database can say that it is over.
        var known = read.Get<Found>(KeyOf(session)) is { } kept && !(kept.IdleAt(now) >= auth.IdleTimeout) ? kept : null;
        if (known is not null && (now - known.ReadAt).Duration() < Fresh)
            return known;
        try
        {
            if (await store.FindAsync(session, cancellationToken) is not { } stored || format.Unprotect(stored.Ticket) is not { } ticket)
            {
                read.Remove(KeyOf(session));
                return null;
            }

            return Keep(session, new Found(ticket, stored.Idle, now));
        }
        catch (JournalException) when (known is not null)
        {
            return known;
        }
    }

    private Found Keep(Guid session, Found found) =>
        read.Set(KeyOf(session), found, new MemoryCacheEntryOptions { AbsoluteExpirationRelativeToNow = KeepFor, Size = 1 });

    private async Task MarkUsedAsync(Guid session, Found found, CancellationToken cancellationToken)
    {
        try
        {
            await store.MarkUsedAsync(session, cancellationToken);
            Keep(session, found with { Idle = TimeSpan.Zero, ReadAt = time.GetUtcNow() });
        }
        catch (JournalException failure)
        {
            log.LogDebug("Could not record session activity: {Reason}", failure.Message);
        }
    }

    /// <param name="Idle">How long the session had not been used when it was read.</param>
    private sealed record Found(AuthenticationTicket Ticket, TimeSpan Idle, DateTimeOffset ReadAt)
    {
        public TimeSpan IdleAt(DateTimeOffset now) => Idle + (now - ReadAt);
    }
}
