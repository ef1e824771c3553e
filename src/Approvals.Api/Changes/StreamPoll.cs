using Approvals.Application;
using Approvals.Application.Changes;
using Approvals.Application.Lifecycle;
using Approvals.Http.Authentication;
using Approvals.Http.Errors;
using Approvals.Http.Queries;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Approvals.Api.Changes;

/// <summary>
/// The event stream as a plain HTTP answer, for scripts that have a token but cannot send it with a WebSocket. It answers with the changes since a
/// position as soon as there is one, and with none when the wait is over. A client that continues from the returned position misses nothing.
/// </summary>
public sealed class StreamPoll(StreamHub hub, CredentialLifetimes lifetimes, DrainState drain, TimeProvider time, TimeLimits? timeLimits = null)
{
    /// <summary>Proxies end a call that has no answer for longer than this.</summary>
    private const int LongestSeconds = 25;

    public async Task<IResult> AnswerAsync(StreamRequest request)
    {
        var (context, since) = (request.Context, request.Since ?? 0);
        var query = new QueryReader(context.Request);
        var wait = TimeSpan.FromSeconds(query.Number("wait", 0, LongestSeconds, 0));
        query.ThrowIfInvalid();
        var of = context.Request.Query["of"].ToString() is { Length: > 0 } named ? named.Split(',').ToHashSet(StringComparer.OrdinalIgnoreCase) : null;
        using var lifetime = lifetimes.Begin(context);
        var client = new StreamClient(lifetime.Caller);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted, lifetime.Over, drain.Ending);
        stop.CancelAfter(wait + (timeLimits ?? TimeLimits.Standard).Scale(TimeSpan.FromSeconds(5)));
        try
        {
            var joined = await hub.JoinAsync(client, stop.Token);
            await hub.ReplayAsync(client, since, stop.Token);
            for (var started = time.GetTimestamp(); ;)
            {
                // The position is read before the messages are taken. So all events up to it are among these messages, or were taken before.
                var reached = Math.Max(joined, hub.Position);
                var waiting = client.Take();
                var changed = waiting.Messages.Where(message => message.Id != Guid.Empty && of?.Contains(message.Id.ToString()) != false).ToList();
                var left = wait - time.GetElapsedTime(started);
                if (changed.Count > 0 || waiting.IsReset || waiting.IsSlow || left <= TimeSpan.Zero)
                    return Answer(context, reached, changed, waiting.IsReset || waiting.IsSlow);
                await client.Filled.WaitAsync(left, time, stop.Token);
            }
        }
        catch (OperationCanceledException) when (lifetime.HasExpired)
        {
            return Problems.Unauthenticated;
        }
        catch (OperationCanceledException) when (!context.RequestAborted.IsCancellationRequested)
        {
            return new Problem(ErrorKind.Unavailable, "This node is shutting down or cannot reach the database. Try again.") { RetryAfter = 1 };
        }
        finally
        {
            hub.Leave(client);
        }
    }

    private static JsonHttpResult<StreamChanges> Answer(HttpContext context, long cursor, IEnumerable<StreamMessage> moved, bool isReset)
    {
        context.Response.Headers.CacheControl = "no-store";
        return TypedResults.Json(
            new StreamChanges(StreamPosition.PositionIn(cursor), cursor, isReset, [.. moved.Select(message => new MovedApproval(message.Id, message.Version, [.. (message.Types ?? []).Where(type => type != message.Type), message.Type]))]),
            StreamJson.Default.StreamChanges, "application/json");
    }
}
