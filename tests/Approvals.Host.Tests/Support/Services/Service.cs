using System.Net.Http.Headers;
using System.Net.Http.Json;
using Approvals.Application.Lifecycle;
using Approvals.Testing;
using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.AspNetCore.Mvc.Testing.Handlers;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Support.Services;

/// <summary>Runs the whole service in this process, on a real database.</summary>
public sealed class Service : IAsyncDisposable
{
    private readonly InProcessServer factory;
    private readonly string directory = Directory.CreateTempSubdirectory("approvals-service-").FullName;

    public Service(string provider, string? connectionString, params (string Key, string Value)[] settings)
    {
        (string, string)[] all =
        [
            ServerSettings.HighTimeLimits, ("Database:Provider", provider),
            ("Database:ConnectionString", connectionString ?? PreparedDatabase.OnSqlite(directory)), .. settings,
        ];
        factory = new InProcessServer("Production", all, services => ChangeServices?.Invoke(services));
    }

    /// <summary>Called when the service starts, after it has registered its own.</summary>
    public Action<IServiceCollection>? ChangeServices { get; init; }

    public IServiceProvider Services => factory.Services;

    /// <summary>For a request with properties that an <see cref="HttpClient"/> cannot set, such as the port at which it arrives.</summary>
    public TestServer Server => factory.Server;

    public HttpClient Client => field ??= WarmClient();

    public HttpClient NewClient(bool followsRedirects)
    {
        _ = Client;
        return factory.CreateClient(new WebApplicationFactoryClientOptions { AllowAutoRedirect = followsRedirects });
    }

    /// <summary>A client that keeps cookies and follows no redirects, for a service whose clock is ahead by this offset.</summary>
    public HttpClient NewClient(TimeSpan clockOffset)
    {
        _ = Client;
        return factory.CreateDefaultClient(new CookieContainerHandler(), new CookieExpiryShift(-clockOffset));
    }

    /// <summary>Opens the WebSocket stream as <paramref name="user"/>. A browser page sends its <paramref name="origin"/> too.</summary>
    public async Task<StreamListener> ListenAsync(User? user, string query = "", string? origin = null)
    {
        _ = Client;
        var sockets = factory.Server.CreateWebSocketClient();
        sockets.ConfigureRequest = request =>
        {
            if (user is not null)
                request.Headers.Authorization = "Bearer " + user.Token;
            if (origin is not null)
                request.Headers.Origin = origin;
        };
        return new StreamListener(await sockets.ConnectAsync(new Uri(factory.Server.BaseAddress, "/api/stream" + query), CancellationToken.None));
    }

    /// <summary>Sends a request with the token of this user.</summary>
    public async Task<Reply> SendAsync(User user, HttpMethod method, string path, object? body = null, params (string Name, string Value)[] headers)
    {
        using var request = new HttpRequestMessage(method, path);
        request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", user.Token);
        foreach (var (name, value) in headers)
            request.Headers.TryAddWithoutValidation(name, value);
        if (body is not null)
            request.Content = JsonContent.Create(body);
        using var response = await Client.SendAsync(request);
        return new Reply((int)response.StatusCode, await response.Content.ReadAsStringAsync(), response.Headers.RetryAfter?.Delta)
        {
            ETag = response.Headers.ETag?.Tag,
            ApprovalStatus = response.Headers.TryGetValues("Approval-Status", out var status) ? status.Single() : null,
        };
    }

    public Task<Reply> GetAsync(User user, string path) => SendAsync(user, HttpMethod.Get, path);

    public Task<Reply> PostAsync(User user, string path, object? body = null) => SendAsync(user, HttpMethod.Post, path, body);

    public async Task<Approval> CreateAsync(User user, object body)
    {
        var created = await PostAsync(user, "/api/approvals", body);
        created.Status.ShouldBe(201, created.Text);
        return new Approval(this, created.String("id"));
    }

    /// <summary>
    /// Waits until the service has finished its own warm-up requests, so that a fault that a test causes affects only the requests of the test.
    /// </summary>
    private HttpClient WarmClient()
    {
        var client = factory.CreateClient();
        Services.GetRequiredService<Readiness>().WhenWarm.Wait(TimeSpan.FromSeconds(60)).ShouldBeTrue("the service did not become warm");
        return client;
    }

    public async ValueTask DisposeAsync()
    {
        await factory.DisposeAsync();
        Directory.Delete(directory, recursive: true);
    }
}
