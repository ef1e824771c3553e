using Approvals.Host.Tests.Deploy;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;
using Approvals.Web.Downloads;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Downloads;

/// <summary>The CLI files that a server hands out, and the install script. Small scripts stand in for the binaries.</summary>
[Trait("Tier", "CI")]
public sealed class DownloadTests : IClassFixture<DownloadTests.Server>, IDisposable
{
    private const string Installed = ".local/bin/approvals";

    private readonly Server server;
    private readonly BrowserClient visitor;
    private readonly Command runner = new();

    public DownloadTests(Server server)
    {
        this.server = server;
        server.RemoveFiles();
        visitor = server.Host.Visitor();
        runner.Environment["HOME"] = runner.Directory;
        runner.Environment["APPROVALS_URL"] = server.Host.Url.ToString();
    }

    public void Dispose()
    {
        visitor.Dispose();
        runner.Dispose();
    }

    [Fact]
    public async Task Files_and_their_checksums_need_no_credential_and_no_restart()
    {
        (await visitor.GetAsync("/download/SHA256SUMS")).Text.ShouldBeEmpty();
        server.Add("archive/approvals-linux-x64", "first");
        server.Add("data/approvals-win-x64.exe", "windows");
        await CheckSumsAsync();

        server.Add("archive/approvals-linux-x64", "replaced");

        (await CheckSumsAsync()).ShouldBe("approvals-linux-x64: OK\napprovals-win-x64.exe: OK\n");
        (await visitor.GetAsync("/download/approvals-linux-x64")).Header("Cache-Control").ShouldBe("no-cache");

        Task<string> CheckSumsAsync() => runner.SucceedAsync("sh", "-ec", """
            for name in SHA256SUMS approvals-linux-x64 approvals-win-x64.exe; do curl -fsSO "${APPROVALS_URL}download/$name"; done
            sha256sum --check SHA256SUMS
            """);
    }

    [Fact]
    public async Task File_of_the_running_version_wins_over_files_of_other_versions()
    {
        server.Add("data/approvals-0.1.0-linux-x64", "old");
        (await visitor.GetAsync("/download/approvals-linux-x64")).Status.ShouldBe(404);

        foreach (var file in (string[])["data/approvals", "archive/approvals", $"data/approvals-{CliFiles.Version}"])
        {
            server.Add(file + "-linux-x64", file);
            (await visitor.GetAsync("/download/approvals-linux-x64")).Text.ShouldContain($"echo {file}\n");
        }
    }

    [Theory]
    [InlineData("--compressed", "gzip")]
    [InlineData("--header 'Accept-Encoding: br, gzip;q=0'", "")]
    [InlineData("", "")]
    [InlineData("--compressed --range 0-", "")]
    public async Task Compressed_copy_is_sent_only_if_the_client_accepts_it_and_names_no_range(string options, string encoding)
    {
        var file = server.Add("archive/approvals-linux-x64", "1.2.3");
        await runner.SucceedAsync("gzip", "--keep", file);

        (await DownloadAsync(options, file)).ShouldBe(encoding);
    }

    [Fact]
    public async Task Compressed_copy_is_ignored_if_it_is_outdated_or_damaged()
    {
        var file = server.Add("archive/approvals-linux-x64", "1.2.3");
        await runner.SucceedAsync("gzip", "--keep", file);
        (await DownloadAsync("--compressed", file)).ShouldBe("gzip");

        server.Add("archive/approvals-linux-x64", "replaced");
        (await DownloadAsync("--compressed", file)).ShouldBeEmpty();

        server.Add("archive/approvals-linux-x64.gz", "no gzip");
        (await DownloadAsync("--compressed", file)).ShouldBeEmpty();
    }

    [Fact]
    public async Task Script_downloads_the_compressed_copy()
    {
        server.AddForEveryPlatform("1.2.3");
        await runner.SucceedAsync("gzip", "--keep", "--recursive", server.PathOf("archive"));

        var (code, output) = await InstallAsync("""curl() { command curl --dump-header - "$@" | tee -a log | sed '1,/^\r$/d'; }""");

        code.ShouldBe(0, output);
        (await File.ReadAllTextAsync(Path.Combine(runner.Directory, "log"))).ShouldContain("Content-Encoding: gzip");
    }

