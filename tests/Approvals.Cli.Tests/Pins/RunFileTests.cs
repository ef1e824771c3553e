using System.Text.Json.Nodes;
using Approvals.Cli.Tests.Running;
using Approvals.Cli.Tests.Support;
using static Approvals.Cli.Tests.Running.RunScripts;

namespace Approvals.Cli.Tests.Pins;

/// <summary>What <c>approvals run</c> pins and shows without being asked.</summary>
[Trait("Tier", "Release")]
public sealed class RunFileTests(RealService service) : IClassFixture<RealService>, IDisposable
{
    private const string Secret = "hunter2-do-not-upload";

    /// <summary>The programs only stand in for the real ones, because the CLI reads nothing but their names.</summary>
    private const string Files = $$"""
        mkdir bin sub
        for name in psql pg_dump kubectl helm ssh docker gcloud terraform curl sqlite3 node sudo scp make
        do ln -s /bin/true bin/$name; done
        export PATH="$PWD/bin:$PATH"
        printf '#!/bin/sh\necho deployed\n' | tee deploy.sh sub/deploy.sh > job; chmod +x deploy.sh sub/deploy.sh job
        echo 'print(1)' > migrate.py; echo 'run()' > app.js; echo 'ALTER TABLE orders ADD note text;' > 0042.sql
        echo 'deploy:' | tee sub/rules.mk > Makefile; echo "CREATE USER app PASSWORD '{{Secret}}';" > user.sql
        echo 'export PASSWORD={{Secret}}' | tee .env settings > env.sh
        printf '#!/bin/sh\ncurl -H "Authorization: ghp_%036d" # {{Secret}}\n' 7 > leaky.sh
        printf 'apiVersion: v1\nkind: Secret\nstringData: {a: {{Secret}}}\n' > secret.yaml
        printf 'apiVersion: v1\nkind: Config\nusers: [{token: {{Secret}}}]\n' > cluster.yaml
        echo 'password: {{Secret}}' | tee values.yaml body.json main.tf id_ed25519 token.txt dump.sql shop.db app.log > sa.json

        """;

    private readonly RunScripts scripts = new(service);

