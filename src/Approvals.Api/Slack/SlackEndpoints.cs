using System.Text.Json;
using Approvals.Channels.Slack;
using Approvals.Http.Binding;
using Approvals.Http.Errors;
using Microsoft.AspNetCore.WebUtilities;

namespace Approvals.Api.Slack;

/// <summary>
/// Receives the calls of Slack. The signature over the raw body is the only credential. Interactions are put into a queue and processed after the
/// answer.
/// </summary>
internal static class SlackEndpoints
{
    private static readonly Problem Forged = new(ErrorKind.Unauthenticated, "The request does not have a valid Slack signature.");
    private static readonly Problem Malformed = new(ErrorKind.InvalidRequest, "The request body is not a valid Slack payload.");

    public static void MapSlack(this IEndpointRouteBuilder app)
    {
        var slack = app.MapGroup("/api/slack").ExcludeFromDescription();
        slack.MapPost("/interactions", Interactions);
        slack.MapPost("/events", Events);
    }

    private static async Task<IResult> Interactions(HttpContext context, SlackOptions options, SlackIntake intake, TimeProvider time)
    {
        if (await SignedBodyAsync(context, options, time) is not { } body)
            return Forged;
        if (PayloadIn(body) is not { } payload)
            return Malformed;
        try
        {
            return await intake.AcceptAsync(payload) switch
            {
                null => Problems.Overloaded,
                { Answer: { } answer } => Results.Text(answer.ToJsonString(), "application/json"),
                _ => Results.Ok(),
            };
        }
        catch (Exception malformed) when (malformed is JsonException or InvalidOperationException)
        {
            return Malformed;
        }
    }

    /// <summary>Answers the request with which Slack verifies this address. The service subscribes to no other events.</summary>
    private static async Task<IResult> Events(HttpContext context, SlackOptions options, TimeProvider time)
    {
        if (await SignedBodyAsync(context, options, time) is not { } body)
            return Forged;
        try
        {
            var sent = JsonElement.Parse(body);
            return sent.TryGetProperty("type", out var type) && type.ValueEquals("url_verification") && sent.TryGetProperty("challenge", out var challenge)
                ? Results.Json(new { challenge = challenge.GetString() })
                : Results.Ok();
        }
        catch (Exception malformed) when (malformed is JsonException or InvalidOperationException)
        {
            return Malformed;
        }
    }

    private static async Task<byte[]?> SignedBodyAsync(HttpContext context, SlackOptions options, TimeProvider time)
    {
        if (await SignedBody.ReadAsync(context.Request) is not { } body)
            return null;
        var headers = context.Request.Headers;
        return options.SigningSecret is { } secret
            && SlackSignature.IsValid(secret, headers["X-Slack-Request-Timestamp"], body, headers["X-Slack-Signature"], time.GetUtcNow())
            ? body
            : null;
    }

    private static string? PayloadIn(byte[] body) =>
        QueryHelpers.ParseQuery(System.Text.Encoding.UTF8.GetString(body)).TryGetValue("payload", out var payload) ? payload.ToString() : null;
}
