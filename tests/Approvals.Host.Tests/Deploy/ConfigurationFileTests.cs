using System.Globalization;

namespace Approvals.Host.Tests.Deploy;

/// <summary>Hands the files of <c>deploy/</c> to the programs that read them. Each program has to refuse a file with a fault too, or its answer means nothing.</summary>
public sealed class ConfigurationFileTests : IDisposable
{
    private readonly Command command = new();

    public void Dispose() => command.Dispose();

    [Theory]
    [Trait("Tier", "Release")]
    [InlineData("deploy/servers.tls.cfg")]
    [InlineData("deploy/servers.docker.cfg")]
    public async Task HAProxy_accepts_its_settings(string servers)
    {
        await MakeCertificateAsync();
        var files = new[] { "-c", "-f", command.Copy("deploy/haproxy.cfg"), "-f", command.Copy(servers, text => text.Replace("/etc/haproxy/approvals.pem", "tls.pem", StringComparison.Ordinal)) };
        await command.SucceedAsync("/usr/sbin/haproxy", files);

        command.Copy("deploy/haproxy.cfg", text => text.Replace("timeout tunnel", "timeout tunel", StringComparison.Ordinal));
        (await command.RunAsync("/usr/sbin/haproxy", files)).ExitCode.ShouldNotBe(0);
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Nginx_accepts_its_settings()
    {
        await MakeCertificateAsync();
        var main = command.Write("nginx.main.conf", $"pid {command.Directory}/nginx.pid;\nerror_log stderr;\nevents {{}}\nhttp {{\n  access_log off;\n  include {command.Copy("deploy/nginx.conf")};\n}}\n");
        await command.SucceedAsync("/usr/sbin/nginx", "-t", "-p", command.Directory, "-c", main);

        command.Copy("deploy/nginx.conf", text => text.Replace("proxy_next_upstream ", "proxy_next_server ", StringComparison.Ordinal));
        (await command.RunAsync("/usr/sbin/nginx", "-t", "-p", command.Directory, "-c", main)).ExitCode.ShouldNotBe(0);
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Systemd_accepts_the_unit_and_finds_little_that_it_exposes()
    {
        // The program has to exist where the unit is verified.
        string WithProgram(string text) => text.Replace("/opt/approvals/approvals-server", Environment.ProcessPath, StringComparison.Ordinal);
        var unit = command.Copy("deploy/systemd/approvals.service", WithProgram);
        (await command.SucceedAsync("systemd-analyze", "verify", unit)).ShouldBeEmpty();
        // Of 100; a unit that restricts nothing has 96.
        await command.SucceedAsync("systemd-analyze", "security", "--offline=true", "--no-pager", "--threshold=20", unit);

        command.Copy("deploy/systemd/approvals.service", text => WithProgram(text).Replace("ProtectSystem=", "ProtectSystems=", StringComparison.Ordinal));
        (await command.RunAsync("systemd-analyze", "verify", unit)).Output.ShouldContain("ProtectSystems");
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Prometheus_accepts_its_settings_and_each_alert_is_raised_by_its_cause()
    {
        command.Copy("deploy/prometheus/rules.yml");
        var tests = command.Copy("deploy/prometheus/rules.test.yml");
        await command.SucceedAsync("promtool", "check", "config", command.Copy("deploy/prometheus/prometheus.yml"));
        await command.SucceedAsync("promtool", "test", "rules", tests);
        var tried = await File.ReadAllTextAsync(tests);
        Monitoring.Alerts.ShouldAllBe(alert => tried.Contains(alert, StringComparison.Ordinal));

        // One of the groups is enough to see that a fault is found, and all of them take seconds.
        command.Copy("deploy/prometheus/rules.yml", text => text.Replace("== 0", "== 2", StringComparison.Ordinal));
        var groups = tried.Split("\n\n");
        var one = command.Write("one.test.yml", string.Join("\n\n", groups[0], "tests:", groups.Single(group => group.StartsWith("  - name: A node that does not answer\n", StringComparison.Ordinal))));
        var (code, output) = await command.RunAsync("promtool", "test", "rules", one);
        code.ShouldNotBe(0);
        output.ShouldContain("ApprovalsNodeDown");
    }

    [Fact]
    public void Node_that_stops_is_killed_only_after_all_of_its_steps()
    {
        var unit = Repository.Read("deploy/systemd/approvals.service").Split('\n').Single(line => line.StartsWith("TimeoutStopSec=", StringComparison.Ordinal));
        double.Parse(unit.Split('=')[1], CultureInfo.InvariantCulture).ShouldBeGreaterThanOrEqualTo(ShutdownSeconds() + 5);
    }

    [Theory]
    [Trait("Tier", "Release")]
    [InlineData(10)]
    [InlineData(30)]
    public async Task Pod_is_killed_only_after_all_shutdown_steps(int drain)
    {
        var objects = await HelmChart.RenderAsync($"drainSeconds: {drain}");

        objects.Pod.TerminationGracePeriodSeconds!.Value.ShouldBeGreaterThanOrEqualTo((long)ShutdownSeconds() + drain);
    }

    private static double ShutdownSeconds()
    {
        // Beside the steps with a limit of their own there is the drain delay, with 5 s for the answers to those who wait.
        var phases = Akka.Configuration.ConfigurationFactory.ParseString(Repository.Read("cluster.hocon")).GetConfig("akka.coordinated-shutdown.phases");
        return 5 + phases.AsEnumerable().Sum(phase => phases.GetTimeSpan(phase.Key + ".timeout").TotalSeconds);
    }

    private async Task MakeCertificateAsync()
    {
        command.Write("approvals/.keep", "");
        await command.SucceedAsync(
            "openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-subj", "/CN=approvals", "-keyout", "approvals/tls.key", "-out", "approvals/tls.crt");
        command.Write("tls.pem", await command.SucceedAsync("cat", "approvals/tls.crt", "approvals/tls.key"));
    }
}
