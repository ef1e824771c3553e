using Approvals.Cli.Pins;
using Approvals.Cli.Pins.Files;
using Approvals.Cli.Tests.Support;
using Approvals.Client.Ci;

namespace Approvals.Cli.Tests.Pins;

/// <summary>Reads real Git repositories before and after a change.</summary>
[Trait("Tier", "CI")]
public sealed class CheckoutTests : IDisposable
{
    private const string Preamble = """
        set -e
        git() { command git -c user.name=a -c user.email=a@example.com -c protocol.file.allow=always "$@"; }

        """;

    private const string Repository = """
        git init -q shop; cd shop
        echo 'deploy:' > deploy.mk; echo 'build/' > .gitignore; echo 1 > tracked.log; ln -s deploy.mk link; mkdir build
        git add .; git commit -qm first

        """;

    private const string Submodule = """
        git init -q ../library; echo 1 > ../library/lib.sh; git -C ../library add .; git -C ../library commit -qm first
        git submodule -q add ../library lib; git commit -qm library

        """;

    /// <summary>The file has its content, and the repository has only its pointer.</summary>
    private const string LargeFile = """
        echo weights > model.bin; oid=$(sha256sum model.bin | cut -c1-64)
        printf 'version https://git-lfs.github.com/spec/v1\noid sha256:%s\nsize 8\n' $oid > model.bin
        echo '*.bin filter=lfs' > .gitattributes; git add .; git commit -qm model; echo weights > model.bin

        """;

    private const string FilteredFile = """
        git config filter.rot.clean 'tr a-z n-za-m'; echo 'secret filter=rot' > .gitattributes; echo text > secret
        git add .; git commit -qm secret; touch -d yesterday secret

        """;

    /// <summary>Acts as Git 2.37 does in another user's checkout: it ignores <c>safe.directory</c> on the command line.</summary>
    private const string OldGit = """
        mkdir old; cat > old/git <<'END'
        #!/bin/bash
        export GIT_TEST_ASSUME_DIFFERENT_OWNER=1 GIT_CONFIG_NOSYSTEM=1 GIT_CONFIG_GLOBAL=/dev/null
        exec git "${@/#safe.directory=/ignored.directory=}"
        END
        chmod +x old/git

        """;

    private readonly ScratchFolder folder = new();

    public void Dispose() => folder.Dispose();

    [Theory]
    [InlineData("", "echo >> deploy.mk", "deploy.mk")]
    [InlineData("", "rm deploy.mk", "deploy.mk")]
    [InlineData("", "chmod +x deploy.mk", "deploy.mk")]
    [InlineData("", "echo >> tracked.log", "tracked.log")]
    [InlineData("", "ln -sf .gitignore link", "link")]
    [InlineData("", "mkdir -p 'new ü'; touch 'new ü/a\tb.py'", "new ü/a\tb.py")]
    [InlineData("echo 1 >> deploy.mk", "echo 2 >> deploy.mk", "deploy.mk")]
    [InlineData("echo 1 >> deploy.mk", "git checkout -q deploy.mk", "deploy.mk")]
    [InlineData("echo 1 > new.py", "echo 2 > new.py", "new.py")]
    [InlineData("git update-index --assume-unchanged deploy.mk", "echo >> deploy.mk", "deploy.mk")]
    [InlineData("git update-index --skip-worktree deploy.mk", "echo >> deploy.mk", "deploy.mk")]
    [InlineData("git config status.showUntrackedFiles no", "touch new.py", "new.py")]
    [InlineData("git init -q nested; echo 1 > nested/a", "echo 2 > nested/a", "nested/a")]
    [InlineData(Submodule + "git config submodule.lib.ignore all", "echo 2 > lib/lib.sh", "lib/lib.sh")]
    [InlineData(Submodule, "touch lib/new.sh", "lib/new.sh")]
    [InlineData(Submodule, "git -C lib commit -q --allow-empty -m next", "lib")]
    [InlineData(FilteredFile, "echo other > secret; git status", "secret")]
    [InlineData(LargeFile, "echo changed > model.bin", "model.bin")]
    [InlineData("rm -rf .git; git init -q; git add deploy.mk; rm link", "echo >> deploy.mk", "deploy.mk")]
    public async Task Change_is_noticed(string setup, string change, string file)
    {
        await RunAsync(Repository + setup);
        var before = Read();
        await RunAsync($"cd shop; {change}");
        var after = before.ReadAgain(CancellationToken.None);

        var changed = before.Files.Except(after.Files).Concat(after.Files.Except(before.Files)).Select(pin => pin.Key).Distinct();
        changed.ShouldBe([folder.PathOf($"shop/{file}")]);
    }

