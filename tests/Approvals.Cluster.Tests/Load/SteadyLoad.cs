using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;
using System.Net.Http.Headers;
using System.Text;
using Approvals.Cluster.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cluster.Tests.Load;

/// <summary>
/// Sends requests at a fixed rate, without waiting for earlier ones, until <see cref="Stop"/> is called. Creates, votes and reads alternate.
/// </summary>
/// <param name="repeats">How many times a client repeats a request that failed.</param>
internal sealed class SteadyLoad(Func<HttpClient> client, int perSecond, int repeats)
{
    private static readonly Person Requester = Person.Of("ci@example.com", "requester");
    private static readonly Person Ann = Person.Of("ann@example.com", "approver");

    /// <summary>
    /// The maximum number of open requests. One that is due while so many are open is never sent, because on a busy machine the queue would otherwise grow
    /// until requests fail at the time limits of the service.
    /// </summary>
    private const int MostUnderWay = 100;

    /// <summary>Begins the idempotency keys, because the answer to a key that an earlier load has used would commit nothing.</summary>
    private readonly string name = $"steady-{Guid.NewGuid():N}";

    private readonly HttpClient http = client();
    private readonly ConcurrentQueue<string> known = new();
    private readonly CancellationTokenSource stop = new();
    private readonly ConcurrentBag<string> failures = [];
    private readonly ConcurrentBag<(long Began, long At)> successes = [];
    private int sent;

    public int Succeeded => successes.Count;

    public IReadOnlyCollection<string> Failures => failures;

    public async Task RunAsync()
    {
        // Not more often, because each tick takes processor time, also when no request is due.
        using var tick = new PeriodicTimer(TimeSpan.FromMilliseconds(5));
        var watch = Stopwatch.StartNew();
        var underWay = new List<Task>();
        var due = 0;
        while (!stop.IsCancellationRequested)
        {
            underWay.RemoveAll(request => request.IsCompletedSuccessfully);
            for (; due < watch.Elapsed.TotalSeconds * perSecond; due++)
            {
                if (underWay.Count < MostUnderWay)
                    underWay.Add(SendOneAsync(sent++));
            }

            await tick.WaitForNextTickAsync();
        }

        await Task.WhenAll(underWay);
        http.Dispose();
    }

    public void Stop() => stop.Cancel();

    /// <summary>The durations of the successful requests, including their retries.</summary>
    /// <param name="timestamp">Requests that began before this value of <see cref="Stopwatch.GetTimestamp"/> are excluded.</param>
    public Latencies LatenciesSince(long timestamp) =>
        new(successes.Where(success => success.Began >= timestamp).Select(success => Stopwatch.GetElapsedTime(success.Began, success.At)));

    /// <summary>The longest time between two successful requests.</summary>
    public TimeSpan LongestGap()
    {
        var at = successes.Select(success => success.At).Order().ToList();
        return at.Zip(at.Skip(1), Stopwatch.GetElapsedTime).Max();
    }

    private async Task SendOneAsync(int number)
    {
        // A read and a vote need an existing approval. Without one, this is a create.
        var id = number % 4 > 0 && known.TryDequeue(out var taken) ? taken : null;
        var (person, method, path, body) = (number % 4, id) switch
        {
            (_, null) => (Requester, HttpMethod.Post, "/api/approvals", "{\"title\":\"Steady\",\"approvers\":[\"user:" + Ann.Name + "\"]}"),
            (1, _) => (Ann, HttpMethod.Post, $"/api/approvals/{id}/approve", null),
            _ => (Requester, HttpMethod.Get, $"/api/approvals/{id}", (string?)null),
        };
        var began = Stopwatch.GetTimestamp();
        for (var attempt = 0; ; attempt++)
        {
            var (failure, created) = await AttemptAsync(person, method, path, body, $"{name}-{number}");
            if (failure is null)
            {
                successes.Add((began, Stopwatch.GetTimestamp()));
                // An approval is decided by its vote. After a create or a read it can be used again.
                if (created is not null || method == HttpMethod.Get)
                    known.Enqueue(created ?? id!);
                return;
            }

            if (attempt == repeats)
            {
                failures.Add($"{method} {path}: {failure}");
                return;
            }

            // Clients wait before a repetition, and so does the client library of this project.
            await Task.Delay(TimeSpan.FromMilliseconds(100));
        }
    }

    private async Task<(string? Failure, string? Created)> AttemptAsync(Person person, HttpMethod method, string path, string? body, string key)
    {
        try
        {
            using var request = new HttpRequestMessage(method, path) { Content = body is null ? null : new StringContent(body, Encoding.UTF8, "application/json") };
            request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", person.Token);
            if (method == HttpMethod.Post)
                request.Headers.Add("Idempotency-Key", key);
            using var answer = await http.SendAsync(request);
            return answer.StatusCode is HttpStatusCode.OK or HttpStatusCode.Created
                ? (null, answer.Headers.Location?.ToString().Split('/')[^1])
                : ($"{(int)answer.StatusCode} {await answer.Content.ReadAsStringAsync()}", null);
        }
        catch (Exception lost) when (lost is HttpRequestException or IOException or TaskCanceledException)
        {
            return (lost.Message, null);
        }
    }
}
