using System.Net.Http.Headers;
using Approvals.Host.Tests.OpenApi;
using Approvals.Host.Tests.Support.Services;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Binding;

/// <summary>HTTP HEAD requests to every route of the service.</summary>
[Collection(WithApiContract.Name)]
[Trait("Tier", "CI")]
public sealed class HeadTests(SqliteServices services) : IAsyncLifetime
{
    private static readonly User Ci = User.Of("ci@company.com", ["requester"]);
    private static readonly User Root = User.Of("root@company.com", ["operator", "auditor", "requester", "approver"]);

    private readonly Service service = services.One;

    // The test server's client would follow a redirect with GET, and so hide the route's own response.
    private readonly HttpClient client = services.One.NewClient(followsRedirects: false);
    private string id = "";

    public async Task InitializeAsync() => id = (await service.CreateAsync(Ci, new { title = "Deploy", approvers = new[] { "user:ann@company.com" } })).Id;

    public Task DisposeAsync()
    {
        client.Dispose();
        return Task.CompletedTask;
    }

    [Fact]
    public async Task HEAD_returns_the_same_status_and_headers_as_GET_without_a_body()
    {
        var paths = Routes("GET").Select(PathOf).Distinct(StringComparer.Ordinal).ToList();
        paths.Count.ShouldBeGreaterThan(30);
        foreach (var path in paths)
        {
            using var head = await SendAsync(HttpMethod.Head, path);
            using var get = await SendAsync(HttpMethod.Get, path);
            head.StatusCode.ShouldBe(get.StatusCode, path);
            head.Content.Headers.ContentType?.MediaType.ShouldBe(get.Content.Headers.ContentType?.MediaType, path);
            head.Headers.Location.ShouldBe(get.Headers.Location, path);
            head.Headers.ETag.ShouldBe(get.Headers.ETag, path);
            (await head.Content.ReadAsByteArrayAsync()).ShouldBeEmpty(path);
        }
    }

    [Fact]
    public async Task HEAD_is_refused_by_routes_that_accept_only_POST()
    {
        foreach (var path in Routes("POST").Except(Routes("GET"), StringComparer.Ordinal).Select(PathOf))
        {
            using var head = await SendAsync(HttpMethod.Head, path);
            using var get = await SendAsync(HttpMethod.Get, path);
            head.StatusCode.ShouldBe(get.StatusCode, path);
            head.IsSuccessStatusCode.ShouldBeFalse(path);
        }

        (await service.GetAsync(Root, $"/api/approvals/{id}")).Expect(200).Json.GetProperty("version").GetInt32().ShouldBe(1);
    }

    private string[] Routes(string method) =>
    [
        .. service.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
            .Where(endpoint => endpoint.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods.Contains(method) == true)
            .Select(endpoint => "/" + endpoint.RoutePattern.RawText!.TrimStart('/')),
    ];

    private string PathOf(string route) => route
        .Replace("{id}", id, StringComparison.Ordinal).Replace("{documentName}", "v1", StringComparison.Ordinal)
        .Replace("{action}", "approve", StringComparison.Ordinal).Replace("{name}", "unknown", StringComparison.Ordinal).Replace("{token}", "unknown", StringComparison.Ordinal);

    private async Task<HttpResponseMessage> SendAsync(HttpMethod method, string path)
    {
        using var request = new HttpRequestMessage(method, path);
        request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", Root.Token);
        // The body is not awaited, because the event stream of a pending approval does not end.
        return await client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
    }
}