    [Theory]
    [InlineData("", "touch deploy.mk; git status")]
    [InlineData("", "touch build/app deploy.log nohup.out .deploy.mk.swp deploy.mk~ '#deploy.mk#'")]
    [InlineData("echo 1 >> deploy.mk; touch new.py", "git add .")]
    [InlineData(FilteredFile, "git status")]
    [InlineData(Submodule, "git -C lib status")]
    [InlineData(LargeFile, "touch model.bin")]
    public async Task Activity_without_an_edit_is_not_a_change(string setup, string activity)
    {
        await RunAsync(Repository + setup);
        var before = Read();
        await RunAsync($"cd shop; {activity}");
        var after = before.ReadAgain(CancellationToken.None);

        after.Files.ShouldBe(before.Files);
        after.Commit.ShouldBe(before.Commit);
    }

    [Theory]
    [InlineData(Submodule)]
    [InlineData(LargeFile)]
    [InlineData("git update-index --assume-unchanged deploy.mk")]
    [InlineData("git update-index --skip-worktree deploy.mk; rm deploy.mk")]
    [InlineData("cd ..; mv shop main; git -C main worktree add -q ../shop")]
    [InlineData("cd ..; mv shop main; git clone -q --depth 1 file://$PWD/main shop")]
    public async Task Clean_checkout_has_no_uncommitted_files(string setup)
    {
        await RunAsync(Repository + setup);
        Read().Files.ShouldBeEmpty();
        Read().Commit.ShouldNotBeNull().ShouldMatch("^[0-9a-f]{40}$");
    }

    [Theory]
    [InlineData("", "deploy.mk")]
    [InlineData(Submodule, "lib/lib.sh")]
    [InlineData("cd ..; mv shop main; git -C main worktree add -q ../shop", "deploy.mk")]
    public async Task Old_Git_reads_the_checkout_of_a_trusted_owner(string setup, string file)
    {
        await RunAsync(OldGit + Repository + setup);
        var before = Read(git: OldGitThat(trustsOwner: true));
        before.Files.ShouldBeEmpty();

        await RunAsync($"echo >> shop/{file}");

        before.ReadAgain(CancellationToken.None).Files.Keys.ShouldBe([folder.PathOf($"shop/{file}")]);
    }

    [Fact]
    public async Task Old_Git_finds_the_root_of_a_trusted_owner_from_a_subdirectory()
    {
        await RunAsync(OldGit + Repository);
        OldGitThat(trustsOwner: true).TryRead(folder.PathOf("shop/build"), "rev-parse", "--show-toplevel").ShouldBe(folder.PathOf("shop"));
    }

    [Fact]
    public async Task Refusal_of_an_untrusted_owner_names_the_remedy()
    {
        await RunAsync(OldGit + Repository);

        var refusal = Should.Throw<IOException>(() => Read(git: OldGitThat(trustsOwner: false)));

        refusal.Message.ShouldEndWith($"If you trust its owner, run \"git config --global --add safe.directory {folder.PathOf("shop")}\"");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Reading_writes_nothing_and_starts_no_configured_program(bool isOldGit)
    {
        const string Listing = "find . -printf '%p %T@ %s\\n' | sort";
        await RunAsync(OldGit + Repository + Submodule + $"""
            printf '#!/bin/sh\ntouch {folder.Root}/started\n' > ../program; chmod +x ../program
            for place in . lib; do
              echo '* filter=My.Filter' > $place/.gitattributes; touch $place/*
              cp ../program "$(git -C $place rev-parse --absolute-git-dir)/hooks/post-index-change"
              for key in core.fsmonitor filter.My.Filter.clean filter.My.Filter.process; do
                git -C $place config $key {folder.Root}/program
              done
              git -C $place config filter.My.Filter.required true
            done
            """);
        var before = await RunAsync(Listing);
        var git = isOldGit ? OldGitThat(trustsOwner: true) : null;

        Read(git: git).Files.Keys.ShouldBe([folder.PathOf("shop/.gitattributes"), folder.PathOf("shop/lib/.gitattributes")]);

        (await RunAsync(Listing)).ShouldBe(before);
    }

    [Fact]
    public async Task Too_many_untracked_files_are_refused_unless_they_are_left_out()
    {
        await RunAsync(Repository + "truncate -s 2G dump; echo >> deploy.mk");
        Should.Throw<IOException>(() => Read()).Message.ShouldContain("1 GiB");
        Read(withUntracked: false).Files.Keys.ShouldBe([folder.PathOf("shop/deploy.mk")]);
    }

    private Git OldGitThat(bool trustsOwner) => new(folder.PathOf("old"), trustsOwner);

    private Checkout Read(bool withUntracked = true, Git? git = null) => new(
        git ?? new Git(null, trustsOwner: false), folder.PathOf("shop"), new FileChoices([], [], true), withUntracked,
        CancellationToken.None);

    private async Task<string> RunAsync(string script)
    {
        var run = await Shell.RunAsync($"cd '{folder.Root}'\n{Preamble}{script}");
        run.Exit.ShouldBe(0, run.Error);
        return run.Output;
    }
}
