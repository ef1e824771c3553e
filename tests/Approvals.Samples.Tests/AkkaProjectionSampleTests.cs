using Approvals.Samples.Tests.Support;

namespace Approvals.Samples.Tests;

[Collection(LiveServiceCollection.Name)]
[Trait("Tier", "Release")]
public sealed class AkkaProjectionSampleTests(LiveService service)
{
    [Fact]
    public async Task Projection_shows_the_requests_of_a_running_server()
    {
        var (approved, rejected, pending) = (await CreateAsync("Projected approval"), await CreateAsync("Projected rejection"), await CreateAsync("Projected and pending"));
        await service.DecideAsync(approved);
        await service.DecideAsync(rejected, rejection: "Not this week.");

        await using var run = Sample.Start(
            service, "dotnet", ["akka-projection/bin/Release/net11.0/AkkaProjection.dll", "sqlite", $"Data Source={service.DatabaseFile};Mode=ReadOnly"]);

        (await run.ExitAsync()).ShouldBe(0, run.Output);
        run.Output.ShouldContain($"{approved}\tapproved\t1\tProjected approval\n");
        run.Output.ShouldContain($"{rejected}\trejected\t1\tProjected rejection\n");
        run.Output.ShouldContain($"{pending}\tpending\t0\tProjected and pending\n");
    }

    private async Task<string> CreateAsync(string title) =>
        (await service.CreateAsync(new { title, approvers = new[] { "group:ops" } })).GetProperty("id").GetString()!;
}
