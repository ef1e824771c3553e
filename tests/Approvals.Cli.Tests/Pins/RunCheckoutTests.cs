using System.Text.Json.Nodes;
using Approvals.Cli.Tests.Running;
using Approvals.Cli.Tests.Support;
using Approvals.Testing;
using static Approvals.Cli.Tests.Running.RunScripts;

namespace Approvals.Cli.Tests.Pins;

/// <summary><c>approvals run</c> and workflows in a Git checkout, against a real server.</summary>
[Trait("Tier", "CI")]
public sealed class RunCheckoutTests(RealService service) : IClassFixture<RealService>, IDisposable
{
    private const string Commit = "git -c user.name=a -c user.email=a@example.com commit -q --allow-empty -m next";

    private const string Shop = $"""
        mkdir -p bin migrations chart/templates modules/db; export PATH="$PWD/bin:$PATH"
        for name in make helm terraform; do ln -s /bin/true bin/$name; done
        printf '#!/bin/sh\necho deployed\n' > deploy.sh; chmod +x deploy.sh; echo 'print("deployed")' > manage.py
        touch deploy.mk app.yaml migrations/0001.py chart/templates/app.yaml modules/db/main.tf
        git init -q; git add .; {Commit}

        """;

    private const string Workflow = """
        id: release
        jobs:
          - { id: approve, type: approval, config: { title: Release, approvers: ["group:ops"] } }
          - { id: migrate, type: deploy, dependencies: [approve], config: { run: grep -r --include untracked --include 0001.py fixed } }
        """;

    private readonly RunScripts scripts = new(service);

    public void Dispose() => scripts.Dispose();

    [Theory]
    [InlineData("make deploy", "deploy.mk")]
    [InlineData("python3 manage.py migrate", "migrations/0002.py")]
    [InlineData("helm upgrade shop ./chart", "chart/templates/app.yaml")]
    [InlineData("terraform apply", "modules/db/main.tf")]
    [InlineData("./deploy.sh", "app.yaml")]
    public async Task Edit_during_the_wait_stops_the_command_and_leaves_the_approval_unused(string command, string file)
    {
        var (run, id) = await scripts.ApproveAfterAsync($"{Shop}{Ask} -- {command}", $"echo >> {file}");

        (run.Exit, run.Output).ShouldBe((14, ""), run.Error);
        run.Error.ShouldContain($"Changed since the request was created: {file}.");
        run.Error.ShouldMatch("An edit during the wait stops the command[\\s\\S]* --no-pin . --pin DIRECTORY");
        var approval = await scripts.Ann.GetAsync(id);
        (approval["collectedAt"], approval["result"]).ShouldBe((null, null));
    }

    [Theory]
    [Trait("Tier", "Release")]
    [InlineData("", $"git checkout -qb wip; echo >> app.yaml; {Commit} -a", 14)]
    [InlineData("", $"chmod +x app.yaml; {Commit} -a", 14)]
    [InlineData("", $"git mv app.yaml other.yaml; {Commit}", 14)]
    [InlineData("", $"{Commit} --amend -m reworded", 0)]
    [InlineData("--no-pin chart", $"echo >> chart/templates/app.yaml; {Commit} -a", 0)]
    [InlineData("", "touch .deploy.sh.swp", 0)]
    [InlineData("--no-pin .", $"echo >> app.yaml; {Commit}", 0)]
    [InlineData("--no-pin chart", "echo >> chart/templates/app.yaml", 0)]
    [InlineData("--no-pin chart", "echo >> app.yaml", 14)]
    [InlineData("--no-pin . --pin chart", "touch chart/templates/new.yaml", 14)]
    [InlineData("--no-pin . --pin chart", "touch new.yaml", 0)]
    public async Task Options_choose_what_may_change(string options, string change, int exitCode)
    {
        var (run, _) = await scripts.ApproveAfterAsync($"{Shop}{Ask} {options} -- ./deploy.sh", change);
        run.Exit.ShouldBe(exitCode, run.Error);
    }

