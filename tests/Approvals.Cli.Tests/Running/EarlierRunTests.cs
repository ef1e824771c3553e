using Approvals.Cli.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Running;

/// <summary>Resumes what an earlier CLI has started. The approvals of version 0.4.0 do not cover the checkout.</summary>
[Trait("Tier", "System")]
public sealed class EarlierRunTests(RealService service) : IClassFixture<RealService>, IDisposable
{
    private const string Checkout = """
        echo 'cat app.yaml' > deploy.sh; echo approved > app.yaml
        git init -q; git add .; git -c user.name=a -c user.email=a@example.com commit -q -m first

        """;

    private readonly RunScripts scripts = new(service);

    private static string EarlierCli => CliOf("0.4.0");

    public void Dispose() => scripts.Dispose();

    [Theory]
    [InlineData(false, "cancelled")]
    [InlineData(true, "revoked")]
    public async Task Run_asks_again_and_runs_once(bool isApproved, string earlierStatus)
    {
        var line = $"run --approver group:ops --idempotency-key {Guid.NewGuid()}";
        var earlier = Approver.IdIn((await scripts.RunAsync($"{Checkout}{EarlierCli} {line} --wait-for 1s -- sh deploy.sh")).Error)!;
        if (isApproved)
            await scripts.Ann.ApproveAsync(earlier);

        var pending = await scripts.RunAsync($"echo edited > app.yaml; approvals {line} --wait-for 1s -- sh deploy.sh");

        (pending.Exit, pending.Output).ShouldBe((13, ""), pending.Error);
        ((string?)(await scripts.Ann.GetAsync(earlier))["effectiveStatus"]).ShouldBe(earlierStatus);
        await scripts.Ann.ApproveAsync(Approver.IdIn(pending.Error)!);
        (await scripts.RunAsync($"approvals {line} -- sh deploy.sh")).Output.ShouldBe("edited\n");
        (await scripts.RunAsync($"approvals {line} -- sh deploy.sh")).Exit.ShouldBe(14);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Journal_asks_again(bool hasFailed)
    {
        const string Line = "workflow run release.yaml --journal run.jsonl";
        scripts.Folder.Write("release.yaml", """
            id: release
            jobs:
              - { id: approve, type: approval, config: { title: Release, approvers: ["group:ops"] } }
              - { id: deploy, type: deploy, dependencies: [approve], config: { run: sh deploy.sh | grep edited } }
            """);
        using var first = scripts.Start($"{Checkout}exec {EarlierCli} {Line}");
        var earlier = await Approver.IdInAsync(first);
        if (hasFailed)
            await scripts.Ann.ApproveAsync(earlier);
        else
            first.Send("KILL");
        await first.EndAsync();

        using var resumed = scripts.Start($"echo edited > app.yaml; approvals {Line}");
        var id = await Approver.IdInAsync(resumed);

        id.ShouldNotBe(earlier);
        await scripts.Ann.ApproveAsync(id);
        (await resumed.EndAsync()).Exit.ShouldBe(0, resumed.Error);
    }

    [Fact]
    public async Task Request_that_only_named_an_SQL_file_is_replaced_by_one_that_shows_it()
    {
        var line = $"run --approver group:ops --idempotency-key {Guid.NewGuid()} --wait-for 1s -- true '.read 0042.sql'";
        var earlier = await scripts.RunAsync($"echo 'DROP TABLE orders;' > 0042.sql; {CliOf("0.6.0")} {line}");

        var resumed = await scripts.RunAsync($"approvals {line}");

        resumed.Exit.ShouldBe(13, resumed.Error);
        ((string?)(await scripts.Ann.GetAsync(Approver.IdIn(earlier.Error)!))["status"]).ShouldBe("cancelled");
        (await scripts.Ann.GetAsync(Approver.IdIn(resumed.Error)!)).ToJsonString().ShouldContain("DROP TABLE orders;");
    }

    private static string CliOf(string version) => Path.Combine(Path.GetDirectoryName(ReleasedServer.Of(version))!, "cli", "approvals");
}
