using System.Text.Json.Nodes;
using Approvals.Cli.Tests.Support;
using Approvals.Testing;
using static Approvals.Cli.Tests.Running.RunScripts;

namespace Approvals.Cli.Tests.Running;

/// <summary><c>approvals run</c> and <c>approvals workflow run</c> as steps of a script or a CI job.</summary>
[Trait("Tier", "Release")]
public sealed class RunJobTests(RealService service) : IClassFixture<RealService>, IDisposable
{
    private static readonly (string, string)[] GitHub =
    [
        ("GITHUB_ACTIONS", "true"), ("GITHUB_SHA", "4f2a9c1"), ("GITHUB_REF", "refs/heads/main"), ("GITHUB_REPOSITORY", "acme/shop"),
        ("GITHUB_SERVER_URL", "https://github.com"), ("GITHUB_RUN_ID", "7"), ("GITHUB_TRIGGERING_ACTOR", "octocat"),
    ];

    private readonly RunScripts scripts = new(service);

    public void Dispose() => scripts.Dispose();

    [Fact]
    public async Task Command_gets_the_ID_the_approvers_and_the_inputs()
    {
        scripts.Folder.Write("request.json", """{"inputs": [{"name": "replicas", "type": "number", "default": "9"}]}""");
        using var shell = scripts.Start($"{Ask} --file request.json -- printenv APPROVALS_ID APPROVALS_APPROVED_BY APPROVALS_INPUTS");
        var id = await Approver.IdInAsync(shell);
        await scripts.Ann.ApproveAsync(id, """{"inputs": {"replicas": 3}}""");
        (await shell.EndAsync()).Output.ShouldBe($"{id}\nuser:ann\n{{\"replicas\":3}}\n");
        (await scripts.RunAsync($"approvals show {id}")).Output.ShouldMatch(@"Approved with +replicas: 3\nStarted +\d{4}-");
    }

    [Fact]
    public async Task Resumed_workflow_does_not_ask_for_a_job_that_has_run()
    {
        scripts.Folder.Write("second.sh", "exit 1");
        scripts.Folder.Write("release.yaml", """
            id: release
            jobs:
              - { id: approve, type: approval, config: { title: Release, approvers: ["group:ops"] } }
              - { id: staging, type: deploy, dependencies: [approve], config: { run: echo first } }
              - { id: production, type: deploy, dependencies: [staging], config: { run: sh second.sh } }
            """);
        const string Command = "approvals workflow run release.yaml --journal run.jsonl";
        using var failing = scripts.Start(Command, [await KeyAsync()]);
        await scripts.Ann.ApproveAsync(await Approver.IdInAsync(failing));
        await failing.EndAsync();
        scripts.Folder.Write("second.sh", "echo second");

        using var resumed = scripts.Start(Command, [await KeyAsync()]);
        await Eventually.Async(() => resumed.Error.Contains("Waiting for ", StringComparison.Ordinal));

        var description = (string)(await scripts.Ann.GetAsync(await Approver.IdInAsync(resumed)))["description"]!;
        description.ShouldContain("echo second");
        description.ShouldNotContain("echo first");
        description.ShouldMatch(@"They do not run again.*\s+```\s+staging\s");
    }

