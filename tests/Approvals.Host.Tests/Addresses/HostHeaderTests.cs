using System.Net;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;

namespace Approvals.Host.Tests.Addresses;

[Collection(WithSqliteServices.Name)]
[Trait("Tier", "CI")]
public sealed class HostHeaderTests(SqliteServices services)
{
    [MatrixTheory]
    [InlineData("a..b")]
    [InlineData("a:b")]
    [InlineData("*")]
    public async Task Invalid_Host_header_returns_400_from_pages_and_is_ignored_by_health_checks(string host)
    {
        (await StatusAsync("/sign-in", host)).ShouldBe(HttpStatusCode.BadRequest);
        (await StatusAsync("/r/unknown", host)).ShouldBe(HttpStatusCode.BadRequest);
        (await StatusAsync("/health/live", host)).ShouldBe(HttpStatusCode.OK);
    }

    private async Task<HttpStatusCode> StatusAsync(string path, string host)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, path);
        request.Headers.TryAddWithoutValidation("Host", host);
        using var response = await services.One.Client.SendAsync(request);
        return response.StatusCode;
    }
}
