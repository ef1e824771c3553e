using System.Collections.Frozen;
using Approvals.Domain.Principals;
using Approvals.Http.Answers;
using Approvals.Http.Authentication;
using Approvals.Http.Authentication.Embedding;
using Approvals.Http.Authentication.Sessions;
using Approvals.Http.Binding;
using Approvals.Http.Errors;
using Approvals.Http.OpenApi;

namespace Approvals.Api.Embedding;

/// <summary>
/// Gives the server of another application a short-lived token for the person who uses that application. The server sends that person's own token, or
/// a key that the operator trusts to say who the person is (<c>Auth:ApiKeys:N:Embeds</c>). The new token lets approvers read, vote and comment, and
/// nothing else.
/// </summary>
public static class EmbedTokenEndpoints
{
    public static void MapEmbedTokens(this IEndpointRouteBuilder app) =>
        app.MapPost("/api/embed-tokens", Create).RequireCaller().WithTags("Approvals").WithName("CreateEmbedToken")
            .WithSummary("Create a short-lived token for embedded cards, for the caller or, with a trusted API key, for a specified user.")
            .Produces<EmbedTokenView>(201).ProducesProblem(ErrorKind.Forbidden);

    private static IResult Create(JsonBody<EmbedTokenBody> body, EmbedTokens tokens, TimeProvider time)
    {
        if (HolderOf(body, time.GetUtcNow()) is not { } holder)
            return new Problem(ErrorKind.Forbidden, "This API key cannot create embed tokens for users. An operator can allow it with Auth:ApiKeys:N:Embeds.");
        var lifetime = TimeSpan.FromMilliseconds(body.Value.LifetimeMs ?? EmbedTokenBody.UsualMs);
        if (body.Context.GetIdentity() is { IsSession: true } && lifetime > Session.LongestWithoutCookie)
            lifetime = Session.LongestWithoutCookie;
        var expires = time.GetUtcNow() + lifetime;
        // A token must not outlive the credential with which it was requested.
        if (body.Context.GetCallerEnd() is { } end && end < expires)
            expires = end;
        var token = tokens.Write(holder with { Scope = new EmbedScope(body.Value.ApprovalId) }, expires);
        return JsonAnswer.Of(new EmbedTokenView(token, expires.UtcDateTime), StatusCodes.Status201Created);
    }

    /// <summary>The identity is as old as the credential that proves it. What a trusted application says about a person counts as said now.</summary>
    private static Identity? HolderOf(JsonBody<EmbedTokenBody> body, DateTimeOffset now)
    {
        var (caller, shown) = (body.Caller, body.Context.GetIdentity());
        if (body.Value.User is not { } user)
            return caller.Self.IsUser ? new Identity(caller.Self, caller.Groups.ToFrozenSet(), caller.Roles & Roles.Approver) { AsOf = shown?.AsOf, SessionId = shown?.SessionId, Shown = shown?.Shown } : null;
        return body.Context.MayEmbed()
            ? new Identity(Principal.User(user), (body.Value.Groups ?? []).Select(Principal.Group).ToFrozenSet(), Roles.Approver) { AsOf = now }
            : null;
    }
}