    [Fact]
    public async Task Workflow_asks_again_if_a_file_that_approvers_cannot_see_changes()
    {
        scripts.Folder.Write("values.yaml", "replicas: 1");
        scripts.Folder.Write("release.yaml", """
            id: release
            jobs:
              - { id: approve, type: approval, config: { title: Release, approvers: ["group:ops"] } }
              - { id: deploy, type: deploy, dependencies: [approve], config: { run: cat values.yaml } }
            """);
        using var shell = scripts.Start("approvals workflow run release.yaml", [await KeyAsync()]);
        var id = await Approver.IdInAsync(shell);

        scripts.Folder.Write("values.yaml", "replicas: 0");
        await scripts.Ann.ApproveAsync(id);

        await Eventually.Async(() => shell.Error.Split("Waiting for ").Length == 3);
        shell.Error.ShouldNotContain("replicas");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Workflow_in_CI_names_its_starter_and_asks_again_only_for_a_foreign_commit(bool isChanged)
    {
        const string Commit = "echo >> version; git add version; git -c user.name=a -c user.email=a@example.com commit -q -m next";
        scripts.Folder.Write("release.yaml", $$"""
            id: release
            jobs:
              - { id: approve, type: approval, config: { title: Release, approvers: ["group:ops"] } }
              - { id: bump, type: bump, dependencies: [approve], config: { run: "{{Commit}}" } }
              - { id: deploy, type: deploy, dependencies: [bump], config: { run: echo deployed } }
            """);
        using var shell = scripts.Start($"git init -q; {Commit}; approvals workflow run release.yaml", [.. GitHub, await KeyAsync()]);
        var id = await Approver.IdInAsync(shell);
        ((string?)(await scripts.Ann.GetAsync(id))["initiator"]).ShouldBe("user:octocat");

        await scripts.RunAsync(isChanged ? Commit : "true");
        await scripts.Ann.ApproveAsync(id);

        if (isChanged)
            await Eventually.Async(() => shell.Error.Split("Waiting for ").Length == 3);
        else
            (await shell.EndAsync()).Exit.ShouldBe(0);
        shell.Error.Contains("deploy: running: deployed", StringComparison.Ordinal).ShouldBe(!isChanged, shell.Error);
    }

    [Fact]
    public async Task CI_step_fails_if_only_the_person_who_started_it_could_approve()
    {
        var run = await scripts.RunAsync("approvals run --approver user:octocat --wait-for 1s -- true", [.. GitHub, await KeyAsync()]);
        run.Exit.ShouldBe(1, run.Error);
        run.Error.ShouldContain("not enough approvers");
    }

    [Fact]
    public async Task CI_step_sends_the_facts_of_its_run()
    {
        var token = await KeyAsync();
        var (run, id) = await scripts.ApproveAfterAsync($$"""{{Ask}} --context '{"ref":"mine"}' -- true""", "true", [.. GitHub, token]);
        run.Exit.ShouldBe(0, run.Error);
        var approval = await scripts.Ann.GetAsync(id);
        var context = approval["context"]!;
        $"{context["commit"]} {context["ref"]} {context["repository"]}".ShouldBe("4f2a9c1 mine acme/shop");
        $"{approval["link"]} {approval["initiator"]}".ShouldBe("https://github.com/acme/shop/actions/runs/7 user:octocat");
    }

    [Fact]
    public async Task Facts_do_not_approve_a_request_that_needed_a_vote_without_them()
    {
        scripts.Folder.Write("request.json", """{"autoApprove": {"path": "/ref", "op": "eq", "value": "refs/heads/main"}}""");
        var (_, id) = await scripts.ApproveAfterAsync($"{Ask} --file request.json -- true", "true", GitHub);
        var approval = await scripts.Ann.GetAsync(id);
        $"{approval["decision"]!["cause"]} {approval["context"]!["ci"]!["ref"]}".ShouldBe("votes refs/heads/main");
    }

    [Theory]
    [InlineData("INT")]
    [InlineData("TERM")]
    [InlineData("KILL")]
    public async Task Signal_to_the_shell_of_a_CI_step_cancels_the_request(string signal)
    {
        scripts.Folder.Write("step.sh", $"{Ask} -- echo deployed\n");
        using var shell = scripts.Start("exec env --default-signal bash -e step.sh", GitHub);
        var id = await Approver.IdInAsync(shell);

        shell.Send(signal);

        (await shell.EndAsync()).Output.ShouldBeEmpty();
        ((string?)(await scripts.Ann.GetAsync(id))["status"]).ShouldBe("cancelled");
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Interrupt_stops_the_script_around_a_waiting_or_running_command(bool isRunning)
    {
        scripts.Folder.Write("script.sh", $"{Ask} -- sh -c 'echo ready >&2; exec tail -f /dev/null'\necho continued\n");
        using var shell = scripts.Start("exec setsid env --default-signal bash script.sh");
        var id = await Approver.IdInAsync(shell);
        if (isRunning)
        {
            await scripts.Ann.ApproveAsync(id);
            await shell.SaysAsync("ready");
        }

        await shell.SendToGroupAsync("INT");

        var run = await shell.EndAsync();
        (run.Exit, run.Output).ShouldBe((130, ""), run.Error);
    }

    [Theory]
    [InlineData("TERM", false, 143)]
    [InlineData("INT", true, 130)]
    public async Task Workflow_gives_its_job_the_signal_once_and_reports_the_result(string signal, bool isToGroup, int exitCode)
    {
        scripts.Folder.Write("job.sh", $"trap 'echo cleaning up' {signal}\nsh -c 'echo ready; exec tail -f /dev/null'\nexit 1\n");
        scripts.Folder.Write("w.json", """
            {"id":"w","jobs":[{"id":"gate","type":"approval","config":{"title":"Deploy","approvers":["group:ops"]}},
              {"id":"deploy","type":"deploy","dependencies":["gate"],"config":{"run":"sh job.sh; true"}}]}
            """);
        using var shell = scripts.Start("exec setsid env --default-signal approvals workflow run w.json");
        var id = await Approver.IdInAsync(shell);
        await scripts.Ann.ApproveAsync(id);
        await shell.SaysAsync("ready");

        if (isToGroup)
            await shell.SendToGroupAsync(signal);
        else
            shell.Send(signal);

        var run = await shell.EndAsync();
        (run.Exit, run.Error.AsSpan().Count("cleaning up")).ShouldBe((exitCode, 1), run.Error);
        ((string?)(await scripts.Ann.GetAsync(id))["result"]?["outcome"]).ShouldBe("failed");
    }

    [Fact]
    public async Task Key_of_a_request_from_another_place_is_refused_with_what_differs()
    {
        var line = $"{Ask} --idempotency-key {Guid.NewGuid()} --wait-for 1s -- true";
        (await scripts.RunAsync(line)).Exit.ShouldBe(13);
        var run = await scripts.RunAsync($"cd /; {line}");
        run.Exit.ShouldBe(1);
        run.Error.ShouldContain($"differs in the working directory ({scripts.Folder.Root}, not /).");
        run.Error.ShouldContain("use a new key");
    }

    [Fact]
    public async Task Workflow_shows_its_script_and_asks_again_if_the_script_changes_during_the_wait()
    {
        scripts.Folder.Write("deploy.sh", "#!/bin/sh\necho deployed\n", isExecutable: true);
        scripts.Folder.Write("w.json", """
            {"id":"edited","jobs":[{"id":"gate","type":"approval","config":{"title":"Deploy","approvers":["group:ops"]}},
              {"id":"deploy","type":"deploy","dependencies":["gate"],"config":{"run":"./deploy.sh > ran; echo >> deploy.sh"}},
              {"id":"again","type":"deploy","dependencies":["deploy"],"config":{"run":"./deploy.sh >> ran"}}]}
            """);
        using var shell = scripts.Start("approvals workflow run w.json && cat ran >&2");
        var first = await Approver.IdInAsync(shell);
        ((string?)(await scripts.Ann.GetAsync(first))["description"]).ShouldNotBeNull().ShouldContain("    echo deployed");
        scripts.Folder.Write("deploy.sh", "#!/bin/sh\necho edited\n", isExecutable: true);
        await scripts.Ann.ApproveAsync(first);

        var second = await NextRequestAsync();
        File.Exists(scripts.Folder.PathOf("ran")).ShouldBeFalse();
        ((string?)(await scripts.Ann.GetAsync(second))["description"]).ShouldNotBeNull().ShouldContain("    echo edited");
        await scripts.Ann.ApproveAsync(second);
        // The first job edits the script of the second.
        await scripts.Ann.ApproveAsync(await NextRequestAsync());
        (await shell.EndAsync()).Error.ShouldEndWith("edited\nedited\n");

        async Task<string> NextRequestAsync()
        {
            JsonArray? items = null;
            await Eventually.Async(async () =>
            {
                items = JsonNode.Parse((await scripts.RunAsync("approvals list --workflow edited -o json")).Output)!["items"]!.AsArray();
                return items.Count == 1;
            });
            return (string)items![0]!["id"]!;
        }
    }

    private async Task<(string, string)> KeyAsync()
    {
        var admin = ("APPROVALS_TOKEN", Tokens.Create("oliver", ["operator"], []));
        var key = await scripts.RunAsync("approvals key create ci --role requester -o json", admin);
        return ("APPROVALS_TOKEN", (string)JsonNode.Parse(key.Output)!["key"]!);
    }
}
