using Approvals.Client.Transport;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Options;

namespace Approvals.Client;

/// <summary>Where the service is, and how the client authenticates, waits and retries.</summary>
public sealed record ApprovalsClientOptions
{
    /// <summary>
    /// The root of the service, such as <c>https://approvals.example.com</c>. Only for clients that <see cref="ApprovalsClientServiceCollectionExtensions"/> creates; the
    /// others take <see cref="HttpClient.BaseAddress"/>.
    /// </summary>
    public Uri? Address { get; set; }

    /// <summary>
    /// The bearer token: an API key (<c>ak_…</c>) or a JWT. Null when <see cref="Token"/> returns it or the <see cref="HttpClient"/> already sends one.
    /// </summary>
    public string? ApiKey { get; set; }

    /// <summary>Returns the bearer token for each attempt, for tokens that expire; it is used instead of <see cref="ApiKey"/>.</summary>
    public Func<CancellationToken, ValueTask<string>>? Token { get; set; }

    /// <summary>
    /// The most attempts of one call, the first one included. <see cref="ApprovalsClient.WaitForDecisionAsync"/>,
    /// <see cref="ApprovalsClient.StartAsync"/> and <see cref="ApprovalsClient.AskAsync"/> ignore this limit.
    /// </summary>
    public int MaxAttempts { get; set; } = 5;

    /// <summary>
    /// The longest delay after the first failure; it doubles with each further one. The actual delay is a random part of it, at least half.
    /// </summary>
    public TimeSpan BaseDelay { get; set; } = TimeSpan.FromMilliseconds(200);

    /// <summary>The delay grows no further than this, except where the server asks for a longer one.</summary>
    public TimeSpan MaxDelay { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// A call fails at once when the server asks for a longer delay than this. <see cref="ApprovalsClient.WaitForDecisionAsync"/> waits as long as
    /// the server asks. The default is a minute, because the limits of the service are per minute.
    /// </summary>
    public TimeSpan MaxRetryAfter { get; set; } = TimeSpan.FromMinutes(1);

    /// <summary>
    /// How many waits at a time may hold a request of their own open. All further waits share one WebSocket. With 0 all of them share it. A client that makes its
    /// own connections has 16, and other calls need some of them.
    /// </summary>
    public int MaxLongPolls { get; set; } = 4;

    /// <summary>How long the server holds one long poll open, 1 to 60 seconds. Other values are replaced by the nearest of these.</summary>
    public TimeSpan PollWait { get; set; } = TimeSpan.FromSeconds(30);

    /// <summary>
    /// How much longer than <see cref="PollWait"/> the answer to a long poll may take before the client treats the connection as lost.
    /// </summary>
    public TimeSpan PollGrace { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Receives a line that says why <see cref="ApprovalsClient.AskAsync"/> or <see cref="ApprovalsClient.StartAsync"/> waits, such as a
    /// freeze or an outage; null for no reports. By default, the line is written to standard error.
    /// </summary>
    public Action<string>? OnWait { get; set; } = line => Console.Error.WriteLine(line);

    /// <summary>The clock for delays; a test can replace it.</summary>
    public TimeProvider Time { get; set; } = TimeProvider.System;

    /// <summary>Returns a uniform random number in [0, 1) for the random part of a delay; a test can replace it.</summary>
    public Func<double> Jitter { get; set; } = Random.Shared.NextDouble;

    /// <summary>Only the name of the type, because the text of a record would contain the key.</summary>
    public override string ToString() => nameof(ApprovalsClientOptions);
}

/// <summary>Registers the client in a service collection.</summary>
public static class ApprovalsClientServiceCollectionExtensions
{
    /// <summary>
    /// Adds one <see cref="ApprovalsClient"/> for the whole application. Its requests go through the <see cref="IHttpClientFactory"/> client named
    /// <c>ApprovalsClient</c>.
    /// </summary>
    /// <param name="services">The services of the application.</param>
    /// <param name="configure">
    /// Sets the options, at least <see cref="ApprovalsClientOptions.Address"/>. Null when they are configured elsewhere, such as with
    /// <c>services.Configure&lt;ApprovalsClientOptions&gt;(configuration.GetSection("Approvals"))</c>.
    /// </param>
    /// <returns>Adds handlers to the HTTP client, such as for a proxy or for logging.</returns>
    /// <exception cref="OptionsValidationException">When the client is first resolved: there is no address, or it is not an http or https address.</exception>
    public static IHttpClientBuilder AddApprovalsClient(this IServiceCollection services, Action<ApprovalsClientOptions>? configure = null)
    {
        var options = services.AddOptions<ApprovalsClientOptions>()
            .Validate(options => options.Address is { IsAbsoluteUri: true, Scheme: "http" or "https" }, "Address must be the http or https URL of the Approvals server.");
        if (configure is not null)
            options.Configure(configure);
        services.TryAddSingleton(provider => new ApprovalsClient(
            provider.GetRequiredService<IHttpClientFactory>().CreateClient(nameof(ApprovalsClient)),
            provider.GetRequiredService<IOptions<ApprovalsClientOptions>>().Value));
        // The client is a singleton and keeps its handler, so the handler renews its connections and not the factory its handler.
        return services.AddHttpClient(nameof(ApprovalsClient))
            .ConfigureHttpClient((provider, http) => http.BaseAddress = Connections.RootOf(provider.GetRequiredService<IOptions<ApprovalsClientOptions>>().Value.Address!))
            .ConfigurePrimaryHttpMessageHandler(Connections.NewHandler)
            .SetHandlerLifetime(Timeout.InfiniteTimeSpan);
    }
}
