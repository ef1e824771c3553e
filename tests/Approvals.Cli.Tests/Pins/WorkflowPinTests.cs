using Approvals.Cli.Tests.Running;
using Approvals.Cli.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Pins;

/// <summary>When <c>approvals workflow run</c> checks its files, and what approvers learn about a change.</summary>
[Trait("Tier", "CI")]
public sealed class WorkflowPinTests(RealService service) : IClassFixture<RealService>, IDisposable
{
    private const string Commit = "git -c user.name=a -c user.email=a@example.com commit -qam next";
    private const string Command = "approvals workflow run w.yaml --journal run.jsonl";
    private const string Gate = """type: approval, config: {title: Release, approvers: ["group:ops"]}""";

    private const string Checkout = $"""
        git init -qb main; mkdir out; echo out > .gitignore; echo 1 > out/model.pt; echo 'echo deployed' > deploy.sh; git add .; {Commit}

        """;

    private readonly RunScripts scripts = new(service);

    public void Dispose() => scripts.Dispose();

    [Theory]
    [InlineData("echo other branch")]
    [InlineData("PASSWORD=not-shown")]
    public async Task Branch_that_is_switched_during_a_job_asks_again_and_names_the_script(string script)
    {
        Write($"id: gate, {Gate}", Job("deploy", "migrate", "sh deploy.sh"), Job("migrate", "gate", "git checkout -q other"));
        var branch = $"git checkout -qb other; echo '{script}' > deploy.sh; {Commit}; git checkout -q main";
        using var shell = scripts.Start($"{Checkout}{branch}; {Command}");
        var first = await Approver.IdInAsync(shell);
        ((string)(await scripts.Ann.GetAsync(first))["description"]!).ShouldMatch("(?s)# migrate.*# deploy");

        await scripts.Ann.ApproveAsync(first);

        (await WarningsOfNextAsync(shell, first)).ShouldContain("Files changed during this run: deploy.sh.");
        shell.Error.ShouldNotContain("deploy: started");
    }

    [Theory]
    [InlineData("--pin out", "sh deploy.sh")]
    [InlineData("", "sh deploy.sh out/model.pt")]
    public async Task Overwritten_model_is_named_with_a_warning_about_the_metric(string option, string ship)
    {
        Write(
            Job("train", "", "echo auc=0.93 > $APPROVALS_JOB_OUTPUT"),
            "id: gate, type: approval, dependencies: [train], config: {title: Promote, contextFrom: {auc: /train/auc}}",
            Job("ship", "gate", ship));
        using var shell = scripts.Start($"{Checkout}{Command} {option}");
        var first = await Approver.IdInAsync(shell);

        scripts.Folder.Write("out/model.pt", "2");
        await scripts.Ann.ApproveAsync(first);

        (await WarningsOfNextAsync(shell, first)).ShouldContain("out/model.pt. The values in this request come from before the change.");
    }

    [Theory]
    [InlineData("", "cat out/model.pt", "0.93", "cat out/model.pt")]
    [InlineData("--pin out", "echo", "0.93", "echo")]
    [InlineData("", "echo", "$(ls o*/*)", "echo")]
    public async Task Model_behind_a_value_is_checked_before_every_job(string option, string evaluate, string value, string ship)
    {
        Write(
            Job("train", "", $"{evaluate}; echo value={value} > $APPROVALS_JOB_OUTPUT"), GateAfter("train"),
            Job("stage", "gate", "echo 2 > out/model.pt"), Job("ship", "stage", ship));
        using var shell = scripts.Start($"{Checkout}{Command} {option}");
        var first = await Approver.IdInAsync(shell);

        await scripts.Ann.ApproveAsync(first);

        (await WarningsOfNextAsync(shell, first)).ShouldContain("out/model.pt");
        shell.Error.ShouldNotContain("ship: started");
        await scripts.Ann.ApproveAsync(await Approver.NextIdInAsync(shell, first));
        (await shell.EndAsync()).Exit.ShouldBe(0, shell.Error);
    }

    [Fact]
    public async Task First_request_warns_if_the_model_has_changed_since_its_evaluation()
    {
        Write(
            Job("train", "", "cat out/model.pt; echo value=0.93 > $APPROVALS_JOB_OUTPUT"), Job("stage", "train", "echo 2 > out/model.pt"),
            GateAfter("train, stage"), Job("ship", "gate", "cat out/model.pt"));
        using var shell = scripts.Start(Checkout + Command);

        (await WarningsOfNextAsync(shell, first: "")).ShouldContain("out/model.pt. The values in this request come from before");
    }