    [Fact]
    public async Task Symbolic_link_is_served_whole_and_a_broken_one_is_missing()
    {
        var target = server.Add("elsewhere", new string('x', 5000));
        File.CreateSymbolicLink(server.PathOf("data/approvals-osx-arm64"), target);

        (await visitor.GetAsync("/download/approvals-osx-arm64")).Text.ShouldBe(await File.ReadAllTextAsync(target));
        File.Delete(target);
        (await visitor.GetAsync("/download/approvals-osx-arm64")).Status.ShouldBe(404);
    }

    [Theory]
    [InlineData("notes.txt")]
    [InlineData("..%2Fnotes.txt")]
    [InlineData("approvals-linux-x64.exe")]
    public async Task No_other_file_is_served(string name)
    {
        foreach (var file in (string[])["notes.txt", "data/notes.txt", "data/approvals-linux-x64.exe"])
            server.Add(file, "private");

        var response = await visitor.GetAsync("/download/" + name);

        response.Status.ShouldBe(404);
        response.Text.ShouldNotContain("private");
    }

    [Theory]
    [InlineData("Linux", "x86_64", "GNU libc", "linux-x64", Installed)]
    [InlineData("Linux", "aarch64", "GNU libc", "linux-arm64", Installed)]
    [InlineData("Linux", "x86_64", "musl libc", "linux-musl-x64", Installed)]
    [InlineData("Darwin", "arm64", "", "osx-arm64", Installed)]
    [InlineData("MINGW64_NT-10.0", "x86_64", "", "win-x64.exe", Installed + ".exe")]
    public async Task Script_installs_its_platform_or_prints_the_remedy(string system, string cpu, string libc, string file, string program)
    {
        var machine = $$"""
            uname() { if [ "$1" = -m ]; then echo {{cpu}}; else echo {{system}}; fi; }
            ldd() { echo {{libc}} >&2; return 1; }
            """;

        var (code, remedy) = await InstallAsync(machine);
        server.Add("data/approvals-" + file, "1.2.3");
        var (_, output) = await InstallAsync(machine);

        code.ShouldBe(1);
        remedy.ShouldContain($"copy the release file approvals-{CliFiles.Version}-{file} to data/cli/");
        output.ShouldBe($"Installed approvals 1.2.3 as {runner.Directory}/{program}\n");
        Directory.GetFileSystemEntries(Path.Combine(runner.Directory, ".local/bin")).ShouldBe([Path.Combine(runner.Directory, program)]);
    }

    [Fact]
    public async Task Script_finds_its_server_without_a_variable_and_installs_into_a_named_folder()
    {
        server.AddForEveryPlatform("1.2.3");
        runner.Environment["APPROVALS_URL"] = "";

        await runner.SucceedAsync("sh", "-c", $"curl -fsS {server.Host.Url}download/install.sh | sh -s 'my tools'");

        (await runner.SucceedAsync(Path.Combine(runner.Directory, "my tools/approvals"))).ShouldBe("1.2.3\n");
    }

    [Fact]
    public async Task Failed_installation_keeps_the_installed_CLI()
    {
        server.AddForEveryPlatform("1.2.3");
        (await InstallAsync("")).ExitCode.ShouldBe(0);
        server.AddForEveryPlatform("broken; exit 1");

        (await InstallAsync("")).ExitCode.ShouldBe(1);
        var unsupported = await InstallAsync("uname() { echo FreeBSD; }");

        unsupported.ExitCode.ShouldBe(1);
        unsupported.Output.ShouldContain("not built for this platform");
        (await runner.SucceedAsync(Path.Combine(runner.Directory, Installed))).ShouldBe("1.2.3\n");
    }

    [Fact]
    public async Task Script_installs_no_file_that_differs_from_its_checksum()
    {
        server.AddForEveryPlatform("1.2.3");

        var (code, output) = await InstallAsync("""
            curl() { command curl "$@" && { [ "$4" != -o ] || echo '# changed' >>"$5"; }; }
            """);

        code.ShouldBe(1);
        output.ShouldContain("does not match its checksum");
        File.Exists(Path.Combine(runner.Directory, Installed)).ShouldBeFalse();
    }

