using System.Text.RegularExpressions;
using Approvals.Host.Operations.Commands;
using Approvals.Host.Tests.Support;

namespace Approvals.Host.Tests.Configuration;

[Trait("Tier", "CI")]
public sealed class ConfigCommandTests
{
    private const string Secret = "hunter2";

    [Theory]
    [InlineData("Auth:Jwt:SigningKey", "hunter2-hunter2-hunter2-hunter2-hunter2")]
    [InlineData("Auth:Scim:Token", Secret)]
    [InlineData("Channels:Slack:WebhookUrl", "https://hooks.example.com/hunter2")]
    [InlineData("Channels:Groups:ops:TeamsWebhookUrl", "https://hooks.example.com/hunter2")]
    [InlineData("Channels:Groups:ops:SlackChannel", "https://hooks.example.com/hunter2")]
    [InlineData("Channels:Slack:BaseUrl", "https://proxy:hunter2@slack.example.com/api/")]
    [InlineData("Cluster:AdvertisedAddress", "https://node.example.com/?key=hunter2")]
    [InlineData("Database:ConnectionString", "mysql://ann:hunter2@db/approvals")]
    [InlineData("OTEL_EXPORTER_OTLP_ENDPOINT", "https://otel.example.com/hunter2")]
    [InlineData("OTEL_EXPORTER_OTLP_HEADERS", "authorization=hunter2")]
    [InlineData("Kestrel:Certificates:Default:Password", Secret)]
    [InlineData("Serilog:Properties:Anything", Secret)]
    public async Task Secret_is_listed_without_its_value(string key, string value)
    {
        var output = await RunAsync((key, value));
        output.ShouldContain($"{key} (hidden) [");
        output.ShouldNotContain(Secret);
    }

    [Theory]
    [InlineData("Host=db.example.com;Database=gate;Username=hunter2;PWD='a;hunter2';SSL Password=hunter2")]
    [InlineData("postgres://ann:hunter2@db.example.com/gate")]
    [InlineData("postgres://db.example.com/gate?password=hunter2")]
    public async Task Connection_string_shows_only_where_the_database_is(string connection)
    {
        var output = await RunAsync(("Database:Provider", "postgres"), ("Database:ConnectionString", connection));
        output.ShouldContain("Database:ConnectionString Host=db.example.com;Port=5432;Database=gate (other parameters hidden)");
        output.ShouldNotContain(Secret);
    }

    [Fact]
    public async Task Variable_of_another_program_is_not_listed() =>
        (await RunAsync(("AWS_SECRET_ACCESS_KEY", Secret))).ShouldNotContain("AWS_");

    [Fact]
    public async Task Values_that_have_no_effect_are_left_out()
    {
        var output = await RunAsync(
            ("cors:origins", "https://a.example.com"), ("cors:origins:0", "https://b.example.com"), ("database:writerconnections", "3"));
        output.ShouldContain("Cors:Origins:0 https://b.example.com [");
        output.ShouldNotContain("a.example.com");
        output.ShouldContain("Database:WriterConnections 3 [");
        output.ShouldNotContain("Database:WriterConnections 1 [");
    }

    [Theory]
    [InlineData("Approvals:DefaultTimeout", "5m", "Approvals:PolicyRequired false")]
    [InlineData("Auth:Scim:Token", Secret, "Auth:Local:Enabled false")]
    [InlineData("Channels:Email:Security", "tls", "Channels:Email:Port 465")]
    [InlineData("Database:Provider", "sqlite", "Cluster:DrainDelay 0s")]
    [InlineData("RateLimits:PermitsPerMinute", "1000", "RateLimits:SignInsPerMinute 100")]
    [InlineData("Connections:Limit", "1000", "Connections:LimitPerAddress 750")]
    public async Task Default_is_the_one_that_applies_with_the_other_settings(string key, string value, string line) =>
        (await RunAsync((key, value))).ShouldContain($"{line} [default]");

    private static async Task<string> RunAsync(params (string Key, string Value)[] settings)
    {
        using var output = new StringWriter();
        (await OperatorCommands.RunAsync(["config"], () => Settings.Read(settings), output, output)).ShouldBe(0, output.ToString());
        return Regex.Replace(output.ToString(), " +", " ", RegexOptions.None, Regex.InfiniteMatchTimeout);
    }
}