    /// <summary>A file is shown, named, exempt or hidden. Messages offer Review for a hidden file.</summary>
    public static TheoryData<string, string, string, int> OrdinaryCommands => new()
    {
        { "-- ./deploy.sh production", "shown ./deploy.sh", "deploy.sh", 14 },
        { "-- ./deploy.sh", "shown ./deploy.sh", "env.sh", 14 },
        { "-- ./deploy.sh", "shown ./deploy.sh", "new.sh", 14 },
        { "-- ./deploy.sh", "shown ./deploy.sh", ".env", 14 },
        { "-- ./deploy.sh", "shown ./deploy.sh", "values.yaml", 0 },
        { "--no-pin . -- ./deploy.sh", "shown ./deploy.sh", "env.sh", 0 },
        { "--no-pin . -- ./deploy.sh", "shown ./deploy.sh", "deploy.sh", 14 },
        { "-- terraform apply $(touch tfplan; echo tfplan)", "named tfplan", "tfplan", 14 },
        { "-- sh -c 'cd sub && sh rules.mk'", "named sub, shown sub/rules.mk", "sub/rules.mk", 14 },
        { "-- ./job", "shown ./job", "job", 14 },
        { "-- bash -euo pipefail deploy.sh", "shown deploy.sh", "deploy.sh", 14 },
        { "-- python3 migrate.py --config=values.yaml", "shown migrate.py, named values.yaml", "values.yaml", 14 },
        { "-- sudo -u app env A=1 timeout 60 ./deploy.sh", "shown ./deploy.sh", "deploy.sh", 14 },
        { "-- sh -c '. ./.env && ./deploy.sh'", "named ./.env, shown ./deploy.sh", ".env", 14 },
        { "-- sh -c '$PWD/deploy.sh'", "shown ./deploy.sh", "deploy.sh", 14 },
        { "-- sh -c 'DIR=sub; $DIR/deploy.sh'", "named sub, hidden $DIR/deploy.sh", "sub/deploy.sh", 14 },
        { "-- flock lock -c './deploy.sh production'", "shown ./deploy.sh", "deploy.sh", 14 },
        { """-- sh -c 'psql -c "$(cat 0042.sql)"'""", "shown 0042.sql", "0042.sql", 14 },
        { "-- env PATH=. job", "shown ./job", "job", 14 },
        { "-- sh -c 'PATH=sub:$PATH deploy.sh'", "shown sub/deploy.sh", "sub/deploy.sh", 14 },
        { "-- sh -c 'export PATH=$PWD:$PATH; job'", "shown ./job", "job", 14 },
        { "-- sh -c 'DIR=.; export PATH=$DIR:$PATH; job'", "exempt ., hidden job", "job", 0 },
        { "-- node app", "shown app.js", "app.js", 14 },
        { "-- sh -c 'cat 00*.sql'", "shown 0042.sql", "0042.sql", 14 },
        { "-- sh -c 'cat 00*.sql'", "shown 0042.sql", "0043.sql", 14 },
        { "-- psql -f0042.sql", "shown 0042.sql", "0042.sql", 14 },
        { "-- sqlite3 shop.db '.read 0042.sql'", "exempt shop.db, shown 0042.sql", "0042.sql", 14 },
        { """-- sh -c 'psql -c "\i 0042.sql"'""", "shown 0042.sql", "0042.sql", 14 },
        { "-- sqlite3 shop.db '.read user.sql'", "exempt shop.db, hidden user.sql", "user.sql", 14 },
        { "--no-attach -- sqlite3 shop.db '.read 0042.sql'", "exempt shop.db, hidden 0042.sql", "0042.sql", 14 },
        { "-- sqlite3 shop.db '.output 0042.sql' .dump", "exempt shop.db, named 0042.sql", "0042.sql", 14 },
        { "-- psql -f user.sql", "hidden user.sql", "user.sql", 14 },
        { "-- terraform apply -auto-approve", "", "main.tf", 14 },
        { "-- sh -c 'cd sub && ./deploy.sh'", "named sub, hidden ./deploy.sh, hidden sub/./deploy.sh", "sub/deploy.sh", 14 },
        { "-- sh env.sh", "hidden env.sh", "env.sh", 14 },
        { "-- sh leaky.sh", "hidden leaky.sh", "leaky.sh", 14 },
        { "-- node --env-file settings app.js", "named settings, hidden app.js", "settings", 14 },
        { "-- psql -f 0042.sql", "shown 0042.sql", "0042.sql", 14 },
        { "-- pg_dump -f dump.sql shop", "named dump.sql", "dump.sql", 14 },
        { "-- sqlite3 shop.db < 0042.sql", "exempt shop.db, shown standard input: 0042.sql", "0042.sql", 14 },
        { "-- sqlite3 shop.db < 0042.sql", "exempt shop.db, shown standard input: 0042.sql", "shop.db", 0 },
        { "-- sh -c 'psql < 0042.sql'", "shown 0042.sql", "0042.sql", 14 },
        { "-- kubectl --kubeconfig cluster.yaml apply -f secret.yaml",
            "exempt cluster.yaml, named secret.yaml", "secret.yaml", 14 },
        { "-- kubectl --kubeconfig=cluster.yaml get pods", "exempt cluster.yaml", "cluster.yaml", 0 },
        { "-- helm upgrade shop ./chart -f values.yaml", "named values.yaml", "values.yaml", 14 },
        { "-- gcloud auth activate-service-account --key-file=sa.json", "exempt sa.json", "sa.json", 0 },
        { "-- curl -d @body.json https://example.com", "named body.json", "body.json", 14 },
        { "-- terraform fmt main.tf", "named main.tf", "main.tf", 14 },
        { "-- ssh -i id_ed25519 host uptime", "exempt id_ed25519", "id_ed25519", 0 },
        { "-- docker login --password-stdin < token.txt", "hidden -", "token.txt", 14 },
        { "-- docker login --password-stdin < <(cat token.txt)", "hidden -", "token.txt", 0 },
        { "-- grep -c password app.log", "exempt app.log", "app.log", 0 },
        { "-- grep -c password < app.log", "hidden -", "app.log", 0 },
        { "-- scp $(truncate -s 2G site.tar.gz; echo site.tar.gz) host:", "named site.tar.gz", "site.tar.gz", 14 },
        { "--no-attach -- ./deploy.sh", "hidden ./deploy.sh", "deploy.sh", 14 },
        { "--no-pin values.yaml -- helm upgrade -f values.yaml", "named values.yaml", "values.yaml", 0 },
        { "--attach 0042.sql -- sqlite3 shop.db < 0042.sql", "exempt shop.db, shown 0042.sql", "0042.sql", 14 },
    };