    [Fact]
    public async Task Script_reads_the_checksums_again_after_a_node_of_another_version_returned_them()
    {
        server.AddForEveryPlatform("1.2.3");

        var (code, output) = await InstallAsync("""
            curl() { if [ "$1" = -fsS ] && mkdir asked 2>/dev/null; then echo '0123  approvals-linux-x64'; else command curl "$@"; fi; }
            """);

        code.ShouldBe(0, output);
        Directory.Exists(Path.Combine(runner.Directory, "asked")).ShouldBeTrue();
    }

    /// <summary>The install script and the CI jobs contain the request's host.</summary>
    [Theory]
    [InlineData("a$(id)b")]
    [InlineData("a'b")]
    [InlineData("a&b")]
    public async Task Host_header_with_shell_syntax_is_refused(string host)
    {
        var url = $"{server.Host.Url}download/install.sh";

        (await runner.SucceedAsync("curl", "-s", "-o", "/dev/null", "-w", "%{http_code}", "-H", "Host: " + host, url)).ShouldBe("400");
    }

    [Fact]
    public async Task Get_started_offers_the_download_only_if_the_server_has_a_file()
    {
        using var ann = await server.Host.SignedInAsync("ann@example.com", "operator");
        var policy = new { requesters = new[] { "service:ci" } };
        (await ann.CallAsync(HttpMethod.Put, "/api/policies/deploy", policy)).Status.ShouldBe(201);
        (await ann.CallAsync(HttpMethod.Post, "/api/keys", new { name = "ci", roles = (string[])["requester"] })).Status.ShouldBe(201);

        var without = (await ann.GetAsync("/setup")).VisibleText();
        server.Add("archive/approvals-linux-x64", "1.2.3");
        var with = (await ann.GetAsync("/setup")).VisibleText();

        var remedy = $"approvals-{CliFiles.Version}-linux-x64 to data/cli/";
        without.ShouldContain("source data/cli.env");
        without.ShouldContain(remedy);
        with.ShouldContain($"curl -fsS {server.Host.Url}download/install.sh | sh");
        with.ShouldNotContain("source data/cli.env");
        with.ShouldNotContain(remedy);
    }

    /// <summary>Checks that the download has the content of the file, and returns its content encoding.</summary>
    private Task<string> DownloadAsync(string options, string file) => runner.SucceedAsync("sh", "-ec", $$"""
        curl -fsS {{options}} -o received -D headers "${APPROVALS_URL}download/approvals-linux-x64"
        cmp received '{{file}}'
        grep -q '^Vary: Accept-Encoding' headers
        sed -n 's/^Content-Encoding: //p' headers | tr -d '\r\n'
        """);

    /// <param name="machine">Shell functions that imitate another machine.</param>
    private Task<(int ExitCode, string Output)> InstallAsync(string machine)
    {
        runner.Write("machine.sh", machine + "\n");
        return runner.RunAsync("sh", "-c", """{ cat machine.sh; curl -fsS "${APPROVALS_URL}download/install.sh"; } | sh""");
    }

    public sealed class Server : IAsyncLifetime
    {
        private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("approvals-downloads-");

        public BrowserTestHost Host { get; private set; } = null!;

        public Task InitializeAsync()
        {
            Host = BrowserTestHost.StartWith(services => services.AddSingleton(new CliFiles(PathOf("archive"), PathOf("data"))));
            return Task.CompletedTask;
        }

        public async Task DisposeAsync()
        {
            await Host.DisposeAsync();
            folder.Delete(recursive: true);
        }

        public string PathOf(string file) => Path.Combine(folder.FullName, file);

        /// <summary>Adds a program that prints the version, and returns its path.</summary>
        public string Add(string file, string version)
        {
            File.WriteAllText(PathOf(file), $"#!/bin/sh\necho {version}\n");
            return PathOf(file);
        }

        public void AddForEveryPlatform(string version)
        {
            foreach (var platform in CliPlatforms.All)
                Add("archive/" + CliPlatforms.DownloadName(platform), version);
        }

        public void RemoveFiles()
        {
            folder.Delete(recursive: true);
            Directory.CreateDirectory(PathOf("archive"));
            Directory.CreateDirectory(PathOf("data"));
        }
    }
}