    [Theory]
    [Trait("Tier", "Release")]
    [InlineData("$0 2>&1 | tee deploy.log >&2", "deploy.log")]
    [InlineData("$0 2>&1 | tee out.txt >&2", "out.txt")]
    [InlineData("$0 2>&1 | cat | tee -a first.txt out.txt >&2", "out.txt")]
    [InlineData("exec > >(tee out.txt >&2) 2>&1; $0", "out.txt")]
    [InlineData("nohup $0 > nohup.out", "nohup.out")]
    [InlineData("touch out.txt; (tail -f out.txt --pid $$ >&2 &); $0 > out.txt 2>&1", "out.txt")]
    public async Task Output_of_the_run_does_not_stop_it(string line, string file)
    {
        await scripts.ApproveAfterAsync(Shop + line.Replace("$0", $"{Ask} -- ./deploy.sh", StringComparison.Ordinal), "true");
        (await File.ReadAllLinesAsync(scripts.Folder.PathOf(file))).ShouldContain("deployed");
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Approvers_read_the_commit_and_the_uncommitted_files()
    {
        var (run, id) = await scripts.ApproveAfterAsync($"{Shop}echo >> migrations/0001.py; {Ask} -- helm upgrade -f app.yaml", "true");

        var commit = (await scripts.RunAsync("git rev-parse HEAD")).Output[..7];
        run.Error.ShouldContain($"Pinned: the checkout at commit {commit} with 1 uncommitted file, plus app.yaml.");
        var shown = (await scripts.RunAsync($"approvals show {id}")).Output;
        shown.ShouldContain($"Runs at commit {commit} with 1 uncommitted file, according to ci. Ignored files, installed programs "
            + "and environment variables are not checked. Uncommitted: migrations/0001.py. Checked, but not shown: app.yaml.");
        shown.ShouldNotContain("it can contain secrets");
    }

    [Theory]
    [Trait("Tier", "Release")]
    [InlineData("", "echo hello", @"only the command line\.")]
    [InlineData(Shop, "./deploy.sh", @"the checkout at commit \w{7}, plus deploy\.sh\. Approvers see \./deploy\.sh\. An edit .*")]
    public async Task Link_comes_first_and_one_line_says_what_is_pinned(string setup, string command, string pinned)
    {
        var (run, id) = await scripts.ApproveAfterAsync($"{setup}{Ask} -- {command}", "true");

        run.Error.ShouldMatch($"^Waiting for group:ops until .*/approvals/{id}\nPinned: {pinned}\nThe request was approved by ann");
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Refused_request_prints_only_its_error()
    {
        var run = await scripts.RunAsync($"{Shop}approvals run --approver ops -- ./deploy.sh");

        run.ShouldBe(new Run(1, "", "invalid-request: --approver 'ops' must be user:NAME, group:NAME, or service:NAME.\n"));
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task CI_run_shows_the_commit_that_is_checked_out_and_lets_other_steps_write_files()
    {
        (string, string)[] gitHub = [("GITHUB_ACTIONS", "true"), ("GITHUB_SHA", new string('4', 40)), ("GITHUB_REF", "refs/heads/main")];

        var (run, id) = await scripts.ApproveAfterAsync($"{Shop}{Ask} -- ./deploy.sh", "touch coverage.xml", gitHub);

        run.Exit.ShouldBe(0, run.Error);
        var commit = (await scripts.RunAsync("git rev-parse HEAD")).Output[..7];
        var content = await scripts.Ann.GetAsync($"{id}/content");
        content["warnings"]!.ToJsonString().ShouldContain($"the run is for commit 4444444, but {commit} is checked out");
        content["artifacts"]!.ToJsonString().ShouldContain($"Runs at commit {commit}, according to ci. Untracked files, ignored files");
        content["values"]!.ToJsonString().ShouldNotMatch("4444444|refs/heads/main");
    }

    [Theory]
    [Trait("Tier", "Release")]
    [InlineData("chown -R nobody .", "true", "Pinned: the tracked files at commit")]
    [InlineData("truncate -s 2G dump", "false", "untracked files in")]
    public async Task Checkout_of_another_user_in_CI_or_with_large_files_is_pinned_less(string setup, string ci, string message)
    {
        var (run, id) = await scripts.ApproveAfterAsync($"{Shop}{setup}; {Ask} -- ./deploy.sh", "echo >> app.yaml", ("CI", ci));

        run.Exit.ShouldBe(14, run.Error);
        run.Error.ShouldContain(message);
        (await scripts.Ann.GetAsync($"{id}/content")).ToJsonString().ShouldContain("Untracked files, ignored files, installed programs");
    }

    [Theory]
    [Trait("Tier", "Release")]
    [InlineData("chown -R nobody .", "git config --global --add safe.directory")]
    [InlineData("echo broken > .git/index", "because Git failed")]
    [InlineData("git init -q inner; echo broken > inner/.git/index", "because Git failed")]
    public async Task Command_runs_in_a_checkout_that_Git_cannot_read_only_without_its_pin(string setup, string message)
    {
        var refused = await scripts.RunAsync($"{Shop}{setup}; {Ask} -- echo deployed");

        (refused.Exit, refused.Output).ShouldBe((2, ""), refused.Error);
        refused.Error.ShouldContain(message);
        refused.Error.ShouldContain("--no-pin .");
        (await scripts.ApproveAfterAsync($"{Ask} --no-pin . -- echo deployed", "true")).Run.Output.ShouldBe("deployed\n");
    }

    [Theory]
    [Trait("Tier", "Release")]
    [InlineData($"{Ask} -- touch deployed")]
    [InlineData("approvals workflow run w.json")]
    public async Task Nothing_runs_if_Git_fails_after_the_request_or_in_the_next_run(string line)
    {
        scripts.Folder.Write("w.json", """
            {"id":"w","jobs":[{"id":"gate","type":"approval","config":{"title":"Deploy","approvers":["group:ops"]}},
              {"id":"deploy","type":"deploy","dependencies":["gate"],"config":{"run":"touch deployed"}}]}
            """);

        var (approved, _) = await scripts.ApproveAfterAsync($"{Shop}{line}", "echo broken > .git/index");
        var next = await scripts.RunAsync(line);

        new[] { approved, next }.ShouldAllBe(run => run.Exit != 0 && run.Error.Contains("--no-pin .", StringComparison.Ordinal));
        File.Exists(scripts.Folder.PathOf("deployed")).ShouldBeFalse();
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Checkout_of_the_script_is_pinned_too()
    {
        const string Setup = $"mkdir shop here; (cd shop; {Shop}); cd here; git init -q";
        var (run, id) = await scripts.ApproveAfterAsync($"{Setup}; {Ask} -- ../shop/deploy.sh", "echo >> shop/app.yaml");

        run.Exit.ShouldBe(14, run.Error);
        (await scripts.Ann.GetAsync($"{id}/content")).ToJsonString().ShouldMatch("first commit.* Runs code from .*/shop at commit");
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Callers_own_checkout_value_is_kept_and_the_pin_applies()
    {
        const string Change = $"echo >> app.yaml; {Commit} -a";
        var (run, id) = await scripts.ApproveAfterAsync($$"""{{Shop}}{{Ask}} --context '{"checkout":"cart-7"}' -- true""", Change);
        (run.Exit, (string?)(await scripts.Ann.GetAsync(id))["context"]!["checkout"]).ShouldBe((14, "cart-7"), run.Error);
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Approval_can_be_used_after_the_change_is_undone()
    {
        var line = $"{Ask} --idempotency-key {Guid.NewGuid()} -- ./deploy.sh";
        var (run, _) = await scripts.ApproveAfterAsync($"{Shop}echo 1 > app.yaml; {line}", "echo 2 > app.yaml");
        run.Exit.ShouldBe(14, run.Error);

        (await scripts.RunAsync(line)).Exit.ShouldBe(14);
        (await scripts.RunAsync($"echo 1 > app.yaml; {line}")).Output.ShouldBe("deployed\n");
    }

    [Theory]
    [Trait("Tier", "Release")]
    [InlineData("git checkout -q app.yaml; echo", true)]
    [InlineData("echo q", false)]
    public async Task Terminal_waits_until_the_change_is_undone(string answer, bool runs)
    {
        using var shell = scripts.Start($"{Shop}mkfifo keys; script -qefc '{Ask} -- ./deploy.sh' /dev/null 0<> keys >&2");
        var id = await Approver.IdInAsync(shell);
        await scripts.RunAsync("echo >> app.yaml");
        await scripts.Ann.ApproveAsync(id);
        await shell.SaysAsync("Changed since the request was created: app.yaml.");

        await scripts.RunAsync($"{answer} > keys");

        var run = await shell.EndAsync();
        (run.Exit, run.Error.Contains("deployed", StringComparison.Ordinal)).ShouldBe((runs ? 0 : 14, runs), run.Error);
    }

    [Theory]
    [InlineData("", $"echo fixed > migrations/0001.py; git add migrations; {Commit}", true)]
    [InlineData("", "echo fixed > migrations/untracked", false)]
    [InlineData("--pin migrations", "echo fixed > migrations/untracked", true)]
    public async Task Resumed_workflow_asks_again_if_the_checkout_has_changed(string option, string fix, bool asksAgain)
    {
        var command = $"approvals workflow run release.yaml --journal run.jsonl {option}";
        scripts.Folder.Write("release.yaml", Workflow);
        var (failed, first) = await scripts.ApproveAfterAsync(Shop + command, "true");
        failed.Exit.ShouldBe(1, failed.Error);
        ((string)(await scripts.Ann.GetAsync(first))["description"]!).ShouldMatch("Runs at commit [0-9a-f]{7}. Untracked files");

        using var resumed = scripts.Start($"{fix}; {command}");
        if (asksAgain)
        {
            var second = await Approver.IdInAsync(resumed);
            (second == first, resumed.Error.Contains("migrate: started", StringComparison.Ordinal)).ShouldBe((false, false));
            await scripts.Ann.ApproveAsync(second);
        }

        (await resumed.EndAsync()).Exit.ShouldBe(0, resumed.Error);
    }

    [Fact]
    public async Task Hook_shows_its_script_and_an_allowance_does_not_cover_a_changed_one()
    {
        scripts.Folder.Write("policy.json", """
            {"approvers":["group:ops"],"allowance":{"sameAs":["/toolCall/arguments/command"],"uses":10,"forMs":3600000}}
            """);
        var admin = ("APPROVALS_TOKEN", Tokens.Create("oliver", ["operator"], []));
        var stored = await scripts.RunAsync("mv policy.json scripts.json; approvals policy apply scripts.json", admin);
        stored.Exit.ShouldBe(0, stored.Error);
        scripts.Folder.Write("cleanup.sh", "rm -r tmp");

        using var first = StartHook();
        var request = await PendingAsync();
        ((string?)request["context"]!["commandFiles"]![0]!["content"]).ShouldBe("rm -r tmp");
        await scripts.Ann.ApproveAsync((string)request["id"]!, """{"allowance":{"uses":10,"forMs":3600000}}""");
        (await first.EndAsync()).Output.ShouldContain("\"allow\"");
        using var covered = StartHook();
        (await covered.EndAsync()).Output.ShouldContain("\"allow\"");

        scripts.Folder.Write("cleanup.sh", "rm -r src");
        using var changed = StartHook();
        request = await PendingAsync();
        scripts.Folder.Write("cleanup.sh", "rm -r ~");
        await scripts.Ann.ApproveAsync((string)request["id"]!);
        (await changed.EndAsync()).Output.ShouldContain("its script changed");
    }

    private Shell StartHook()
    {
        var call = $$"""
            {"session_id":"s","cwd":"{{scripts.Folder.Root}}","hook_event_name":"PreToolUse","tool_name":"Bash",
             "tool_input":{"command":"sh cleanup.sh"},"tool_use_id":"{{Guid.NewGuid()}}"}
            """;
        return scripts.Start($"cd /; approvals hook claude-code --policy scripts <<< '{call}'");
    }

    private async Task<JsonNode> PendingAsync()
    {
        JsonArray items = [];
        await Eventually.Async(async () =>
        {
            items = (await scripts.Ann.GetAsync("pending?workflowId=claude-code"))["items"]!.AsArray();
            return items.Count == 1;
        });
        return items[0]!;
    }
}
