using System.Globalization;
using Approvals.Application;
using Approvals.Application.Cluster;
using Approvals.Channels.GitHub;
using Approvals.Channels.Tests.Support;
using Approvals.Testing;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Approvals.Channels.Tests.GitHub;

[Trait("Tier", "CI")]
public sealed class LostEventsTests
{
    private const string List = "/app/hook/deliveries";

    [Fact]
    public async Task Events_of_a_long_list_are_fetched_also_when_it_breaks_off()
    {
        var time = new FakeTimeProvider();
        await using var github = await Receiver.StartAsync();
        github.Answer = context =>
        {
            var page = int.Parse(context.Request.Query["cursor"].FirstOrDefault() ?? "1", CultureInfo.InvariantCulture);
            var delivery = $$"""{"id":{{page}},"guid":"{{page}}","delivered_at":"{{time.GetUtcNow():O}}","status_code":502,"event":"workflow_run"}""";
            context.Response.ContentType = "application/json";
            if (context.Request.Path != List)
                return context.Response.WriteAsync(delivery);
            // Three pages take longer than the limit together, and the fourth does so alone.
            time.Advance(TimeSpan.FromSeconds(page < 4 ? 20 : 40));
            context.Response.Headers.Link = $"<{new Uri(github.Url, List)}?cursor={page + 1}>; rel=\"next\"";
            return context.Response.WriteAsync($"[{delivery}]");
        };
        var options = new GitHubOptions
        {
            AppId = "1",
            PrivateKey = Testing.RsaKeys.SharedPem,
            BaseUrl = github.Url,
            SweepInterval = TimeSpan.FromMilliseconds(1),
        };
        var connection = new GitHubConnection(options, HttpClients.Factory(), time);
        using var cache = new MemoryCache(new MemoryCacheOptions());
        // Because these events have no payload, nobody is asked.
        using var events = new LostEvents(
            new GitHubApi(connection, new GitHubTokens(connection, options, cache, time)), requests: null!, options, new FirstShard(), new BackgroundLoop(time, NullLogger<BackgroundLoop>.Instance), time,
            NullLogger<LostEvents>.Instance);

        await events.StartAsync(CancellationToken.None);
        await Eventually.Async(() =>
        {
            time.Advance(options.SweepInterval);
            return !github.Calls.IsEmpty;
        });
        await Eventually.Async(() => github.Calls.Select(call => call.Path).Where(path => path != List).SequenceEqual([List + "/1", List + "/2", List + "/3"]));
        await events.StopAsync(CancellationToken.None);
    }

    private sealed class FirstShard : IShards
    {
        public IReadOnlyList<short> Hosted => [0];

        public IReadOnlyList<short> Unhosted => [];
    }
}
