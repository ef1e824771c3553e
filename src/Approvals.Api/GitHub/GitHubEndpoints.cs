using System.Text.Json;
using Approvals.Application;
using Approvals.Channels.GitHub;
using Approvals.Http.Answers;
using Approvals.Http.Binding;
using Approvals.Http.Errors;
using Microsoft.Extensions.Caching.Memory;
using Octokit.Webhooks;

namespace Approvals.Api.GitHub;

/// <summary>
/// Receives the events of GitHub. The signature over the raw body is the only credential. GitHub is told that an event has arrived when its request is committed;
/// what it counts as failed, <see cref="LostEvents"/> fetches again.
/// </summary>
internal static class GitHubEndpoints
{
    private static readonly Problem Forged = new(ErrorKind.Unauthenticated, "The request has no valid GitHub webhook signature.");
    private static readonly Problem Malformed = new(ErrorKind.InvalidRequest, "The request body is not a valid GitHub webhook payload.");
    private static readonly Problem NoApp = new(ErrorKind.NotFound, "No GitHub App is configured. Set Integrations:GitHub.");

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
        using var limit = new CancellationTokenSource(TimeLimits.From(context.RequestServices).Scale(Timeout), time);
        try
        {
            var app = await context.RequestServices.GetRequiredService<GitHubApi>().AppAsync(limit.Token);
            return JsonAnswer.Of(cache.Set(typeof(GitHubAppView), new GitHubAppView(app.Slug), ForAMinute));
        }
        catch (Exception failure) when (failure is GitHubException or HttpRequestException or OperationCanceledException)
        {
            return new Problem(ErrorKind.Unavailable, $"Could not read the app's details from GitHub. {failure.Message}") { RetryAfter = 1 };
        }
    }

    private static async Task<IResult> Take(HttpContext context, GitHubOptions options, TimeProvider time)
    {
        var headers = context.Request.Headers;
        // Octokit accepts an unsigned request when the secret is empty.
        if (options is not { IsConfigured: true, WebhookSecret: { Length: > 0 } secret } || await SignedBody.ReadAsync(context.Request) is not { } body
            || WebhookSignatureValidator.Verify(headers["X-Hub-Signature-256"], secret, body) != WebhookSignatureValidationResult.Valid)
            return Forged;
        using var limit = new CancellationTokenSource(TimeLimits.From(context.RequestServices).Scale(Timeout), time);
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
            return new Problem(ErrorKind.Unavailable, $"A GitHub API call failed. The server will fetch this event again. {failure.Message}") { RetryAfter = 60 };
        }
    }
}
