using System.Text.Json;
using Approvals.Channels.GitHub;
using Approvals.Host.Api.Answers;
using Approvals.Host.Api.Binding;
using Approvals.Host.Api.Errors;
using Microsoft.Extensions.Caching.Memory;

namespace Approvals.Host.Api.Inbound;

/// <summary>
/// Receives the events of GitHub. The signature over the raw body is the only credential. GitHub is told that an event has arrived when its request is committed;
/// what it counts as failed, <see cref="LostEvents"/> fetches again.
/// </summary>
internal static class GitHubEndpoints
{
    private static readonly Problem Forged = new(ErrorKind.Unauthenticated, "The call carries no valid signature of GitHub.");
    private static readonly Problem Malformed = new(ErrorKind.InvalidRequest, "The body is not what GitHub sends.");
    private static readonly Problem NoApp = new(ErrorKind.NotFound, "The service is no GitHub App: Integrations:GitHub is not set.");

    /// <summary>Below the 10 seconds after which GitHub hangs up.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(9);

    /// <summary>Because callers must not use up the calls that GitHub allows the app, we keep its name.</summary>
    private static readonly MemoryCacheEntryOptions ForAMinute = new() { AbsoluteExpirationRelativeToNow = TimeSpan.FromMinutes(1), Size = 1 };

    public static void MapGitHub(this IEndpointRouteBuilder app)
    {
        app.MapPost("/api/github/webhooks", Take).ExcludeFromDescription();
        app.MapGet("/api/github/app", ShowApp).RequireCaller().ExcludeFromDescription();
    }

    /// <summary>Tells <c>approvals github attach</c> which of the apps of a repository this service is.</summary>
    private static async Task<IResult> ShowApp(HttpContext context, GitHubOptions options, IMemoryCache cache, TimeProvider time)
    {
        if (!options.IsConfigured)
            return NoApp;
        if (cache.Get<GitHubAppView>(typeof(GitHubAppView)) is { } known)
            return JsonAnswer.Of(known);
        using var limit = new CancellationTokenSource(Timeout, time);
        try
        {
            var app = await context.RequestServices.GetRequiredService<GitHubApi>().AppAsync(limit.Token);
            return JsonAnswer.Of(cache.Set(typeof(GitHubAppView), new GitHubAppView(app.Slug), ForAMinute));
        }
        catch (Exception failure) when (failure is GitHubException or HttpRequestException or OperationCanceledException)
        {
            return new Problem(ErrorKind.Unavailable, $"GitHub's API did not say which app this is. {failure.Message}") { RetryAfter = 1 };
        }
    }

    private static async Task<IResult> Take(HttpContext context, GitHubOptions options, TimeProvider time)
    {
        var headers = context.Request.Headers;
        if (options is not { IsConfigured: true, WebhookSecret: { } secret } || await SignedBody.ReadAsync(context.Request) is not { } body
            || !GitHubSignature.IsValid(secret, body, headers["X-Hub-Signature-256"]))
            return Forged;
        using var limit = new CancellationTokenSource(Timeout, time);
        try
        {
            var refusal = await context.RequestServices.GetRequiredService<DeploymentRequests>().TakeAsync(headers["X-GitHub-Event"], body, limit.Token);
            return refusal is null ? Results.Accepted() : Problems.Of(refusal, null);
        }
        catch (JsonException)
        {
            return Malformed;
        }
        catch (Exception failure) when (failure is GitHubException or HttpRequestException or OperationCanceledException)
        {
            return new Problem(ErrorKind.Unavailable, $"GitHub's API did not answer; the event is fetched again. {failure.Message}") { RetryAfter = 60 };
        }
    }
}
