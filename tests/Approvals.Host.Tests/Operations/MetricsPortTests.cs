using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.Operations;

public sealed class MetricsPortTests(MetricsPortTests.Node node) : IClassFixture<MetricsPortTests.Node>
{
    [Theory]
    [InlineData(9090, "/metrics", 200)]
    [InlineData(9090, "/api/approvals/pending", 404)]
    [InlineData(8080, "/metrics", 404)]
    [InlineData(8080, "/health/live", 200)]
    public async Task Port_for_metrics_answers_them_alone_and_no_other_port_does(int port, string path, int status)
    {
        var answer = await node.Service.Server.SendAsync(context =>
        {
            (context.Request.Method, context.Request.Path) = ("GET", path);
            context.Connection.LocalPort = port;
        });
        answer.Response.StatusCode.ShouldBe(status);
    }

    public sealed class Node : IAsyncLifetime
    {
        public Service Service { get; } = new("sqlite", null, ("Metrics:Port", "9090"));

        public Task InitializeAsync()
        {
            _ = Service.Client;
            return Task.CompletedTask;
        }

        public async Task DisposeAsync() => await Service.DisposeAsync();
    }
}
