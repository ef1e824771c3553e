using System.Net;
using System.Net.Sockets;
using Approvals.Cli.Commands;
using Approvals.Cli.Output;
using Approvals.Cli.Tests.Support;
using Approvals.Client;
using Approvals.Client.Contracts;

namespace Approvals.Cli.Tests.Errors;

public sealed class NoServerTests : IDisposable
{
    /// <summary>A bound socket that does not listen refuses connections, and keeps other tests from taking its port.</summary>
    private readonly Socket port = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);

    private readonly StringWriter error = new();

    public NoServerTests() => port.Bind(new IPEndPoint(IPAddress.Loopback, 0));

    private string Url => $"http://{port.LocalEndPoint}/";

    public void Dispose()
    {
        port.Dispose();
        error.Dispose();
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Request_says_that_nothing_was_sent_and_names_the_URL()
    {
        var run = await Shell.RunAsync($"approvals request --title Deploy --url {Url} --token secret");
        run.Exit.ShouldBe(1);
        run.Error.ShouldContain(Url);
        run.Error.TrimEnd().ShouldEndWith("Nothing was sent.");
    }

    [Fact]
    public async Task Body_that_left_in_any_attempt_makes_the_outcome_unknown()
    {
        var creation = CreateAsync(new FirstResponseLost(), new InstantTime(), CancellationToken.None);
        var failure = await Should.ThrowAsync<InvalidOperationException>(creation);
        failure.Message.ShouldContain("The request may have been created.");
        failure.Message.ShouldNotContain("Nothing was sent");
    }

    [Fact]
    public async Task Interruption_between_attempts_says_that_nothing_was_sent()
    {
        using var interrupt = new CancellationTokenSource();
        var creation = CreateAsync(new SocketsHttpHandler(), new InterruptedPause(interrupt), interrupt.Token);
        await Should.ThrowAsync<OperationCanceledException>(creation);
        error.ToString().TrimEnd().ShouldBe("Nothing was sent.");
    }

    [Fact]
    public async Task Client_says_that_nothing_was_sent_and_names_the_URL()
    {
        using var http = new HttpClient { BaseAddress = new Uri(Url) };
        var client = new ApprovalsClient(http, new ApprovalsClientOptions { MaxAttempts = 1 });
        var failure = await Should.ThrowAsync<ApprovalsException>(() => client.CreateAsync(new CreateApproval { Title = "Deploy" }));
        failure.Message.ShouldStartWith($"No response from {Url}");
        failure.Message.ShouldEndWith("nothing was sent to /api/approvals.");
    }

    private async Task CreateAsync(HttpMessageHandler handler, TimeProvider time, CancellationToken stop)
    {
        using var http = new HttpClient(handler) { BaseAddress = new Uri(Url) };
        var client = new ApprovalsClient(http, new ApprovalsClientOptions { Time = time });
        var session = new Session(new Terminal(TextReader.Null, TextWriter.Null, error, _ => null), _ => null, () => handler);
        var request = new CreateApproval { Title = "Deploy" };
        await RequestCreation.CreateAsync(session, "key", () => client.CreateAsync(request, "key", stop));
    }

    /// <summary>Sends the first body, and retries internally, so the caller sees only refused connections.</summary>
    private sealed class FirstResponseLost() : DelegatingHandler(new SocketsHttpHandler())
    {
        private int attempts;

        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            if (attempts++ == 0)
                await request.Content!.CopyToAsync(Stream.Null, cancellationToken);
            return await base.SendAsync(request, cancellationToken);
        }
    }

    /// <summary>Interrupts the command in its first pause, which never elapses.</summary>
    private sealed class InterruptedPause(CancellationTokenSource interrupt) : TimeProvider
    {
        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            interrupt.Cancel();
            return base.CreateTimer(callback, state, Timeout.InfiniteTimeSpan, period);
        }
    }
}
