using System.Collections.Concurrent;
using Approvals.Host.Tests.Support;
using Approvals.Http.Authentication;
using Approvals.Http.Authentication.Tokens;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Approvals.Host.Tests.Auth;

public sealed class RefusedTokenTests
{
    [Fact]
    public async Task Log_says_why_a_token_is_refused_without_the_token()
    {
        var time = new ManualTime();
        var options = new AuthOptions { Jwt = new JwtOptions { SigningKey = Tokens.SecretBytes, Audience = "approvals" } };
        await using var pipeline = new AuthenticationPipeline(time, options);
        using var log = new Lines();
        pipeline.Services.GetRequiredService<ILoggerFactory>().AddProvider(log);
        var ofAnother = new Tokens(time).Signed(audience: "payroll");
        var ofNobody = new Tokens(time).Signed("", audience: "approvals");

        (await pipeline.IdentifyAsync(ofAnother)).ShouldBeNull();
        (await pipeline.IdentifyAsync(ofNobody)).ShouldBeNull();

        var lines = log.Written.ToArray();
        lines.Length.ShouldBe(2);
        lines[0].ShouldContain("audience");
        lines[1].ShouldContain("has no user name");
        lines.ShouldAllBe(line => !line.Contains(ofAnother) && !line.Contains(ofNobody));
    }

    /// <summary>What <see cref="JwtEvents"/> writes.</summary>
    private sealed class Lines : ILoggerProvider, ILogger
    {
        public ConcurrentQueue<string> Written { get; } = new();

        public ILogger CreateLogger(string categoryName) => categoryName == typeof(JwtEvents).FullName ? this : NullLogger.Instance;

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter) =>
            Written.Enqueue(formatter(state, exception));

        public void Dispose()
        {
            // The lines stay, because the test reads them.
        }
    }
}
