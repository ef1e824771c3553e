using Approvals.Application.Reading;
using Approvals.Application.Silence;
using Approvals.Host.Tests.Support;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Restores;

/// <summary>Nobody can object while the server is down, and a new process knows nothing about earlier failures.</summary>
public sealed class RestartTests
{
    [Theory]
    [InlineData("sqlite")]
    [InlineData("postgres")]
    [Trait("Tier", "CI")]
    public async Task Restart_of_the_only_node_in_the_last_minute_prevents_approval_by_timeout(string provider)
    {
        await using var server = new RestoredSite(provider);
        await server.StartAsync();
        var before = await AskAsync();
        await server.RestartAsync();
        var after = await AskAsync();

        (await FindObstacleAsync(before)).ShouldNotBeNull().ShouldContain("the server was unavailable");
        (await FindObstacleAsync(after)).ShouldBeNull();

        async Task<Guid> AskAsync()
        {
            var body = new { title = "Deploy", timeoutMs = 59_000, timeoutAction = "approve" };
            var token = Testing.Tokens.Create("rita", ["requester"], []);
            var created = await server.Site.CallAsync(token, HttpMethod.Post, "/api/approvals", body);
            return created.Json.GetProperty("id").GetGuid();
        }

        async Task<string?> FindObstacleAsync(Guid id)
        {
            var services = server.Site.Host.Services;
            var request = await services.GetRequiredService<IApprovalReader>().FindAsync(id, default);
            return (await services.GetRequiredService<SilenceEvidenceReader>().ForecastAsync(request!, default))!.Reason;
        }
    }
}