    [Fact]
    public async Task Covered_jobs_can_write_each_others_data_and_move_the_model()
    {
        Write(
            Job("train", "", "echo > out/values; echo value=out/model.pt > $APPROVALS_JOB_OUTPUT"), GateAfter("train"),
            Job("stage", "gate", "echo 2 > out/values; mv out/model.pt out/live.pt"), Job("ship", "stage", "cat out/values out/live.pt"));

        var (run, _) = await scripts.ApproveAfterAsync(Checkout + Command, "true");

        run.Exit.ShouldBe(0, run.Error);
    }

    [Fact]
    public async Task Change_during_the_wait_for_another_approval_concerns_both()
    {
        Write(
            $"id: first, {Gate}", Job("stage", "first", "echo"), $"id: second, dependencies: [stage], {Gate}",
            Job("ship", "first, second", "cat out/model.pt"));
        using var shell = scripts.Start(Checkout + Command);
        List<string> ids = [];

        foreach (var gate in (string[])["first", "second", "second", "first"])
        {
            ids.Add(await Approver.NextIdInAsync(shell, [.. ids]));
            ((string?)(await scripts.Ann.GetAsync(ids[^1]))["jobId"]).ShouldBe(gate);
            if (ids.Count == 2)
                scripts.Folder.Write("out/model.pt", "2");
            await scripts.Ann.ApproveAsync(ids[^1]);
        }

        (await shell.EndAsync()).Exit.ShouldBe(0, shell.Error);
    }

    [Fact]
    public async Task Output_of_a_finished_job_and_a_new_commit_message_need_no_approval()
    {
        Write($"id: gate, {Gate}", Job("build", "gate", "cp deploy.sh out"), Job("deploy", "build", "printenv READY"));
        var (failed, _) = await scripts.ApproveAfterAsync(Checkout + Command, $"{Commit} --amend -m reworded");
        failed.Error.ShouldContain("deploy: failed");

        var resumed = await scripts.RunAsync($"READY=1 {Command}");

        resumed.Exit.ShouldBe(0, resumed.Error);
    }

    [Fact]
    public async Task Resumed_run_cannot_exempt_more_than_approvers_read()
    {
        Write($"id: gate, {Gate}", Job("deploy", "gate", "exit 1"));
        var (_, first) = await scripts.ApproveAfterAsync(Checkout + Command, "true");

        using var resumed = scripts.Start($"echo >> deploy.sh; {Command} --no-pin deploy.sh");

        (await WarningsOfNextAsync(resumed, first)).ShouldContain("--no-pin deploy.sh");
    }

    [Fact]
    public async Task Error_after_a_revocation_names_the_option_that_asks_again()
    {
        Write($"id: gate, {Gate}", Job("deploy", "gate", "printenv READY"));
        var (_, first) = await scripts.ApproveAfterAsync(Checkout + Command, "true");

        var revoked = await scripts.RunAsync($"approvals revoke {first} --reason Typo; {Command}");
        var (resumed, _) = await scripts.ApproveAfterAsync($"READY=1 {Command} --ask-again", "true");

        revoked.Error.ShouldContain("stops only the jobs that had not begun");
        revoked.Error.ShouldContain("resume the run with --ask-again");
        (revoked.Exit, resumed.Exit).ShouldBe((14, 0), resumed.Error);
    }

    [Fact]
    public async Task Fix_that_is_committed_after_a_rejection_is_built_before_it_is_requested()
    {
        WriteBuildAndShip();
        using var first = scripts.Start(Checkout + Command);
        await scripts.Ann.RejectAsync(await Approver.IdInAsync(first));
        (await first.EndAsync()).Exit.ShouldBe(10);

        var (resumed, _) = await scripts.ApproveAfterAsync($"echo fixed > deploy.sh; {Commit}; {Command} --ask-again", "true");

        resumed.Error.ShouldContain("build: running: the checkout has changed");
        resumed.Error.ShouldContain("ship: running: fixed");
        resumed.Error.ShouldContain("notify: already succeeded");
        resumed.Error.ShouldNotContain("changed during this run");
    }

