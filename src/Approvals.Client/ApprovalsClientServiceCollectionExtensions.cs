using Approvals.Client.Transport;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Approvals.Client;

/// <summary>Registers the client in a service collection.</summary>
public static class ApprovalsClientServiceCollectionExtensions
{
    /// <summary>
    /// Adds one <see cref="ApprovalsClient"/> for the whole application, which is also its <see cref="IApprovalsClient"/>. Its requests
    /// go through the <see cref="IHttpClientFactory"/> client named <c>ApprovalsClient</c>.
    /// </summary>
    /// <param name="services">The services of the application.</param>
    /// <param name="configure">
    /// Sets the options, at least <see cref="ApprovalsClientOptions.Address"/>. Null when they are configured elsewhere, such as with
    /// <c>services.Configure&lt;ApprovalsClientOptions&gt;(configuration.GetSection("Approvals"))</c>.
    /// </param>
    /// <returns>A builder that adds handlers to the HTTP client.</returns>
    /// <exception cref="OptionsValidationException">When the client is first resolved, the address is not an HTTP(S) URL.</exception>
    public static IHttpClientBuilder AddApprovalsClient(this IServiceCollection services, Action<ApprovalsClientOptions>? configure = null)
    {
        var options = services.AddOptions<ApprovalsClientOptions>().Validate(
            options => options.Address is { IsAbsoluteUri: true, Scheme: "http" or "https" },
            "Address must be the http or https URL of the Approvals server.");
        if (configure is not null)
            options.Configure(configure);
        services.TryAddSingleton(CreateClient);
        services.TryAddSingleton<IApprovalsClient>(provider => provider.GetRequiredService<ApprovalsClient>());
        // The client is a singleton and keeps its handler, which renews its own connections.
        return services.AddHttpClient(nameof(ApprovalsClient))
            .ConfigureHttpClient((provider, http) => http.BaseAddress = Connections.RootOf(OptionsOf(provider).Address!))
            .ConfigurePrimaryHttpMessageHandler(() => new StartWaitHandler(Connections.NewHandler()))
            .SetHandlerLifetime(Timeout.InfiniteTimeSpan);
    }

    private static ApprovalsClient CreateClient(IServiceProvider provider)
    {
        var options = OptionsOf(provider);
        var handler = provider.GetRequiredService<IHttpMessageHandlerFactory>().CreateHandler(nameof(ApprovalsClient));
        options.Logger ??= provider.GetService<ILogger<ApprovalsClient>>();
        options.HasResilienceHandler = ResilienceHandlers.AreIn(handler);
        return new ApprovalsClient(provider.GetRequiredService<IHttpClientFactory>().CreateClient(nameof(ApprovalsClient)), options);
    }

    private static ApprovalsClientOptions OptionsOf(IServiceProvider provider) =>
        provider.GetRequiredService<IOptions<ApprovalsClientOptions>>().Value;
}
