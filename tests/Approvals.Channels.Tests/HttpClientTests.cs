using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using Approvals.Application;
using Approvals.Channels.Discord;
using Approvals.Channels.Slack;
using Approvals.Channels.Teams;
using Approvals.Channels.Tests.Support;
using Approvals.Channels.Webhook;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Approvals.Channels.Tests;

public sealed class HttpClientTests
{
    [Fact]
    public async Task Address_of_a_receiver_is_not_logged_because_it_may_contain_a_secret()
    {
        await using var receiver = await Receiver.StartAsync();
        using var log = new CollectingLog();
        await using var services = new ServiceCollection()
            .AddLogging(logging => logging.SetMinimumLevel(LogLevel.Trace).AddProvider(log))
            .AddSingleton(TestTimeLimits.High)
            .AddChannelHttpClient()
            .AddWebhooks(new WebhookOptions { AllowPrivateNetworks = true })
            .AddHttpClient()
            .BuildServiceProvider();
        var http = services.GetRequiredService<IHttpClientFactory>();
        (await LogsSecretAsync(http.CreateClient("with the usual log"))).ShouldBeTrue();
        (await LogsSecretAsync(http.CreateChannelClient())).ShouldBeFalse();
        (await LogsSecretAsync(http.CreateClient(WebhookSender.ClientName))).ShouldBeFalse();
        receiver.Calls.Count.ShouldBe(3);

        async Task<bool> LogsSecretAsync(HttpClient client)
        {
            log.Lines.Clear();
            (await client.GetAsync(new Uri(receiver.Url, "services/hunter2"))).Dispose();
            return log.Lines.Any(line => line.Contains("hunter2", StringComparison.Ordinal));
        }
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Receiver_that_answers_no_connection_is_an_outage()
    {
        using var silent = await SilentHost.StartAsync(new IPEndPoint(IPAddress.Loopback, 0));
        var url = new Uri($"http://{silent.EndPoint}/");
        var limit = Eventually.DefaultDeadline;
        var options = new WebhookOptions { Url = url, AllowPrivateNetworks = true, Timeout = limit };
        var webhook = HttpClients.WebhookSender(options, limits: TimeLimits.Standard).SendAsync(options.Find(WebhookOptions.Default)!, Guid.NewGuid(), [], CancellationToken.None);
        var other = HttpClients.Factory(TimeLimits.Standard).CreateChannelClient().GetAsync(url).WaitAsync(limit);
        HttpRetry.IsOutage(await Should.ThrowAsync<HttpRequestException>(other)).ShouldBeTrue();
        (await webhook).ShouldBeOfType<SendResult.TryLater>().IsOutage.ShouldBeTrue();
    }

    [Fact]
    public async Task Connection_that_is_reset_as_it_opens_is_an_outage()
    {
        await using var services = new ServiceCollection()
            .ConfigureHttpClientDefaults(client => client.UseSocketsHttpHandler((handler, _) => handler.ConnectCallback = ResetConnection.OpenAsync))
            .AddSingleton(TestTimeLimits.High)
            .AddChannelHttpClient()
            .BuildServiceProvider();
        var call = services.GetRequiredService<IHttpClientFactory>().CreateChannelClient().GetAsync(new Uri("http://127.0.0.1:1/"));
        var failure = await Should.ThrowAsync<HttpRequestException>(call);
        HttpRetry.IsOutage(failure).ShouldBeTrue();
        failure.InnerException.ShouldBeOfType<SocketException>().SocketErrorCode.ShouldBe(SocketError.NotConnected);
    }

    [Theory]
    [InlineData(408, null, false)]
    [InlineData(500, null, false)]
    [InlineData(502, null, true)]
    [InlineData(503, null, true)]
    [InlineData(504, null, true)]
    [InlineData(503, 7200, false)]
    public void Proxy_without_its_receiver_is_an_outage_unless_it_says_when_to_retry(int status, int? seconds, bool isOutage)
    {
        TimeSpan? retryAfter = seconds is { } delay ? TimeSpan.FromSeconds(delay) : null;
        SendResult[] results =
        [
            WebhookStatusClassifier.Classify(status, retryAfter), SlackStatusClassifier.Classify($"http_{status}", status, retryAfter),
            TeamsStatusClassifier.Classify(status, retryAfter), DiscordStatusClassifier.Classify(status, null, retryAfter),
        ];
        foreach (var result in results)
            result.ShouldBeOfType<SendResult.TryLater>().IsOutage.ShouldBe(isOutage, result.ToString());
    }

    private sealed class CollectingLog : ILoggerProvider, ILogger
    {
        public ConcurrentQueue<string> Lines { get; } = new();

        public ILogger CreateLogger(string categoryName) => this;

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter) =>
            Lines.Enqueue(formatter(state, exception));

        public void Dispose() => Lines.Clear();
    }
}
