using Approvals.Cli.Arguments;
using Approvals.Cli.Tests.Support;
using Approvals.Client.Ci;
using Approvals.Client.Contracts;

namespace Approvals.Cli.Tests.Running;

/// <summary>Compares real Git histories with their tag <c>live</c>.</summary>
[Trait("Tier", "CI")]
public sealed class GitComparisonsTests : IDisposable
{
    private const string Hotfix = "git checkout -q -b fix; commit hotfix; git tag live; git checkout -q main; ";
    private const string Picked = $"{Hotfix}commit a; git cherry-pick live; ";

    private readonly ScratchFolder folder = new();
    private string live = "";

    public void Dispose() => folder.Dispose();

    [Theory]
    [InlineData("git tag live", "Same +0 -0")]
    [InlineData("git tag live; commit a; commit b", "Ahead +2 -0 +b +a")]
    [InlineData("commit a; git tag live; git checkout -q HEAD~", "Behind +0 -1 -a")]
    [InlineData($"{Hotfix}commit a; commit b; commit c", "Diverged +3 -1 +c +b +a -hotfix")]
    [InlineData($"{Hotfix}commit a; git merge -q --no-edit fix", "Ahead +1 -0 +a")]
    [InlineData($"{Hotfix}git merge -q --squash fix; git commit -q -m squashed", "Same +0 -0")]
    [InlineData(Picked, "Diverged +1 -0 +a")]
    [InlineData($"{Hotfix}git merge -q --no-ff --no-commit fix; commit edit", "Ahead +0 -0")]
    [InlineData("git tag live; git checkout -q --orphan other; commit a", "Diverged +1 -1 +a -first")]
    [InlineData($"{Picked}git config diff.orderFile missing; git config log.showSignature true", "Diverged +1 -0 +a")]
    [InlineData("git tag live; commit a; commit b; git replace --graft HEAD live", "Ahead +2 -0 +b +a")]
    [InlineData("git tag live; commit a; commit b; mkdir -p .git/info; git rev-parse HEAD > .git/info/grafts", "Ahead +2 -0 +b +a")]
    public async Task Comparison_has_the_relation_and_both_sides(string history, string expected) =>
        Describe((await ReadAsync(history)).Comparisons!.Single()).ShouldBe(expected);

    [Fact]
    public async Task Lists_are_shortened_to_fit_and_counts_never()
    {
        var source = await ReadAsync("many 400; git tag live; git checkout -q HEAD~400; commit hotfix");

        SizesWith(freeBytes: 100_000).ShouldBe((400, 100, 1));
        SizesWith(freeBytes: 5_000).ShouldBe((400, 25, 1));
        SizesWith(freeBytes: 1_650).ShouldBe((400, 0, 1));

        (int, int, int) SizesWith(int freeBytes)
        {
            var request = new CreateApproval { Title = "Deploy", Description = new string('x', RequestSize.MaxBytes - freeBytes) };
            var comparison = SourceSize.Fit(source, request)!.Comparisons!.Single();
            return (comparison.Removed.Count, comparison.Removed.Commits.Count, comparison.Added.Count);
        }
    }

    [Fact]
    public async Task Paths_select_the_listed_commits_even_if_a_merge_has_dropped_their_change()
    {
        const string History = """
            git tag live; commit a 'services/bill*'; commit b services/billing
            git checkout -q -b topic; commit dropped 'services/bill*'; git checkout -q main; git merge -q --no-ff --no-edit -s ours topic
            """;

        var source = await ReadAsync(History, new SourceScope(["bill*/", "./bill*"], null), directory: "shop/services");

        source.Paths.ShouldBe(["services/bill*"]);
        Describe(source.Comparisons!.Single()).ShouldBe("Ahead +3 -0 +dropped +a");
        (source.Comparisons![0].Added.CountInPaths, source.Comparisons[0].Removed.CountInPaths).ShouldBe((2, 0));
    }