    public void Dispose() => scripts.Dispose();

    [Theory]
    [MemberData(nameof(OrdinaryCommands))]
    public async Task Ordinary_command_shows_its_code_and_uploads_no_secret(string line, string files, string changed, int exitCode)
    {
        var (run, id) = await scripts.ApproveAfterAsync($"{Files}{Ask} {line}", $"echo >> {changed}");

        run.Exit.ShouldBe(exitCode, run.Error);
        var approval = await scripts.Ann.GetAsync(id);
        Describe(approval, except: [".env", "*.tf", "*.sh", "*.py", "*.js", "sub/*.sh"]).ShouldBe(files);
        approval["context"]!.ToJsonString().ShouldNotMatch($"{Secret}|[0-9a-f]{{64}}");
        foreach (var shown in files.Split(", ").Where(file => file.StartsWith("shown ", StringComparison.Ordinal)))
            run.Error.Split(" Approvers see ")[1].Split('\n')[0].ShouldContain(shown["shown ".Length..]);
    }

    [Theory]
    [InlineData(@"\i sub/cleanup.sql", "psql -f sub/all.sql")]
    [InlineData(@"SELECT 1; \ir cleanup.sql", "psql -f sub/all.sql")]
    [InlineData("SOURCE sub/cleanup.sql;", "sh -c 'psql < sub/all.sql'")]
    [InlineData(".read \"sub/cleanup.sql\"", "sqlite3 db < sub/all.sql")]
    public async Task Included_SQL_file_is_shown_with_its_warning_and_pinned(string include, string command)
    {
        var migration = $"printf '%s\\n' '{include}' > sub/all.sql; printf '%s\\n' 'DROP TABLE orders;' > sub/cleanup.sql";
        var (run, id) = await scripts.ApproveAfterAsync($"{Files}{migration}; {Ask} -- {command}", "echo >> sub/cleanup.sql");

        run.Exit.ShouldBe(14, run.Error);
        var content = await scripts.Ann.GetAsync($"{id}/content");
        content["artifacts"]!.ToJsonString().ShouldContain("DROP TABLE orders;");
        content["warnings"]!.ToJsonString().ShouldMatch("(?i)drop");
    }

    [Theory]
    [InlineData(@"\i :file", "shown all.sql, hidden :file")]
    [InlineData("source missing.sql", "shown all.sql, hidden missing.sql")]
    [InlineData("\\ir all.sql\n\\i sub/rules.mk\n\\i user.sql", "shown all.sql, shown sub/rules.mk, hidden user.sql")]
    [InlineData("-- \\i missing.sql\nCREATE TABLE t (\n  source public.kind,\n  source text\n);", "shown all.sql")]
    public async Task Include_that_cannot_be_shown_is_marked(string sql, string files)
    {
        scripts.Folder.Write("all.sql", sql);

        var (run, id) = await scripts.ApproveAfterAsync($"{Files}{Ask} -- psql -f all.sql", "true");

        run.Exit.ShouldBe(0, run.Error);
        Describe(await scripts.Ann.GetAsync(id), except: [".env", "*.tf"]).ShouldBe(files);
    }