    [Fact]
    public async Task Fix_that_is_committed_during_the_wait_is_built_before_it_is_requested()
    {
        WriteBuildAndShip();
        using var shell = scripts.Start(Checkout + Command);
        var first = await Approver.IdInAsync(shell);
        await Eventually.Async(() => shell.Error.Contains("notify: succeeded", StringComparison.Ordinal));
        await scripts.RunAsync($"echo fixed > deploy.sh; {Commit}");

        await scripts.Ann.ApproveAsync(first);
        await scripts.Ann.ApproveAsync(await Approver.NextIdInAsync(shell, first));

        (await shell.EndAsync()).Error.ShouldContain("ship: running: fixed");
    }

    [Fact]
    public async Task Build_beside_the_approval_runs_again_after_a_commit()
    {
        // The build ends before or after the request. A file that 'ship' named would be pinned, and the run would then ask twice.
        var ship = Job("ship", "gate, build", "git config test.built; printenv READY");
        Write(Job("build", "", """git config test.built "$(cat deploy.sh)" """), $"id: gate, {Gate}", ship);
        await scripts.ApproveAfterAsync(Checkout + Command, "true");

        var (resumed, _) = await scripts.ApproveAfterAsync($"echo fixed > deploy.sh; {Commit}; READY=1 {Command}", "true");

        resumed.Error.ShouldContain("ship: running: fixed");
    }

    [Theory]
    [InlineData("", "echo fixed > deploy.sh", "fixed")]
    [InlineData("echo debug > deploy.sh; ", "git checkout -q deploy.sh", "echo deployed")]
    public async Task Build_runs_again_after_an_uncommitted_edit_is_made_or_undone(string before, string change, string shipped)
    {
        WriteBuildAndShip();
        using var shell = scripts.Start(Checkout + before + Command);
        var first = await Approver.IdInAsync(shell);
        await Eventually.Async(() => shell.Error.Contains("notify: succeeded", StringComparison.Ordinal));
        await scripts.RunAsync(change);

        await scripts.Ann.ApproveAsync(first);
        await scripts.Ann.ApproveAsync(await Approver.NextIdInAsync(shell, first));

        (await shell.EndAsync()).Error.ShouldContain($"ship: running: {shipped}");
    }

    [Theory]
    [InlineData("true", "echo")]
    [InlineData(Commit, "echo")]
    [InlineData("true", "cat app.txt")]
    public async Task Edit_during_the_first_of_two_approved_jobs_asks_again(string afterEdit, string use)
    {
        Write($"id: gate, {Gate}", Job("stage", "gate", $"{use}; echo working; read -r line < $PIPE"), Job("ship", "stage", use));
        using var shell = scripts.Start($"echo 1 > app.txt; {Checkout}mkfifo out/pipe; PIPE=out/pipe {Command}");
        var first = await Approver.IdInAsync(shell);
        await scripts.Ann.ApproveAsync(first);
        await Eventually.Async(() => shell.Error.Contains("stage: running: working", StringComparison.Ordinal));

        await scripts.RunAsync($"echo 2 > app.txt; {afterEdit}; echo > out/pipe");

        (await WarningsOfNextAsync(shell, first)).ShouldContain("app.txt");
        shell.Error.ShouldNotContain("ship: started");
        await scripts.Ann.ApproveAsync(await Approver.NextIdInAsync(shell, first));
        (await shell.EndAsync()).Exit.ShouldBe(0, shell.Error);
    }

    [Theory]
    [InlineData($"echo 2 > app.txt; {Commit}", "cat app.txt")]
    [InlineData("cp deploy.sh app.txt; touch untracked", "echo")]
    public async Task Tracked_file_that_an_approved_job_writes_needs_no_approval(string stage, string ship)
    {
        Write($"id: gate, {Gate}", Job("stage", "gate", stage), Job("ship", "stage", ship));

        var (run, _) = await scripts.ApproveAfterAsync($"echo 1 > app.txt; {Checkout}{Command}", "true");

        run.Exit.ShouldBe(0, run.Error);
    }

    [Theory]
    [InlineData(Commit)]
    [InlineData("""sed -i -E 's/("tree":"[0-9a-f]+) [^}]*}/\1/' run.jsonl; ! grep '"tree".*deploy.sh' run.jsonl""")]
    public async Task Edit_that_was_built_repeats_no_job_if_it_is_committed_or_an_earlier_release_did_not_record_it(string change)
    {
        Write(Job("build", "", "echo"), $"id: gate, dependencies: [build], {Gate}", Job("ship", "gate", "printenv READY"));
        using var first = scripts.Start($"{Checkout}echo >> deploy.sh; {Command}");
        await scripts.Ann.RejectAsync(await Approver.IdInAsync(first));
        await first.EndAsync();

        var (resumed, _) = await scripts.ApproveAfterAsync($"{change} && READY=1 {Command} --ask-again", "true");

        resumed.Exit.ShouldBe(0, resumed.Error);
        resumed.Error.ShouldNotContain("build: started");
    }

