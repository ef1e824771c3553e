using System.Globalization;
using System.Text.Json;
using Approvals.Testing;
using Xunit.Abstractions;

namespace Approvals.Host.Tests.Deploy;

/// <summary>What <c>./package</c> and the Dockerfile make, on machines that have nothing else.</summary>
[Trait("Tier", "Release")]
public sealed class ReleaseTests(CleanDebian debian, ITestOutputHelper output) : IClassFixture<CleanDebian>, IDisposable
{
    /// <summary>Somebody asks in the background with <c>ASK</c>, and goes on when the first question that waits for Ann is approved.</summary>
    private const string Ask = """
        ask & asked=$!
        for attempt in {1..100}; do
          ID=$(APPROVALS_TOKEN=$(token ann@example.com approver) approvals list --mine -o json | grep -o '"id":"[^"]*"' | head -n 1 | cut -d '"' -f 4 || true)
          [ -z "$ID" ] || break
        done
        APPROVALS_TOKEN=$(token ann@example.com approver) approvals approve "$ID"
        wait $asked

        """;

    /// <summary>Steps 2 to 8 of the quick start. Each person has their own cookies, as in a browser profile.</summary>
    private const string QuickStart = """
        python3 - <<'PYTHON'
        import http.cookiejar, re, subprocess, urllib.parse, urllib.request

        def browser():
            return urllib.request.build_opener(urllib.request.HTTPCookieProcessor(http.cookiejar.CookieJar()))

        def submit(who, page, action, **fields):
            fields["__RequestVerificationToken"] = re.search(r'__RequestVerificationToken" value="([^"]+)', who.open(page).read().decode())[1]
            return who.open(action, urllib.parse.urlencode(fields).encode()).read().decode()

        url, link, ann, bob = "http://localhost:8080", r"http://localhost:8080/invite/\w+", browser(), browser()
        setup = re.search(link, open("log").read())[0]
        submit(ann, setup, setup, name="olga@example.com", password="walnut ferry lantern")
        invitation = re.search(link, submit(ann, url + "/people/invite", url + "/people/invite", name="bob@example.com", roles="approver"))[0]
        submit(bob, invitation, invitation, password="granite meadow violin")
        key = re.search(r'id="new-key">([^<]+)', submit(ann, url + "/keys", url + "/keys", name="ci", roles="requester", days=30))[1]
        subprocess.run(["approvals", "login"], input=key, text=True, check=True)
        waiting = subprocess.Popen(["approvals", "run", "--", "echo", "Deploy 4711"], stderr=subprocess.PIPE, text=True)
        page = next(found[0] for line in waiting.stderr if (found := re.search(r"http://\S+/approvals/[\w-]+", line)))
        submit(bob, page, page + "/approve", confirmed="yes")
        waiting.communicate()
        assert waiting.returncode == 0
        PYTHON
        """;

    private readonly Command command = new() { Limit = CleanDebian.Patience };

    public void Dispose() => command.Dispose();

    [Fact]
    public async Task Service_command_line_and_Python_package_install_by_the_documented_commands()
    {
        var service = new MarkdownPage("README.md").Blocks("sh", "Install for a team").Single().Split('\n');
        var manual = new MarkdownPage("docs/start/install.md");

        var script = $$"""
            ln -s /files/* .
            {{service[0]}}
            chmod -R a-w approvals-server
            export Auth__Jwt__SigningKey=only-for-this-test-only-for-this-test APPROVALS_URL=http://localhost:8080
            {{service[1]}} >log 2>&1 & trap 'cat log; kill %1' EXIT
            {{manual.Blocks("bash", "Install the CLI").Single()}}
            token() { approvals-server/approvals-server token --name "$1" --roles "$2"; }
            until (exec 3<>/dev/tcp/localhost/8080) 2>/dev/null; do kill -0 %1; done
            until grep -q /invite/ log; do kill -0 %1; done
            {{QuickStart}}

            ask() { APPROVALS_TOKEN=$(token ci@example.com requester) approvals request --title "Deploy" --approver user:ann@example.com --wait; }
            {{Ask}}
            python3 -m venv environment
            . environment/bin/activate
            {{MarkdownPage.Code(manual.Rows("Language").Single(row => row[0] == "Python")[1])}}
            ask() { APPROVALS_TOKEN=$(token ci@example.com requester) python -c 'from approvals import gate; gate.ask("Deploy", approvers=["user:ann@example.com"])'; }
            {{Ask}}
            """;
        await command.SucceedAsync(Script("clean.sh"), script, debian.Folder, ReleaseFiles.Folder);
    }

    [Fact]
    public async Task Image_is_small_runs_as_a_number_and_serves_from_a_read_only_root_with_measured_latency()
    {
        await BuildImageAsync("amd64");

        // ADR 0024 gives the CLI its own limit.
        var cli = await SizeOfAsync("root/app/cli");
        cli.ShouldBeLessThan(45_000_000);
        (await SizeOfAsync("root") - await SizeOfAsync("base") - cli).ShouldBeLessThan(90_000_000);
        (await command.SucceedAsync(Path.Combine(command.Directory, "root/app/cli/approvals-linux-x64"), "--help")).ShouldContain("run");
        var starts = new List<int>();
        for (var i = 0; i < 5; i++)
            starts.Add(int.Parse(await command.SucceedAsync(Script("image.sh"), "start", command.Directory), CultureInfo.InvariantCulture));
        new Latencies(starts.Select(start => TimeSpan.FromMilliseconds(start))).Print("start of the image", output.WriteLine);
    }

    [Fact]
    public async Task Image_for_another_architecture_needs_no_such_machine()
    {
        await BuildImageAsync("arm64");

        // The machine for which an ELF file is stands at this place.
        var program = await File.ReadAllBytesAsync(Path.Combine(command.Directory, "root/app/approvals-server"));
        program[18].ShouldBe((byte)183);
        (await File.ReadAllBytesAsync(Path.Combine(command.Directory, "root/app/cli/approvals-linux-arm64")))[18].ShouldBe((byte)183);
    }

    private static string Script(string name) => Repository.PathOf("tests/Approvals.Host.Tests/Deploy/Machine/" + name);

    private async Task BuildImageAsync(string architecture)
    {
        await command.SucceedAsync(Script("image.sh"), "build", command.Directory, debian.Folder, architecture);
        var image = JsonElement.Parse(await File.ReadAllTextAsync(Path.Combine(command.Directory, "image.json"))).GetProperty("OCIv1");
        image.GetProperty("architecture").GetString().ShouldBe(architecture);
        // Kubernetes refuses an image whose user may be root, and can tell only from a number.
        int.Parse(image.GetProperty("config").GetProperty("User").GetString()!, CultureInfo.InvariantCulture).ShouldBeGreaterThan(0);
    }

    private async Task<long> SizeOfAsync(string folder) =>
        long.Parse((await command.SucceedAsync("du", "--summarize", "--bytes", "--dereference-args", folder)).Split('\t')[0], CultureInfo.InvariantCulture);
}
