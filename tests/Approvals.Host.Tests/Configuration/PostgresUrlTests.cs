using System.Net;
using System.Net.NetworkInformation;
using Approvals.Host.Configuration;
using Approvals.Host.Operations.Commands;
using Approvals.Host.Tests.Deploy;
using Approvals.Host.Tests.Operations;
using Approvals.Host.Tests.Support;
using Approvals.Testing;

namespace Approvals.Host.Tests.Configuration;

/// <summary>Gives each URL to <c>psql</c> and to the server, and compares the sessions that PostgreSQL logs.</summary>
[Trait("Tier", "Release")]
public sealed class PostgresUrlTests(UrlServers servers) : IClassFixture<UrlServers>, IDisposable
{
    private const string Ann = "postgres://ann:hunter2@";
    private const string Shop = Ann + "{primary}/shop";
    private const string ByName = Ann + "localhost:{port}/shop";
    private const string Ca = "sslrootcert={files}/ca.crt";
    private const string OtherCa = "sslrootcert={files}/other-ca.crt";
    private const string Plain = "primary 127.0.0.1 user=ann database=shop";
    private const string Encrypted = Plain + " SSL";
    private const string Local = "primary [local] user=ann database=shop";

    private readonly Command command = new();

    public static TheoryData<string> Ipv6Urls => new(
        Ann + "[::1]:{port}/shop",
        Ann + "[::1]:{port}/shop?sslmode=verify-full&" + Ca,
        Ann + "{down},[::1]:{port}/shop?sslmode=verify-full&" + Ca,
        Ann + "/shop?host=::1&port={port}");

    public void Dispose() => command.Dispose();

    [Theory]
    [InlineData(Shop, Encrypted)]
    [InlineData("postgresql://ann:hunter2@{primary}/shop?", Encrypted)]
    [InlineData(Ann + "{primary}", "primary 127.0.0.1 user=ann database=ann SSL")]
    [InlineData(Ann + "{primary}/my%20db+1", "primary 127.0.0.1 user=ann database=my db+1 SSL")]
    [InlineData(Ann + "{primary}/missing", null)]
    [InlineData("postgres://ann:wrong@{primary}/shop", null)]
    [InlineData("postgres://bob:hunter2+#?@{primary}/shop", "primary 127.0.0.1 user=bob database=shop SSL")]
    [InlineData("postgres://{primary}/shop?user=bob&password=hunter2+#?", "primary 127.0.0.1 user=bob database=shop SSL")]
    [InlineData(
        "postgres://zo%C3%AB%40corp:hunter2%20%40%2F:;'%22=&%25%C3%A9@{primary}/shop", "primary 127.0.0.1 user=zoë@corp database=shop SSL")]
    [InlineData("postgres://bob:wrong@{down}/ann?host=127.0.0.1&port={port}&user=ann&password=hunter2&dbname=shop", Encrypted)]
    [InlineData("postgres://ann@{primary}/shop?passfile={files}/passfile", Encrypted)]
    [InlineData(Shop + "?application_name=a+b&connect_timeout=10&gssencmode=disable", Encrypted + " application_name=a+b")]
    [InlineData(Shop + "?options=-c%20search_path%3Dpublic", Encrypted)]
    [InlineData(Shop + "?options=-c%20no_such_setting%3D1", null)]
    [InlineData(Shop + "?sslmode=disable&" + OtherCa, Plain)]
    [InlineData(Shop + "?sslmode=allow", Plain)]
    [InlineData(Shop + "?sslmode=require&ssl%6Dode=disable&", Plain)]
    [InlineData(Shop + "?sslmode=disable&ssl=true", Encrypted)]
    [InlineData(Shop + "?sslmode=require&channel_binding=require", Encrypted)]
    [InlineData(Shop + "?sslmode=disable&channel_binding=require", null)]
    [InlineData(Shop + "?sslmode=require&" + Ca, Encrypted)]
    [InlineData(Shop + "?sslmode=require&" + OtherCa, null)]
    [InlineData(Shop + "?sslmode=verify-ca&" + OtherCa, null)]
    [InlineData(Shop + "?sslmode=verify-full&" + Ca, Encrypted)]
    [InlineData(Shop + "?sslmode=verify-full&" + OtherCa, null)]
    [InlineData(Shop + "?sslmode=verify-full", null)]
    [InlineData(Shop + "?sslmode=verify-full&sslrootcert=system", null)]
    [InlineData(ByName + "?sslmode=verify-full&" + Ca, null)]
    [InlineData(
        "postgres://holder@{primary}/shop?sslcert={files}/holder.crt&sslkey={files}/holder.key",
        "primary 127.0.0.1 user=holder database=shop SSL")]
    [InlineData("postgres://holder@{primary}/shop?sslmode=require", null)]
    [InlineData("postgres://ann@{encoded-socket}:{port}/shop", Local)]
    [InlineData("postgres://ann@/shop?host={socket}&port={port}&sslmode=require", Local)]
    [InlineData(Ann + "{down},{encoded-socket}:{port}/shop", Local)]
    [InlineData(Ann + "{down},{primary}/shop", Encrypted)]
    [InlineData(Ann + "{down},{primary}/shop?sslmode=require&" + OtherCa, null)]
    [InlineData(Ann + "/shop?host=127.0.0.1,localhost&port={port}", Encrypted)]
    [InlineData(Ann + "{standby},{primary}/shop?target_session_attrs=read-write", Encrypted)]
    [InlineData(Ann + "{standby},{primary}/shop?target_session_attrs=primary", Encrypted)]
    [InlineData(Ann + "{standby},{down}/shop?target_session_attrs=read-write", null)]
    [InlineData(Shop + "?target_session_attrs=any", Encrypted)]
    [InlineData(Shop, Plain, "PGSSLMODE=disable")]
    [InlineData(Shop + "?sslmode=require", Encrypted, "PGSSLMODE=disable")]
    [InlineData(Shop + "?sslmode=require", null, "PGSSLROOTCERT={files}/other-ca.crt")]
    [InlineData(Shop + "?sslmode=require", null, "HOME={files}/home")]
    [InlineData(Ann + "127.0.0.1/shop", Encrypted, "PGPORT={port}")]
    [InlineData(Ann + "{primary}", Encrypted, "PGDATABASE=shop")]
    public async Task Server_connects_or_fails_as_psql_does(string url, string? session, string? variable = null)
    {
        if (variable?.Split('=') is [var name, var value])
            command.Environment[name] = servers.Fill(value);

        (await ObservePsqlAsync(url)).ShouldBe(session, "psql");
        (await ObserveServerAsync(url)).ShouldBe(session, "the server");
    }