    [Fact]
    public async Task Commit_of_the_run_itself_repeats_no_job()
    {
        Write(
            Job("build", "", "echo built"), Job("bump", "build", $"echo 2 >> deploy.sh; {Commit}"),
            $"id: gate, dependencies: [build, bump], {Gate}", Job("ship", "gate, build", "printenv READY"));
        var (failed, _) = await scripts.ApproveAfterAsync(Checkout + Command, "true");

        var resumed = await scripts.RunAsync($"READY=1 {Command}");

        resumed.Exit.ShouldBe(0, resumed.Error);
        (failed.Error + resumed.Error).Split("build: started").Length.ShouldBe(2);
    }

    [Fact]
    public async Task Commit_during_a_job_warns_that_the_build_is_older()
    {
        Write(
            Job("build", "", $"cp deploy.sh out/built; echo 2 >> deploy.sh; {Commit}"), $"id: gate, dependencies: [build], {Gate}",
            Job("ship", "gate", "cat out/built"));
        using var shell = scripts.Start(Checkout + Command);

        (await WarningsOfNextAsync(shell, first: "")).ShouldContain("Files changed during this run: deploy.sh.");
    }

    [Fact]
    public async Task Commit_after_an_approved_job_stops_the_run_until_the_earlier_commit_is_back()
    {
        Write(
            Job("build", "", "cp deploy.sh out/built"), Job("bump", "build", $"echo 2 >> .gitignore; {Commit}"),
            $"id: first, dependencies: [bump], {Gate}", Job("stage", "first", "echo"),
            $"id: second, dependencies: [stage], {Gate}", Job("ship", "second", "cat out/built"));
        using var shell = scripts.Start(Checkout + Command);
        var first = await Approver.IdInAsync(shell);
        await scripts.Ann.ApproveAsync(first);
        var second = await Approver.NextIdInAsync(shell, first);
        await scripts.RunAsync($"echo other > deploy.sh; {Commit}");

        await scripts.Ann.ApproveAsync(second);

        var stopped = await shell.EndAsync();
        stopped.Exit.ShouldBe(14, stopped.Error);
        stopped.Error.ShouldContain("ran before the checkout changed");
        (await scripts.RunAsync(Command)).Exit.ShouldBe(14);
        (await scripts.RunAsync($"git checkout -q HEAD~1; {Command}")).Error.ShouldContain("ship: running: echo deployed");
    }

    [Theory]
    [InlineData(@"false\necho deployed", 1)]
    [InlineData(@"set +e\nfalse\necho deployed", 0)]
    [InlineData("false; echo deployed", 1)]
    [InlineData("false || true; echo deployed", 0)]
    public async Task Command_stops_at_the_first_failure(string command, int exit)
    {
        Write($"id: deploy, type: sh, config: {{run: \"{command}\"}}");

        var run = await scripts.RunAsync(Command);

        (run.Exit, run.Error.Contains("running: deployed", StringComparison.Ordinal)).ShouldBe((exit, exit == 0), run.Error);
    }

    [Theory]
    [InlineData("echo deployed", 2)]
    [InlineData("sh reads.sh", 0)]
    public async Task Setting_beside_a_command_must_have_a_reader(string command, int exit)
    {
        scripts.Folder.Write("reads.sh", "echo \"$APPROVALS_JOB_CONFIG\"");
        Write($"id: deploy, type: sh, config: {{run: {command}, env: {{DRY_RUN: '1'}}}}");

        var run = await scripts.RunAsync(Command);

        (run.Exit, run.Error.Contains("nothing reads 'env'", StringComparison.Ordinal)).ShouldBe((exit, exit != 0), run.Error);
    }

