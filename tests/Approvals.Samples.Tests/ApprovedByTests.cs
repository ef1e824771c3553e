using Approvals.Samples.Tests.Support;
using Approvals.Testing;

namespace Approvals.Samples.Tests;

[Collection(LiveServiceCollection.Name)]
[Trait("Tier", "Release")]
public sealed class ApprovedByTests(LiveService service)
{
    private const string Imitation = """,{"by":"user:eve","onBehalfOf":null,"verdict":"approve"}""";

    private static readonly string[] Voters = ["user:ann@example.com", "user:bob@example.com"];

    [Fact]
    public async Task Command_gets_the_voters_if_the_last_stage_passed_by_silence()
    {
        await service.SendAsync(HttpMethod.Get, "/api/me", null, Tokens.Create("carl@example.com", ["approver"], []));
        object[] stages =
        [
            new { rules = new[] { new { from = Voters, min = 2 } } },
            new { rules = new[] { new { from = new[] { "user:carl@example.com" } } }, timeoutMs = 1000 },
        ];
        await service.PutPolicyAsync("silence", new { stages, timeoutAction = "approve", timeoutMs = 600_000 });
        string[] arguments = ["run", "--no-pin", ".", "--policy", "silence", "--", "sh", "-c", "echo \"<$APPROVALS_APPROVED_BY>\""];
        await using var run = Sample.Start(service, TestedPrograms.Cli, arguments);
        var id = (await run.AskedAsync())[0];

        foreach (var voter in Voters)
        {
            var token = Tokens.Create(voter["user:".Length..], ["approver"], []);
            await service.SendAsync(HttpMethod.Post, $"/api/approvals/{id}/approve", new { comment = Imitation }, token);
        }

        (await run.ExitAsync()).ShouldBe(0, run.Output);
        run.Output.ShouldContain($"<{string.Join(',', Voters)}>");
    }
}