    [Theory]
    [MemberData(nameof(Ipv6Urls))]
    public async Task Server_reaches_an_IPv6_address_if_psql_does(string url)
    {
        var hasIpv6 = NetworkInterface.GetAllNetworkInterfaces()
            .SelectMany(adapter => adapter.GetIPProperties().UnicastAddresses)
            .Any(unicast => unicast.Address.Equals(IPAddress.IPv6Loopback));

        await Server_connects_or_fails_as_psql_does(url, hasIpv6 ? "primary ::1 user=ann database=shop SSL" : null);
    }

    [Theory]
    [InlineData(Shop + "?sslmod=require", "sslmod", false)]
    [InlineData(Shop + "?Pooling=sometimes", "pooling", false)]
    [InlineData(Shop + "?sslmode=", "sslmode", false)]
    [InlineData(Shop + "?sslmode", "sslmode", false)]
    [InlineData(Shop + "?sslmode=verify-ca", "sslrootcert", false)]
    [InlineData(Shop + "?port=70000", "port", false)]
    [InlineData(Shop + "?port=1,2", "port", false)]
    [InlineData(Shop + "?connect_timeout=soon", "connect_timeout", false)]
    [InlineData(Shop + "?password=hunter2%zz", "password", false)]
    [InlineData(Shop + "?password=hunter2%00", "password", false)]
    [InlineData(Shop + "?sslmode=require&sslrootcert={files}/missing.crt", "sslrootcert", true)]
    [InlineData(Shop + "?" + OtherCa, "sslrootcert", true)]
    [InlineData(Shop + "?sslcert={files}/missing.crt", "sslcert", true)]
    [InlineData(Shop + "?sslcrl={files}/missing.crl", "sslcrl", true)]
    [InlineData(Shop + "?hostaddr=127.0.0.1", "hostaddr", true)]
    [InlineData(Shop + "?keepalives=0", "keepalives", true)]
    [InlineData(Shop + "?target_session_attrs=read-write", "target_session_attrs", true)]
    [InlineData(Ann + "{primary},{standby}/shop?target_session_attrs=standby", "target_session_attrs", true)]
    [InlineData(Ann + "{primary},{encoded-socket}:{port}/shop?sslmode=require", "sslmode", true)]
    public async Task Server_refuses_by_naming_the_parameter(string url, string parameter, bool psqlConnects)
    {
        (await ObservePsqlAsync(url) is not null).ShouldBe(psqlConnects);

        var error = Settings.Faults(("Database:ConnectionString", servers.Fill(url))).ShouldHaveSingleItem();

        error.ShouldContain($"is invalid: {parameter} ", Case.Sensitive);
        error.ShouldNotContain("hunter2");
    }

