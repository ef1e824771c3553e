using System.Text.Json;
using Approvals.Testing;

namespace Approvals.Host.Tests.Deploy;

/// <summary>Runs the commands of the cluster, systemd and upgrade pages in order, on a Debian machine that has neither the server nor a database.</summary>
[Trait("Tier", "Release")]
public sealed class AdminGuideWalkTests
{
    /// <summary>The addresses of Slack, of the mail server and of the webhook receiver lead to the program that plays them. It counts as public.</summary>
    private const string Internet = """
        ip address add 93.184.216.34/32 dev lo
        echo '93.184.216.34 slack.com smtp.example.com hooks.example.com' >>/etc/hosts
        echo '127.0.0.1 approvals.example.com' >>/etc/hosts
        openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj '/CN=outside' -addext 'subjectAltName=DNS:slack.com,DNS:smtp.example.com,DNS:hooks.example.com' \
          -keyout /root/outside.key -out /etc/ssl/certs/outside.pem
        ln -s outside.pem "/etc/ssl/certs/$(openssl x509 -noout -hash -in /etc/ssl/certs/outside.pem).0"
        """;

    /// <summary>What the reader has at the end, one line each: the cluster, the program's answer, the balancer's certificate, and the one that was made for it.</summary>
    private const string Result = """

        echo
        # The node that has just come back serves before it has joined the cluster, and shards then move to it.
        for second in {1..30}; do
          CLUSTER=$(curl -fsS "https://$DOMAIN/api/cluster" -H "Authorization: Bearer $OPERATOR")
          UP=$(grep -o '"state":"up"' <<<"$CLUSTER" | wc -l)
          SHARDS=$(grep -o '"shards":\[[0-9,]*\]' <<<"$CLUSTER" | grep -o '[0-9][0-9]*' | wc -l)
          [ "$UP $SHARDS" != "3 30" ] || break
          sleep 1
        done
        echo "$CLUSTER"
        cat decision.json
        echo
        openssl s_client -connect "$DOMAIN:443" -servername "$DOMAIN" </dev/null 2>/dev/null | openssl x509 -noout -fingerprint -sha256
        openssl x509 -noout -fingerprint -sha256 -in ~/approvals-authority/domain.crt
        """;

    [Fact]
    public async Task Reader_gets_from_nothing_to_three_nodes_and_a_decision()
    {
        await using var machine = await Machine.StartAsync();
        await DownloadAsync(machine);
        var (prepared, problem) = await machine.RunAsync(Internet, TimeSpan.FromSeconds(30));
        prepared.ShouldBe(0, problem);
        var outside = machine.Open("/usr/bin/python3", "tests/Approvals.Host.Tests/Deploy/Machine/outside.py", "/etc/ssl/certs/outside.pem", "/root/outside.key", "93.184.216.34");
        (await outside.ReadLineAsync()).ShouldNotBeNull();

        var commands = "cd /root/download\ntar -xzf approvals-server-*.tar.gz\ncd approvals-server\n" + Commands("operate/cluster", "Set up three nodes");
        var (code, output) = await machine.RunAsync(commands + Result, TimeSpan.FromMinutes(5));

        code.ShouldBe(0, output);
        var result = output.TrimEnd().Split('\n')[^4..];
        var nodes = JsonElement.Parse(result[0]).GetProperty("nodes").EnumerateArray().Where(node => node.GetProperty("state").GetString() == "up").ToList();
        nodes.Count.ShouldBe(3);
        nodes.Sum(node => node.GetProperty("shards").GetArrayLength()).ShouldBe(30);
        var decision = JsonElement.Parse(result[1]);
        decision.GetProperty("status").GetString().ShouldBe("approved");
        result[2].ShouldBe(result[3]);
        await ReceiveAsync(outside, decision.GetProperty("id").GetString()!);
    }

    [Fact]
    public async Task Reader_installs_upgrades_and_rolls_back_from_the_archive()
    {
        await using var machine = await InstallAsync();
        await SucceedAsync(machine, "touch /opt/approvals/previous");

        await SucceedAsync(machine, Commands("operate/upgrade", "Upgrade a server") + "test -e /opt/approvals.old/previous\ntest ! -e /opt/approvals/previous");
        await SucceedAsync(machine, Commands("operate/upgrade", "Roll back to the previous version") + "test -e /opt/approvals/previous");

        await SucceedAsync(machine, Commands("start/install", "Run a maintenance command").Replace("doctor", "audit verify", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("Upgrade a server", "rm approvals-server-*.tar.gz")]
    [InlineData("Upgrade a server", "truncate --size=1M approvals-server-*.tar.gz")]
    [InlineData("Upgrade a server", "echo Database__Unknown=1 >>/etc/approvals/environment")]
    [InlineData("Roll back to the previous version", "rm -rf /opt/approvals.old")]
    public async Task Failed_step_leaves_the_server_running(string section, string fault)
    {
        const string Process = "systemctl show --property=MainPID,ActiveState approvals";
        await using var machine = await InstallAsync();
        await SucceedAsync(machine, fault);
        var before = await SucceedAsync(machine, Process);

        // An interactive shell continues after an error, so the block has to stop by itself.
        var (code, output) = await machine.RunAsync("cd /root/download\nset +euo pipefail\n" + Commands("operate/upgrade", section), TimeSpan.FromMinutes(2));

        code.ShouldNotBe(0, output);
        (await SucceedAsync(machine, Process)).ShouldBe(before);
        await SucceedAsync(machine, "curl -fsS http://127.0.0.1:8080/health/ready");
    }

    private static string Commands(string page, string section) => string.Concat(new MarkdownPage($"docs/{page}.md").Blocks("bash", section));

    private static async Task<string> SucceedAsync(Machine machine, string commands)
    {
        var (code, output) = await machine.RunAsync("cd /root/download\n" + commands, TimeSpan.FromMinutes(2));
        code.ShouldBe(0, output);
        return output;
    }

    /// <summary>Copies the release files to <c>/root/download</c>.</summary>
    private static async Task DownloadAsync(Machine machine)
    {
        using var command = new Command();
        await command.SucceedAsync("cp", "-r", $"{ReleaseFiles.Folder}/.", $"{machine.Files}/root/download");
    }

    private static async Task<Machine> InstallAsync()
    {
        var machine = await Machine.StartAsync();
        try
        {
            await DownloadAsync(machine);
            await SucceedAsync(machine, Commands("start/install", "Install the server"));
            return machine;
        }
        catch (Exception)
        {
            await machine.DisposeAsync();
            throw;
        }
    }

    /// <summary>Waits until the approver was told in Slack and by mail, and the webhook of the decision.</summary>
    private static async Task ReceiveAsync(StreamReader outside, string approval)
    {
        using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(60));
        var missing = new HashSet<string>(StringComparer.Ordinal) { "slack DANN", "email ann@example.com", "webhook /approvals" };
        while (missing.Count > 0)
        {
            var message = JsonElement.Parse(await outside.ReadLineAsync(limit.Token) ?? throw new InvalidOperationException($"Not told: {string.Join(", ", missing)}"));
            var body = message.GetProperty("body");
            var isExpected = body.ValueKind == JsonValueKind.String
                ? body.GetString()!.Contains("Deploy build 4711", StringComparison.Ordinal)
                : body.GetProperty("data").GetProperty("id").GetString() == approval && body.GetProperty("data").GetProperty("status").GetString() == "approved";
            if (isExpected)
                missing.Remove($"{message.GetProperty("channel").GetString()} {message.GetProperty("to").GetString()}");
        }
    }
}