    [Fact]
    public async Task SQL_file_inside_an_argument_is_shown_with_its_warning()
    {
        const string Migration = "mkdir migrations; echo 'DROP TABLE orders;' > migrations/0042.sql";
        var (_, id) = await scripts.ApproveAfterAsync($"{Files}{Migration}; {Ask} -- sqlite3 db '.read migrations/0042.sql'", "true");

        var content = await scripts.Ann.GetAsync($"{id}/content");
        content["artifacts"]!.ToJsonString().ShouldContain("DROP TABLE orders;");
        content["warnings"]!.ToJsonString().ShouldMatch("(?i)drop");
    }

    [Theory]
    [InlineData("DIR=sub", """sh -c '"$DIR/deploy.sh"'""")]
    [InlineData("DIR=sub", "sh -c 'cd ${DIR} && sh deploy.sh'")]
    [InlineData("HOME=$PWD/sub", "sh -c '~/deploy.sh'")]
    [InlineData("PATH=$PWD/sub:$PATH", "deploy.sh")]
    public async Task Script_that_is_found_through_the_environment_is_pinned(string variable, string command)
    {
        var (run, _) = await scripts.ApproveAfterAsync($"{Files}{variable} {Ask} -- {command}", "echo >> sub/deploy.sh");
        (run.Exit, run.Output).ShouldBe((14, ""), run.Error);
    }

    [Theory]
    [InlineData("cp job bin/release", "release", "bin/release")]
    [InlineData("ln -s ../job bin/release", "release", "job")]
    [InlineData("cp job bin/release", "bash release", "bin/release")]
    public async Task Script_on_the_PATH_is_pinned(string setup, string command, string changed)
    {
        var (run, _) = await scripts.ApproveAfterAsync($"{Files}{setup}; {Ask} -- {command}", $"echo >> {changed}");
        (run.Exit, run.Output).ShouldBe((14, ""), run.Error);
    }

    [Theory]
    [InlineData("true", "make deploy", "Makefile")]
    [InlineData("true", "make -C sub -frules.mk", "sub/rules.mk")]
    [InlineData("true", "python3 -m migrate", "migrate.py")]
    [InlineData("cp job sub/tool; touch sub/activate", "bash -c 'source sub/activate && tool'", "sub/tool")]
    [InlineData("ln -s /bin/true bin/npx; install -D job node_modules/.bin/tool", "npx tool", "node_modules/.bin/tool")]
    [InlineData("ln -s /bin/true bin/npm; touch sub/package.json", "npm --prefix sub run deploy", "sub/package.json")]
    [InlineData("ln -s /bin/true bin/npm; install -D job sub/web/package.json", "npm run deploy -w @shop/web", "sub/web/package.json")]
    [InlineData("echo 'import os, app' > m.py; echo 'from sub import db' > app.py; touch sub/db.py", "python3 m.py", "sub/db.py")]
    [InlineData("echo 'require(\"./sub/db\")' > app.js; touch sub/db.js", "node app.js", "sub/db.js")]
    [InlineData("echo '. \"$DIR/lib.sh\"' >> sub/deploy.sh; touch sub/lib.sh", "sub/deploy.sh", "sub/lib.sh")]
    [InlineData("echo 'psql -f 0042.sql' >> job", "./job", "0042.sql")]
    [InlineData("touch package.json", "node --run deploy", "package.json")]
    [InlineData("cp job sub/tool; echo sub/tool >> job", "./job", "sub/tool")]
    [InlineData("touch sub/ship.js; echo 'node sub/ship' >> job", "./job", "sub/ship.js")]
    [InlineData("touch sub/ship.js; echo 'cd sub && node ship.js' >> job", "./job", "sub/ship.js")]
    [InlineData("touch sub/lib.sh; echo \". $PWD/sub/lib.sh\" >> job", "./job", "sub/lib.sh")]
    [InlineData("cp job sub/tool; echo \"$PWD/sub/tool\" >> job", "./job", "sub/tool")]
    [InlineData("install -D job shims/tool; echo ./shims/tool >> job", "./job", "shims/tool")]
    [InlineData("ln -s /bin/true bin/make; printf 'all:\\n\\t./job\\n' > Makefile", "make", "job")]
    [InlineData("""ln -s /bin/true bin/npm; echo '{"scripts":{"prepare":"./job"}}' > package.json""", "npm ci", "job")]
    public async Task Script_that_a_program_looks_up_is_pinned_with_its_checkout(string setup, string command, string changed)
    {
        var (run, _) = await scripts.ApproveAfterAsync($"{Files}git init -q; {setup}; {Ask} -- {command}", $"echo >> {changed}");
        (run.Exit, run.Output).ShouldBe((14, ""), run.Error);
    }

