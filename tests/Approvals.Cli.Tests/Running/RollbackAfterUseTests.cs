using Approvals.Cli.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Running;

/// <summary>Nothing that this version's clients send on their own prevents the previous release from starting.</summary>
[Trait("Tier", "Release")]
public sealed class RollbackAfterUseTests
{
    private static readonly (string, string)[] Job =
    [
        ("GITHUB_ACTIONS", "true"), ("GITHUB_SHA", "4f2a9c1"), ("GITHUB_REF", "refs/heads/main"), ("GITHUB_REPOSITORY", "acme/shop"),
        ("GITHUB_SERVER_URL", "https://github.com"), ("GITHUB_RUN_ID", "7"), ("GITHUB_TRIGGERING_ACTOR", "octocat"),
        ("PYTHONPATH", Path.Combine(Built.Root, "clients/python/src")),
    ];

    [Fact]
    public async Task Previous_release_starts_again_after_ordinary_work_with_the_new_clients()
    {
        var released = ReleasedServer.Previous;
        var service = new RealService { Assembly = released };
        await service.InitializeAsync();
        try
        {
            await service.KillAsync();
            await StartAsync(service, TestedPrograms.Server);
            using var scripts = new RunScripts(service);
            WriteScripts(scripts.Folder);
            string[] commands =
            [
                $"{RunScripts.Ask} -- ./deploy.sh", "approvals workflow run w.json --run-id 7", "python3 refund.py", "node refund.mjs",
            ];
            var ids = new List<string>();
            foreach (var command in commands)
            {
                var (run, id) = await scripts.ApproveAfterAsync(command, "true", Job);
                run.Exit.ShouldBe(0, run.Error);
                ids.Add(id);
            }

            await service.KillAsync();
            await StartAsync(service, released);

            foreach (var id in ids)
                ((string?)(await scripts.Ann.GetAsync(id))["status"]).ShouldBe("approved");
            (await scripts.ApproveAfterAsync(commands[0], "true", Job)).Run.Exit.ShouldBe(0);
        }
        finally
        {
            await service.DisposeAsync();
        }
    }

    private static async Task StartAsync(RealService service, string assembly)
    {
        service.Assembly = assembly;
        await service.StartAsync();
    }

    private static void WriteScripts(ScratchFolder folder)
    {
        folder.Write("deploy.sh", "#!/bin/sh\necho deployed\n", isExecutable: true);
        folder.Write("w.json", """
            {"id":"w","jobs":[{"id":"gate","type":"approval","config":{"title":"Deploy","approvers":["group:ops"]}},
              {"id":"deploy","type":"deploy","dependencies":["gate"],"config":{"run":"./deploy.sh"}}]}
            """);
        folder.Write("refund.py", """
            from approvals import gate
            gate.approved("Refund {amount}", approvers=["group:ops"])(lambda amount: amount)(5)
            """);
        folder.Write("refund.mjs", $$"""
            import { gate } from "{{PackagedTypeScript.Module}}";
            await gate.approved("Refund {amount}", { approvers: ["group:ops"] }, async ({ amount }) => amount)({ amount: 5 });
            """);
    }
}