    [Fact]
    public async Task Scope_names_what_the_commit_has()
    {
        await ReadAsync("""
            git tag -a -m Release v1; git update-ref refs/remotes/origin/stable HEAD; commit a billing; git tag live; mkdir untracked
            """);

        Reader(new([], "v1")).ReadScope()!.Ref.ShouldBe("v1");
        Reader(new([], "origin/stable")).ReadScope()!.Ref.ShouldBe("stable");
        Reader(new([], "HEAD~")).ReadScope()!.Commits.Single().Subject.ShouldBe("first");
        Reader(new([".", "billing"], null)).ReadScope()!.Paths.ShouldBeNull();
        Reader(new(["billing"], "v1")).ReadScope()!.Paths.ShouldBe(["billing"]);
        SourceScope[] missing =
        [
            new(["untracked"], null), new([".."], null), new([""], null), new(["untracked"], "v1"), new([], "v2"), new([], "--all"),
            new([], "v1..main"), new([], "^v1"), new([], ""),
        ];
        foreach (var scope in missing)
            Should.Throw<InvalidScopeException>(() => Reader(scope).ReadScope());
    }

    [Theory]
    [InlineData(1)]
    [InlineData(50)]
    public async Task Shallow_clone_has_no_comparisons(int depth)
    {
        var source = await ReadAsync($"many 60; git tag live HEAD~; git clone -q --depth {depth} file://$PWD ../cut", directory: "cut");
        source.Comparisons.ShouldBeNull();
    }

    [Fact]
    public async Task Commit_that_the_clone_lacks_is_left_out_and_the_others_keep_their_order()
    {
        var source = await ReadAsync("git tag live; commit a");
        string[] baseline = [new string('1', 40), live, "--all", new string('2', 64), source.Commits[0].Id];

        var comparisons = Reader().Compare(source, baseline, CancellationToken.None);

        comparisons!.Select(comparison => comparison.With).ShouldBe([live, source.Commits[0].Id]);
    }

    [Fact]
    public async Task Partial_clone_fetches_nothing()
    {
        const string Clone = """
            git config uploadpack.allowFilter true; git clone -q --no-checkout --filter=blob:none file://$PWD ../partial
            """;
        var source = await ReadAsync(Picked + Clone, directory: "partial");

        source.Comparisons.ShouldBeEmpty();
        Directory.GetFiles(folder.PathOf("partial/.git/objects/pack"), "*.pack").Length.ShouldBe(1);
    }

    [Fact]
    public async Task Comparison_is_left_out_when_the_time_is_over()
    {
        var source = await ReadAsync("git tag live; commit a");
        Reader(time: new ElapsedTime()).Compare(source, [live], CancellationToken.None).ShouldBeEmpty();
    }

    private static string Describe(SourceComparison comparison)
    {
        var added = comparison.Added.Commits.Select(commit => $" +{commit.Subject}");
        var removed = comparison.Removed.Commits.Select(commit => $" -{commit.Subject}");
        return $"{comparison.Relation} +{comparison.Added.Count} -{comparison.Removed.Count}{string.Concat(added.Concat(removed))}";
    }

    private async Task<Source> ReadAsync(string history, SourceScope? scope = null, string directory = "shop")
    {
        var run = await Shell.RunAsync($"cd '{folder.Root}'\n{GitHistory.Start}{history}\ngit rev-parse live");
        run.Exit.ShouldBe(0, run.Error);
        live = run.Output.TrimEnd().Split('\n')[^1];
        var reader = Reader(scope, directory);
        var source = reader.ReadScope()!;
        return source with { Comparisons = reader.Compare(source, [live], CancellationToken.None) };
    }

    private CheckoutSource Reader(SourceScope? scope = null, string directory = "shop", TimeProvider? time = null) =>
        new(new Git(Environment.GetEnvironmentVariable("PATH"), trustsOwner: false), _ => null, time ?? TimeProvider.System)
        {
            Directory = folder.PathOf(directory),
            MaskSubject = subject => subject,
            Scope = scope ?? SourceScope.Checkout,
        };

    /// <summary>Every timer has elapsed when it is created.</summary>
    private sealed class ElapsedTime : TimeProvider
    {
        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            callback(state);
            return base.CreateTimer(callback, state, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        }
    }
}
