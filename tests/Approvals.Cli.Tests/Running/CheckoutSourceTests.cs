using Approvals.Cli.Arguments;
using Approvals.Cli.Pins;
using Approvals.Cli.Running;
using Approvals.Cli.Tests.Support;
using Approvals.Client.Ci;
using Approvals.Client.Contracts;

namespace Approvals.Cli.Tests.Running;

/// <summary>Reads the source of real Git repositories.</summary>
[Trait("Tier", "CI")]
public sealed class CheckoutSourceTests : IDisposable
{
    /// <summary><c>raw</c> commits what <c>git commit</c> refuses. Its arguments are a time, more headers and a message.</summary>
    private const string Repository = """
        set -e
        git() { command git -c user.name=a -c user.email=a@example.com "$@"; }
        commit() { GIT_COMMITTER_DATE='2026-01-31T10:30:00+01:00' git commit -q --allow-empty --allow-empty-message -m "$1"; }
        raw() {
          people="author a <a@example.com> 1 +0000\ncommitter a <a@example.com> $1"
          printf "tree $(git write-tree)\nparent $(git rev-parse HEAD)\n$people\n$2\n$3" > ../commit
          git hash-object -t commit -w --literally ../commit > .git/refs/heads/main
        }
        git init -q -b main shop; cd shop; commit first; commit second

        """;

    private static readonly DateTimeOffset CommitTime = new(2026, 1, 31, 9, 30, 0, TimeSpan.Zero);

    private readonly ScratchFolder folder = new();
    private readonly Dictionary<string, string> environment = new(StringComparer.Ordinal);

    public void Dispose() => folder.Dispose();

    [Fact]
    public async Task Source_has_thirty_first_parent_commits_with_their_committer_times()
    {
        var source = await ReadAsync("""
            for number in $(seq 40); do commit "v$number"; done
            git checkout -q -b topic; commit side; git checkout -q main; git merge -q --no-ff -m merge topic; git tag v1; git branch other
            """);

        source!.Commits.Select(commit => commit.Subject).ShouldBe(["merge", .. Enumerable.Range(12, 29).Reverse().Select(n => $"v{n}")]);
        source.Commits[1].At.ShouldBe(CommitTime);
        source.Ref.ShouldBe("main");
        source.Repository.ShouldBeNull();
    }

    [Theory]
    [InlineData("https://github.com/acme/shop.git", "https://github.com/acme/shop.git")]
    [InlineData("https://gitlab-ci-token:s3cret@gitlab.example.com:8443/acme/shop.git", "https://gitlab.example.com:8443/acme/shop.git")]
    [InlineData("https://s3cret@github.com/acme/shop?token=s3cret#s3cret", "https://github.com/acme/shop")]
    [InlineData("https://ci:s3@cret@github.com/acme/shop", "https://github.com/acme/shop")]
    [InlineData("git@github.com:acme/shop.git", "git@github.com:acme/shop.git")]
    [InlineData("ci:s3cret@github.com:acme/shop.git", "github.com:acme/shop.git")]
    [InlineData("ssh://git:s3cret@github.com:22/acme/shop", "ssh://github.com:22/acme/shop")]
    [InlineData("https://ci:123/s3cret@github.com/acme/shop", null)]
    [InlineData("https://ci:123#s3cret@github.com/acme/shop", null)]
    [InlineData("ext::fetch --password=s3cret", null)]
    [InlineData("/home/ann/shop", null)]
    public async Task Remote_is_sent_without_credentials(string url, string? sent) =>
        (await ReadAsync($"git remote add a https://example.com/other; git remote add origin '{url}'"))!.Repository.ShouldBe(sent);

    [Theory]
    [InlineData("upstream https://example.com/shop", "https://example.com/shop")]
    [InlineData("origin https://example.com/$(printf %0500d 1)", null)]
    public async Task Remote_needs_no_particular_name_but_must_fit(string remote, string? sent) =>
        (await ReadAsync($"git remote add {remote}"))!.Repository.ShouldBe(sent);

    [Theory]
    [InlineData("commit ''", null)]
    [InlineData(@"commit $'a\tb\e[2Jc\xe2\x80\xa8d\nwrapped\n\nbody'", "a b [2Jc d wrapped")]
    [InlineData(@"raw '1 +0000' '' 'caf\xe9'", "caf\uFFFD")]
    [InlineData(@"raw '1 +0000' 'encoding ISO-8859-1\n' 'caf\xe9'", "café")]
    [InlineData(@"raw '1 +0000' 'encoding unknown\n' 'plain'", "plain")]
    [InlineData(@"raw '1 +0000' '' 'before\0after'", "before")]
    [InlineData(@"raw '1 +0000' '' '\x01\xe2\x80\x8b'", null)]
    [InlineData("commit 'café'; git config i18n.logOutputEncoding UTF-16", "café")]
    public async Task Odd_subject_becomes_one_line(string setup, string? subject)
    {
        var source = await ReadAsync(setup);
        source!.Commits.Select(commit => commit.Subject).ShouldBe([subject, "second", "first"]);
    }

    [Fact]
    public async Task Long_subject_is_cut_between_characters()
    {
        var source = await ReadAsync($"commit '{string.Concat(Enumerable.Repeat("🚀", 200))}'");
        source!.Commits[0].Subject.ShouldBe(string.Concat(Enumerable.Repeat("🚀", 149)) + "…");
    }