    [Theory]
    [InlineData("postgres:///shop", "host is missing", null)]
    [InlineData(Shop + "?sslrootcert=system&sslmode=require", "sslmode must be verify-full", null)]
    [InlineData(Shop + "?sslrootcert=system", "sslrootcert cannot be system", "PGSSLROOTCERT")]
    [InlineData(Shop, "sslcrl (from PGSSLCRL) is not supported", "PGSSLCRL")]
    public void Url_that_the_driver_would_read_differently_is_refused(string url, string error, string? variable) =>
        Should.Throw<FormatException>(() => PostgresUrl.ToConnectionString(servers.Fill(url), name => name == variable ? "set" : null))
            .Message.ShouldStartWith(error);

    /// <summary>psql refuses these, but settings that worked in a release keep working.</summary>
    [Theory]
    [InlineData("?SSLMODE=Require")]
    [InlineData("?sslmode=VerifyCA&sslrootcert={files}/ca.crt")]
    [InlineData("?Pooling=false&Search%20Path=public")]
    [InlineData("?options=-c%20search_path=public")]
    public async Task Url_of_version_040_still_connects(string query) => (await ObserveServerAsync(Shop + query)).ShouldBe(Encrypted);

    [Fact]
    public async Task Several_hosts_without_a_target_lead_to_the_primary() =>
        (await ObserveServerAsync(Ann + "{standby},{primary}/shop")).ShouldBe(Encrypted);

    /// <summary>psql knows this value only from version 16.</summary>
    [Fact]
    public async Task Shipped_server_needs_no_provider_and_verifies_the_host_with_the_system_roots()
    {
        command.Environment["SSL_CERT_FILE"] = servers.Fill("{files}/ca.crt");
        command.Copy("src/Approvals.Host/appsettings.json");

        (await servers.ObserveAsync(() => RunAsync(Shop))).ShouldBe(Encrypted);
        (await servers.ObserveAsync(() => RunAsync(ByName))).ShouldBeNull();

        async Task<bool> RunAsync(string url)
        {
            command.Environment["Database__ConnectionString"] = servers.Fill(url + "?sslrootcert=system");
            return (await command.RunAsync("dotnet", TestedPrograms.Server, "db", "migrate", "--dry-run")).ExitCode == 0;
        }
    }

    private Task<string?> ObservePsqlAsync(string url) => servers.ObserveAsync(async () =>
    {
        command.Environment.TryAdd("HOME", command.Directory);
        var psql = Path.Combine(PostgresServer.Programs, "psql");
        return (await command.RunAsync(psql, "--no-psqlrc", "--no-password", "--command", "SELECT 1", servers.Fill(url))).ExitCode == 0;
    });

    private Task<string?> ObserveServerAsync(string url) => servers.ObserveAsync(async () =>
    {
        var connection = PostgresUrl.ToConnectionString(servers.Fill(url), command.Environment.GetValueOrDefault);
        var settings = Settings.Read(TestLimits.Setting, ("Database:Provider", "postgres"), ("Database:ConnectionString", connection));
        await using var output = new StringWriter();
        var code = await OperatorCommands.RunAsync(["db", "migrate", "--dry-run"], () => settings, output, output);
        output.ToString().ShouldNotContain("hunter2");
        return code == 0;
    });
}
