using Approvals.Cli.Tests.Running;
using Approvals.Cli.Tests.Support;
using Approvals.Testing;
using static Approvals.Cli.Tests.Running.RunScripts;

namespace Approvals.Cli.Tests.Pins;

/// <summary>What a command names is pinned, even if Git ignores it.</summary>
[Trait("Tier", "CI")]
public sealed class NamedFileTests(RealService service) : IClassFixture<RealService>, IDisposable
{
    private const string Commit = "git -c user.name=a -c user.email=a@example.com commit -qm next";

    private const string Checkout = $"""
        git init -q a; cd a; mkdir -p out/deep k8s; echo out > .gitignore; echo 1 > k8s/app.yaml; git add .; {Commit}
        echo 1 | tee out/model.pt out/auth.tfvars out/tokens.txt > out/deep/app.yaml

        """;

    private const string Database = """python3 -c 'import sqlite3; sqlite3.connect("app.data").execute("create table t(x)")'""";

    private readonly RunScripts scripts = new(service);

    public void Dispose() => scripts.Dispose();

    [MatrixTheory(CiCases = 4)]
    [InlineData("true out/model.pt", "out/model.pt")]
    [InlineData("true apply -var-file=out/auth.tfvars", "out/auth.tfvars")]
    [InlineData("true --tokens out/tokens.txt", "out/tokens.txt")]
    [InlineData("true apply -f out/", "out/deep/app.yaml")]
    [InlineData("true apply -f out/", "out/new.yaml")]
    [InlineData("true out/new.pt", "out/new.pt")]
    [InlineData("true run -v ./out:/site:ro", "out/model.pt")]
    [InlineData("sh -c 'true run -v $(pwd)/out:/site'", "out/model.pt")]
    [InlineData("true -locations=filesystem:out", "out/model.pt")]
    [InlineData("true -f k8s/app.yaml,out/deep/app.yaml", "out/deep/app.yaml")]
    [InlineData("true --key out/model.pt --body out/model.pt", "out/model.pt")]
    [InlineData("env MODEL=out/model.pt true", "out/model.pt")]
    [InlineData("sh -c 'true out/*'", "out/deep/app.yaml")]
    [InlineData("sh -c 'true */*/*.yaml'", "out/deep/app.yaml")]
    public async Task Change_of_an_ignored_file_stops_the_command(string command, string file)
    {
        var (run, _) = await scripts.ApproveAfterAsync($"{Checkout}{Ask} -- {command}", $"echo 2 > a/{file}", ("CI", "true"));

        run.Exit.ShouldBe(14, run.Error);
        run.Error.ShouldMatch($"was created: {file}.\n.*--no-pin");
    }

    [MatrixTheory(CiCases = 4)]
    [InlineData(Database, "-- true app.data", "echo >> app.data; touch app.data-wal", 0)]
    [InlineData(Database, "-- true -database sqlite:///app.data", "echo >> app.data", 0)]
    [InlineData(Database, "--pin app.data -- true app.data", "echo >> app.data", 14)]
    [InlineData("touch out/app.log", "-- true out out/app.log", "echo >> out/app.log", 0)]
    [InlineData("true", "-- touch out/result.bin", "echo 2 > out/model.pt", 0)]
    [InlineData("true", "-- true out", "touch out/model.pt", 0)]
    [InlineData("true", "-- true out", "rm out/model.pt", 14)]
    [InlineData("true", "--no-pin out -- true out/", "echo 2 > out/model.pt", 0)]
    [InlineData("true", "--no-pin out/deep -- true out", "echo 2 > out/deep/app.yaml", 0)]
    [InlineData("echo 2 > k8s/app.yaml; touch new", "-- true", $"git add .; {Commit}", 0)]
    [InlineData("truncate -s 1100M out/model.pt", "--pin out -- true", "true", 0)]
    [InlineData("truncate -s 5G out/big", "-- true out/big", "true", 0)]
    [InlineData("truncate -s 5G out/big; touch -d @1 out/big", "-- true out/big", "echo 1<> out/big; touch -d @1 out/big", 14)]
    [InlineData("seq -f out/%g 2500 | xargs touch", "-- true out", "echo 2 > out/model.pt", 14)]
    [InlineData("seq -f out/%g 5000 | xargs touch", "-- sh -c 'true out/*'", "echo 2 > out/model.pt", 14)]
    public async Task Only_a_change_of_what_runs_stops_the_command(string setup, string line, string change, int exitCode)
    {
        var (run, _) = await scripts.ApproveAfterAsync($"{Checkout}{setup}; {Ask} {line}", $"cd a; {change}");
        run.Exit.ShouldBe(exitCode, run.Error);
    }

    [Theory]
    [InlineData("true app.data", "it is a database")]
    [InlineData("true /usr/share", "it is not below the working directory")]
    [InlineData("sh -c 'name=model; true out/$name.pt'", "its path is computed")]
    public async Task User_and_approvers_are_told_what_is_not_pinned(string command, string reason)
    {
        var (run, id) = await scripts.ApproveAfterAsync($"{Checkout}{Database}; {Ask} -- {command}", "true");

        run.Error.ShouldContain($"is not pinned, because {reason}");
        (await scripts.Ann.GetAsync($"{id}/content")).ToJsonString().ShouldMatch($"{reason}.*It is not pinned");
    }

    [MatrixTheory(CiCases = 2)]
    [InlineData("-- true k8s", "true", 0)]
    [InlineData("--pin out -- true out/model.pt", "true", 0)]
    [InlineData("--pin out -- true out/model.pt", "echo 2 > out/model.pt", 1)]
    [InlineData("-- true out/model.pt", "true", 1)]
    [InlineData("-- true k8s", "touch k8s/untracked.yaml", 1)]
    [InlineData("-- true", "cd k8s", 1)]
    [InlineData("-- true", "echo 2 > k8s/app.yaml", 1)]
    [InlineData("-- true", "export CI=false", 1)]
    public async Task Another_runner_resumes_only_if_it_can_check_every_pin(string line, string difference, int exitCode)
    {
        var command = $"{Ask} --wait-for 1s --idempotency-key {Guid.NewGuid()} {line}";
        var first = await scripts.RunAsync($"{Checkout}cp -r . ../b; {command}", ("CI", "true"));
        first.Exit.ShouldBe(13, first.Error);
        await scripts.Ann.ApproveAsync(Approver.IdIn(first.Error)!);
        var elsewhere = $"rm -rf state; cd b; {difference}; unshare --uts sh -c 'hostname runner-2; {command}'";

        var second = await scripts.RunAsync(elsewhere, ("CI", "true"));

        second.Exit.ShouldBe(exitCode, second.Error);
        if (exitCode == 0)
            (await scripts.RunAsync(elsewhere, ("CI", "true"))).Exit.ShouldBe(14);
    }
}
