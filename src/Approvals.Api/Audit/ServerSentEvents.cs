using System.Globalization;
using System.Text.Json;
using Approvals.Application.Changes;
using Approvals.Application.Lifecycle;
using Approvals.Application.Reading;
using Approvals.Domain.Audit;
using Approvals.Domain.PersonalData;
using Approvals.Http.Authentication;
using Approvals.Http.Requests;

namespace Approvals.Api.Audit;

/// <summary>
/// Sends the events of one approval as server-sent events: first the past ones, then new ones, until the approval is decided, the caller may not read
/// it any more, or this node leaves. The client then connects again with Last-Event-ID.
/// </summary>
public sealed class ServerSentEvents(IApprovalReader reader, IChangeFeed feed, DrainState drain, TimeProvider time)
{
    /// <summary>The interval of empty comments, which keep proxies from closing a quiet connection.</summary>
    public static readonly TimeSpan Heartbeat = TimeSpan.FromSeconds(15);

    /// <param name="isDecided">Whether the approval was decided when it was read. Then the stream ends after the stored events.</param>
    public async Task RunAsync(EventsRequest request, CredentialLifetime lifetime, IChangeSubscription subscription, bool isDecided)
    {
        var (response, aborted) = (request.Context.Response, request.Context.RequestAborted);
        var rows = await reader.AuditAsync(request.Id, request.After, aborted);
        response.ContentType = "text/event-stream";
        response.Headers["X-Accel-Buffering"] = "no";
        await response.StartAsync(aborted);
        if (request.Context.IsHeadOnly())
            return;
        for (var after = request.After; ;)
        {
            var pseudonyms = Pseudonyms.In(rows);
            foreach (var row in rows)
                await response.WriteAsync(TextOf(row, pseudonyms), aborted);
            await response.Body.FlushAsync(aborted);
            after = rows.Count > 0 ? rows[^1].Version : after;
            if (isDecided || rows.Any(row => row.Type == "decided") || !await WaitForChangeAsync(subscription, lifetime, response, after, aborted))
                return;
            rows = await reader.AuditAsync(request.Id, after, aborted);
            // The caller's right is checked after the rows were read, so that no row is sent to a caller who lost the right in the meantime.
            await lifetime.CheckAsync();
            if (await reader.FindAsync(request.Id, lifetime.Caller, aborted) is null || lifetime.HasExpired || lifetime.Over.IsCancellationRequested)
                return;
        }
    }

    public IChangeSubscription Subscribe(Guid id) => feed.Subscribe(id);

    /// <summary>Waits for a newer version. Returns false when the stream is over; the client may then connect again with Last-Event-ID.</summary>
    private async Task<bool> WaitForChangeAsync(IChangeSubscription subscription, CredentialLifetime lifetime, HttpResponse response, int after, CancellationToken aborted)
    {
        while (!IsOver(lifetime))
        {
            using var pause = new CancellationTokenSource(Heartbeat, time);
            using var stop = CancellationTokenSource.CreateLinkedTokenSource(aborted, pause.Token, lifetime.Over, drain.Ending);
            try
            {
                if ((await subscription.NextAsync(stop.Token)).Version > after)
                    return true;
            }
            catch (OperationCanceledException) when (!aborted.IsCancellationRequested && !IsOver(lifetime))
            {
                await response.WriteAsync(":\n\n", aborted);
                await response.Body.FlushAsync(aborted);
            }
            catch (OperationCanceledException) when (!aborted.IsCancellationRequested)
            {
                return false;
            }
        }

        return false;
    }

    private bool IsOver(CredentialLifetime lifetime) => drain.IsEnding || lifetime.Over.IsCancellationRequested;

    private static string TextOf(JournalRow row, Pseudonyms pseudonyms)
    {
        // Many libraries, such as those of Python, also end a line at these characters. In JSON they stand only in strings, so they can be escaped.
        var json = JsonSerializer.Serialize(AuditEntry.Of(row, withAddress: false, pseudonyms), ApiJson.Types.Of<AuditEntry>())
            .Replace("\u0085", "\\u0085", StringComparison.Ordinal).Replace("\u2028", "\\u2028", StringComparison.Ordinal).Replace("\u2029", "\\u2029", StringComparison.Ordinal);
        // The stored JSON may have line ends between its tokens, and every line of data needs its own prefix.
        var data = json.Replace("\r\n", "\n", StringComparison.Ordinal).Replace('\r', '\n').Replace("\n", "\ndata: ", StringComparison.Ordinal);
        return string.Create(CultureInfo.InvariantCulture, $"id: {row.Version}\nevent: {row.Type}\ndata: {data}\n\n");
    }
}