    [Theory]
    [InlineData("")]
    [InlineData("yesterday")]
    [InlineData("-5 +0000")]
    [InlineData("999999999999999 +0000")]
    [InlineData("99999999999999999999999 +0000")]
    public async Task Invalid_time_becomes_the_present(string time)
    {
        var source = await ReadAsync($"raw '{time}' '' odd");
        source!.Commits.Select(commit => commit.At).ShouldBe([FixedTime.Now, CommitTime, CommitTime]);
    }

    [Theory]
    [InlineData("git config color.ui always; git config log.decorate full; git config log.excludeDecoration 'refs/*'")]
    [InlineData("git config format.pretty oneline; git config log.abbrevCommit true; git config log.date relative")]
    [InlineData("git notes add -m note; touch HEAD")]
    [InlineData("git replace --graft HEAD")]
    [InlineData("mkdir -p .git/info; git rev-parse HEAD > .git/info/grafts")]
    [InlineData("cd ..; rm -rf shop; git init -q -b main --object-format=sha256 shop; cd shop; commit first; commit second")]
    [InlineData("cd ..; mv shop main; git -C main checkout -q --detach; git -C main worktree add -q ../shop main")]
    public async Task Local_settings_change_nothing(string setup)
    {
        var source = await ReadAsync(setup);

        source!.Commits.Select(commit => commit.Subject).ShouldBe(["second", "first"]);
        source.Commits[0].Id.ShouldMatch("^([0-9a-f]{40}|[0-9a-f]{64})$");
        source.Ref.ShouldBe("main");
    }

    [Fact]
    public async Task Signature_is_not_verified()
    {
        var source = await ReadAsync("""
            raw '1 +0000' 'gpgsig -----BEGIN PGP SIGNATURE-----\n x\n -----END PGP SIGNATURE-----\n' signed
            printf '#!/bin/sh\ntouch ../verified; echo gpg >&2' > ../gpg; chmod +x ../gpg
            git config log.showSignature true; git config gpg.program ../gpg
            """);

        source!.Commits[0].Subject.ShouldBe("signed");
        File.Exists(folder.PathOf("verified")).ShouldBeFalse();
    }

    [Fact]
    public async Task Shallow_clone_has_the_commits_that_it_has()
    {
        var source = await ReadAsync("cd ..; mv shop full; git clone -q --depth 1 file://$PWD/full shop");
        source!.Commits.Select(commit => commit.Subject).ShouldBe(["second"]);
    }

    [Theory]
    [InlineData(0, "v1")]
    [InlineData(1, null)]
    public async Task Detached_head_has_the_ref_of_a_CI_run_for_its_commit(int commitOfRun, string? expected)
    {
        var source = await ReadAsync("git checkout -q --detach");
        source!.Ref.ShouldBeNull();
        environment["GITHUB_ACTIONS"] = "true";
        environment["GITHUB_REF"] = "refs/tags/v1";
        environment["GITHUB_SHA"] = source.Commits[commitOfRun].Id;

        Read()!.Ref.ShouldBe(expected);
    }

    [Theory]
    [InlineData("git tag main", "main")]
    [InlineData("git tag v2; git checkout -q v2", "v2")]
    [InlineData("git tag -a -m Release v2; git branch v2; git checkout -q --detach", "v2")]
    public async Task Ref_is_the_branch_or_else_a_tag(string setup, string expected) => (await ReadAsync(setup))!.Ref.ShouldBe(expected);

    [Fact]
    public async Task Only_a_merge_takes_its_subject_from_a_pull_request()
    {
        var source = await ReadAsync("""
            message=$'Merge pull request #12 from example/patch-1\n\nSkip 3-D Secure'
            git checkout -q -b topic; commit side; git checkout -q main; git merge -q --no-ff -m "$message" topic; commit "$message"
            """);

        source!.Commits.Take(2).Select(commit => commit.Subject)
            .ShouldBe(["Merge pull request #12 from example/patch-1", "Skip 3-D Secure"]);
    }

    [Theory]
    [InlineData("rm -rf .git")]
    [InlineData("rm -rf .git; git init -q")]
    [InlineData("rm -rf .git/objects/??")]
    public async Task Directory_without_commits_has_no_source(string setup) => (await ReadAsync(setup)).ShouldBeNull();

    [Fact]
    public async Task There_is_no_source_without_Git()
    {
        await ReadAsync("true");
        Read(searchPath: folder.Root).ShouldBeNull();
    }

    [Theory]
    [InlineData(5_000, 30)]
    [InlineData(2_000, 1)]
    [InlineData(500, null)]
    public async Task Source_never_makes_a_request_too_large(int freeBytes, int? commits)
    {
        await ReadAsync("for number in $(seq 30); do commit $number; done");
        (Read(description: new string('x', RequestSize.MaxBytes - freeBytes))?.Commits.Count).ShouldBe(commits);
    }

    private async Task<Source?> ReadAsync(string setup)
    {
        var run = await Shell.RunAsync($"cd '{folder.Root}'\n{Repository}{setup}");
        run.Exit.ShouldBe(0, run.Error);
        return Read();
    }

    private Source? Read(string? searchPath = null, string? description = null)
    {
        var git = new Git(searchPath ?? Environment.GetEnvironmentVariable("PATH"), trustsOwner: false);
        var reader = new CheckoutSource(git, environment.GetValueOrDefault, new FixedTime())
        {
            Directory = folder.PathOf("shop"),
            MaskSubject = subject => subject,
        };
        var request = new CreateApproval { Title = "Deploy", Description = description };
        return reader.Read() is { } source ? SourceSize.Fit(source, request) : null;
    }

    private sealed class FixedTime : TimeProvider
    {
        public static readonly DateTimeOffset Now = CommitTime.AddDays(1);

        public override DateTimeOffset GetUtcNow() => Now;
    }
}