    [Fact]
    public async Task Resumed_run_asks_again_for_another_value_of_a_variable_unless_it_is_a_credential()
    {
        Write($"id: gate, {Gate}", Job("deploy", "gate", "echo $VERSION ${API_TOKEN}; false"));
        using var failing = scripts.Start($"VERSION=build-41 API_TOKEN=first-1234 {Command}");
        var first = await Approver.IdInAsync(failing);
        var description = (string)(await scripts.Ann.GetAsync(first))["description"]!;
        description.ShouldContain("These variables are pinned, but not shown");
        description.ShouldNotContain("build-41");
        await scripts.Ann.ApproveAsync(first);
        await failing.EndAsync();

        (await scripts.RunAsync($"VERSION=build-41 API_TOKEN=second-1234 {Command}")).Error.ShouldContain("deploy: started");
        using var changed = scripts.Start($"VERSION=build-42 {Command}");

        (await WarningsOfNextAsync(changed, first)).ShouldContain("the variable VERSION");
        changed.Error.ShouldNotContain("deploy: started");
    }

    [MatrixTheory(CiCases = 2)]
    [InlineData("true", "echo deployed", 1)]
    [InlineData("true", "echo $PIN", 2)]
    [InlineData("echo PIN=4711 > .env", "echo deployed", 2)]
    [InlineData("echo 4711 > pin.yaml", "cat pin.yaml", 2)]
    [InlineData($"echo 4711 > pin.yaml; git init -q; git add pin.yaml; {Commit}", "cat pin.yaml", 1)]
    [InlineData($"echo 1 > pin.yaml; git init -q; git add pin.yaml; {Commit}; echo 4711 > pin.yaml", "echo deployed", 2)]
    public async Task Fingerprint_of_unshown_content_cannot_be_computed_without_the_token(string setup, string command, int fingerprints)
    {
        Write($"id: gate, {Gate}", Job("deploy", "gate", $"sh deploy.sh; {command}"));
        scripts.Folder.Write("deploy.sh", "true");
        (await scripts.RunAsync(setup)).Exit.ShouldBe(0);
        var descriptions = new List<string>();
        foreach (var requester in new[] { "first", "second" })
        {
            var token = Tokens.Create($"{requester}-{fingerprints}", ["requester"], []);
            using var run = scripts.Start($"PIN=4711 APPROVALS_TOKEN={token} approvals workflow run w.yaml --run-id 7");
            var id = await Approver.IdInAsync(run);
            descriptions.Add((string)(await scripts.Ann.GetAsync(id))["description"]!);
            await scripts.Ann.ApproveAsync(id);
            await run.EndAsync();
        }

        descriptions.ShouldAllBe(description => description.Contains("Fingerprint of the pinned files", StringComparison.Ordinal));
        descriptions.Distinct().Count().ShouldBe(fingerprints);
    }

    [Theory]
    [InlineData("--run-id 7", false)]
    [InlineData("--journal run.jsonl", true)]
    public async Task Request_with_unshown_content_is_resumed_with_the_same_token_or_a_journal(string option, bool changesToken)
    {
        Write($"id: gate, {Gate}", Job("deploy", "gate", "echo deployed"));
        scripts.Folder.Write(".env", "PIN=4711");
        var first = Tokens.Create("ci", ["requester"], []);
        var second = changesToken ? Tokens.Create("ci", ["requester"], ["other"]) : first;
        var ids = new List<string>();
        foreach (var token in new[] { first, second })
        {
            using var run = scripts.Start($"exec approvals workflow run w.yaml {option}", ("APPROVALS_TOKEN", token));
            ids.Add(await Approver.IdInAsync(run));
            run.Send("TERM");
            await run.EndAsync();
        }

        ids[1].ShouldBe(ids[0]);
    }

    /// <summary>No approval depends on <c>notify</c>, and the approval depends on <c>build</c> only indirectly.</summary>
    private void WriteBuildAndShip() => Write(
        Job("notify", "", "true"), Job("build", "", "cp deploy.sh out/built"), Job("test", "build", "echo"),
        $"id: gate, dependencies: [test], {Gate}", Job("ship", "gate", "cat out/built"));

    private static string Job(string id, string after, string run) =>
        $"id: {id}, type: sh, dependencies: [{after}], config: {{run: '{run}'}}";

    private static string GateAfter(string jobs) =>
        $"id: gate, type: approval, dependencies: [{jobs}], " + "config: {title: Promote, contextFrom: {value: /train/value}}";

    private void Write(params string[] jobs) =>
        scripts.Folder.Write("w.yaml", $"id: w{Guid.NewGuid():N}\njobs:\n" + string.Concat(jobs.Select(job => $"  - {{{job}}}\n")));

    private async Task<string> WarningsOfNextAsync(Shell shell, string first) =>
        (await scripts.Ann.GetAsync($"{await Approver.NextIdInAsync(shell, first)}/content"))["warnings"]!.ToJsonString();
}