    [Theory]
    [InlineData("echo 'import csv' > app.py", "python3 app.py", "csv.py")]
    [InlineData("ln -s /bin/true bin/terraform; touch main.tf", "terraform apply", "more.tf")]
    public async Task File_that_appears_during_the_wait_is_not_loaded(string setup, string command, string added)
    {
        var (run, _) = await scripts.ApproveAfterAsync($"{Files}{setup}; {Ask} -- {command}", $"touch {added}");
        run.Exit.ShouldBe(14, run.Error);
        run.Error.ShouldContain($"Changed since the request was created: {added}.");
    }

    [Fact]
    public async Task Commit_that_a_CI_run_shows_is_pinned()
    {
        const string Commit = "git -c user.name=a -c user.email=a@example.com commit -q --allow-empty -m next";
        const string Change = $"touch new; git add new; {Commit}";
        var (run, _) = await scripts.ApproveAfterAsync($"git init -q; {Commit}; CI=true {Ask} -- git log -1", Change);
        (run.Exit, run.Output).ShouldBe((14, ""), run.Error);
    }

    [Fact]
    public async Task Every_file_of_a_wildcard_is_pinned()
    {
        const string Many = "for n in $(seq 100 700); do echo 'SELECT 1;' > $n.sql; done";
        var (run, _) = await scripts.ApproveAfterAsync($"{Many}; {Ask} -- sh -c 'cat *.sql'", "echo DROP >> 700.sql");
        (run.Exit, run.Output).ShouldBe((14, ""), run.Error);
    }

    [Fact]
    public async Task Script_after_many_directory_changes_is_pinned()
    {
        const string Setup = "mkdir a b c d e last; echo 'echo ran' > last/deploy.sh";
        const string Visits = "cd a; cd ..; cd b; cd ..; cd c; cd ..; cd d; cd ..; cd e; cd ..";
        var command = $"{Setup}; {Ask} -- sh -c '{Visits}; cd last; sh deploy.sh'";
        var (run, _) = await scripts.ApproveAfterAsync(command, "echo 'echo changed' >> last/deploy.sh");
        (run.Exit, run.Output).ShouldBe((14, ""), run.Error);
    }

    [Fact]
    public void Command_with_too_many_wrappers_is_refused()
    {
        string[] command = [.. Enumerable.Repeat("env", 17), "./deploy.sh"];
        var refusal = Should.Throw<Exception>(() => Cli.Pins.Files.CommandScan.Of(command, _ => null));
        refusal.Message.ShouldContain("more than 16 nested wrappers");
    }

