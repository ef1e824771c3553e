using System.Text.Json;
using Approvals.Application.Signing;
using Approvals.Http.Answers;
using Approvals.Http.Authentication;
using Approvals.Http.Binding;
using Approvals.Http.Errors;
using Approvals.Http.OpenApi;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Approvals.Api.Redeeming;

/// <summary>Gives a token for an approval, and serves what others need to trust such tokens.</summary>
public static class RedeemEndpoints
{
    public const string Discovery = "/.well-known/openid-configuration";

    public const string KeySet = "/.well-known/token-keys.json";

    private static readonly Problem CookieRefused = new(ErrorKind.Forbidden, "This endpoint does not accept cookies. Send an API key or token in the Authorization: Bearer header.");

    public static IServiceCollection AddRedeeming(this IServiceCollection services, TokenOptions options)
    {
        services.AddSingleton(options).AddSingleton<TokenKeys>().AddSingleton<ApprovalTokens>();
        // Where there are no tokens, no key is made for them.
        return options.Obstacle is null ? services.AddSingleton<SigningKeys>(provider => provider.GetRequiredService<TokenKeys>()) : services;
    }

    public static void MapRedeeming(this WebApplication app)
    {
        app.MapPost("/api/approvals/{id}/redeem", Redeem).RequireCaller().WithTags("Approvals")
            .WithName("Redeem").WithSummary("Exchanges an approval for a short-lived token. Any system that trusts this server as an OpenID Connect issuer can verify the token.")
            .ProducesProblem(ErrorKind.Superseded)
            .ProducesProblem(
                ErrorKind.Forbidden, ErrorKind.PolicyViolation, ErrorKind.NotDecided, ErrorKind.NotApproved, ErrorKind.AlreadyRedeemed, ErrorKind.ContextMismatch,
                ErrorKind.Expired, ErrorKind.Erased, ErrorKind.VersionMismatch, ErrorKind.Frozen);
        app.MapGet(Discovery, Discover).ExcludeFromDescription().AllowAnonymous();
        app.MapGet(KeySet, Keys).ExcludeFromDescription().AllowAnonymous();
    }

    private static async Task<Results<JsonAnswer<TokenView>, Problem>> Redeem(CommandRequest<RedeemBody> request, ApprovalTokens tokens) =>
        request.Context.GetIdentity() is { IsSession: true } ? CookieRefused : await tokens.ExchangeAsync(request);

    private static IResult Discover(TokenOptions options, HttpContext context)
    {
        if (options.Obstacle is { } obstacle)
            return NoTokens(obstacle);
        KeySetCaching.AllowCaching(context.Response);
        return Results.Bytes(JsonSerializer.SerializeToUtf8Bytes(DiscoveryDocument.Of(options.Issuer), RedeemJson.Default.DiscoveryDocument), JsonAnswer.ContentType);
    }

    private static async Task<IResult> Keys(TokenKeys keys, TokenOptions options, HttpContext context)
    {
        if (options.Obstacle is { } obstacle)
            return NoTokens(obstacle);
        var known = await keys.PublicAsync(context.RequestAborted);
        KeySetCaching.AllowCaching(context.Response);
        return JsonAnswer.Of(known);
    }

    private static Problem NoTokens(string obstacle) => new(ErrorKind.NotFound, $"This server cannot issue tokens because {obstacle}.");
}
