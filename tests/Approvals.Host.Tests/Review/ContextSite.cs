using System.Text;
using Approvals.Host.Tests.Support.Browsers;

namespace Approvals.Host.Tests.Review;

/// <summary>A server for requests with large or hostile contexts, which tests send as JSON text.</summary>
public sealed class ContextSite : IAsyncLifetime
{
    private readonly BrowserTestHost site = BrowserTestHost.Start();
    private readonly BrowserClient client;

    public ContextSite() => client = site.Visitor();

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        client.Dispose();
        await site.DisposeAsync();
    }

    public Task<BrowserResponse> GetAsync(string token, string path, params (string Name, string Value)[] headers) =>
        client.GetAsync(path, [("Authorization", "Bearer " + token), ("Accept", "text/html"), .. headers]);

    public async Task<BrowserResponse> PostAsync(string token, string path, string body)
    {
        using var content = new StringContent(body, Encoding.UTF8, "application/json");
        var answer = await client.SendAsync(HttpMethod.Post, path, content, ("Authorization", "Bearer " + token));
        answer.Status.ShouldBeInRange(200, 299, answer.Text);
        return answer;
    }
}