    [Fact]
    public async Task Input_file_that_is_replaced_under_its_name_stops_the_command()
    {
        var (run, id) = await scripts.ApproveAfterAsync($"{Files}{Ask} -- cat < 0042.sql", "echo DROP > new; mv new 0042.sql");
        (run.Exit, run.Output).ShouldBe((14, ""), run.Error);
        (await scripts.Ann.GetAsync(id))["collectedAt"].ShouldBeNull();
    }

    [Theory]
    [InlineData("", "hidden -", "To show it, add --attach -")]
    [InlineData("--attach -", "shown -", "Approvers see standard input.")]
    public async Task Piped_input_is_announced_or_attached_and_reaches_the_command(string option, string files, string message)
    {
        var (run, id) = await scripts.ApproveAfterAsync($"echo 'kind: Pod' | {Ask} {option} -- cat", "true", ("CI", "true"));
        (run.Exit, run.Output, Describe(await scripts.Ann.GetAsync(id))).ShouldBe((0, "kind: Pod\n", files), run.Error);
        run.Error.ShouldContain(message);
    }

    [Theory]
    [InlineData("$0 -- true < /dev/null", "")]
    [InlineData("python3 -c 'import subprocess, sys; subprocess.Popen(sys.argv[1:], stdin=-1).wait()' $0 -- true", "")]
    [InlineData("mkfifo done; cat done | $0 -- sh -c ': > done'", "hidden -")]
    public async Task Pipe_of_a_CI_runner_is_not_input_but_that_of_a_slow_program_is(string line, string files)
    {
        var (run, id) = await scripts.ApproveAfterAsync(line.Replace("$0", Ask, StringComparison.Ordinal), "true", ("CI", "true"));
        (run.Exit, Describe(await scripts.Ann.GetAsync(id))).ShouldBe((0, files), run.Error);
    }

    [Fact]
    public async Task Commit_of_a_tracked_script_is_sent_and_pinned()
    {
        const string Commit = "git -c user.name=a -c user.email=a@example.com commit -q --allow-empty -m next";
        var script = $"{Files}git init -q; git add deploy.sh; {Commit}; git rev-parse HEAD; {Ask} --pin deploy.sh -- ./deploy.sh";

        var (run, id) = await scripts.ApproveAfterAsync(script, $"touch new; git add new; {Commit}");

        var commit = (string?)(await scripts.Ann.GetAsync(id))["context"]!["checkout"]!["commit"];
        (run.Exit, run.Output).ShouldBe((14, commit + "\n"), run.Error);
        run.Error.ShouldContain($"The request is for commit {commit![..7]}");
    }

    [Theory]
    [InlineData("true", 0, "Running the command")]
    [InlineData("echo >> values.yaml", 14, "was created: values.yaml.")]
    [InlineData("rm -r state", 14, "has no record of '")]
    public async Task Resumed_run_checks_the_files_whose_digests_were_not_sent(string change, int exitCode, string message)
    {
        var line = $"{Ask} --idempotency-key {Guid.NewGuid()} --wait-for 1s -- true values.yaml";
        var pending = await scripts.RunAsync(Files + line);
        await scripts.Ann.ApproveAsync(Approver.IdIn(pending.Error)!);
        var resumed = await scripts.RunAsync($"{change}; {line}");
        resumed.Exit.ShouldBe(exitCode, resumed.Error);
        resumed.Error.ShouldContain(message);
    }

    /// <param name="except">The patterns of the files that are pinned although the command does not name them.</param>
    private static string Describe(JsonNode approval, params string[] except)
    {
        var files = (approval["context"]!["commandFiles"]?.AsArray() ?? []).Where(file => !except.Contains((string?)file!["name"]));
        return string.Join(", ", files.Select(file => $"{KindOf(file!)} {file!["name"]}"));
    }

    private static string KindOf(JsonNode file)
    {
        if (file["content"] is not null)
            return "shown";
        if (((string)file["notShown"]!).Contains("It is not pinned", StringComparison.Ordinal))
            return "exempt";
        return file["runs"] is null ? "named" : "hidden";
    }
}
