using System.Text.Json;
using Approvals.Application.AdminLog;
using Approvals.Application.Journal;
using Approvals.Application.Keys;
using Approvals.Application.NamedPolicies;
using Approvals.Application.Protection;
using Approvals.Channels.Tests.Email;
using Approvals.Channels.Tests.Slack;
using Approvals.Channels.Tests.Support;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Requests;
using Approvals.Host.Configuration;
using Approvals.Host.Operations.Commands;
using Approvals.Host.Tests.GitHub;
using Approvals.Host.Tests.Support;
using Approvals.Storage;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Operations;

[Trait("Tier", "CI")]
public sealed class DoctorCommandTests : IAsyncLifetime
{
    private readonly string directory = Directory.CreateTempSubdirectory("approvals-doctor-").FullName;
    private FakeSlack slack = null!;
    private Receiver receiver = null!;

    public async Task InitializeAsync() => (slack, receiver) = (await FakeSlack.StartAsync(), await Receiver.StartAsync());

    public async Task DisposeAsync()
    {
        await slack.DisposeAsync();
        await receiver.DisposeAsync();
        Directory.Delete(directory, recursive: true);
    }

    [Fact]
    public async Task Healthy_service_is_reported_as_such_and_nobody_gets_a_message()
    {
        (await RunAsync(Healthy)).Text.ShouldEndWith(" check(s) did not run.\n");
        var (code, text) = await RunAsync([("Database:ConnectionString", PreparedDatabase.OnSqlite(directory)), .. Healthy.Skip(1)]);
        code.ShouldBe(0, text);
        text.ShouldEndWith("No problems found.\n");
        foreach (var part in new[] { "database", "disk", "slack", "slack webhook", "webhook default" })
            text.ShouldContain(part);
        slack.Calls.Select(call => call.Method).ShouldNotContain("chat.postMessage");
        slack.Messages.ShouldBeEmpty();
        receiver.Calls.ShouldAllBe(call => call.Method == "HEAD");

        (code, text) = await RunAsync(Healthy, "--send-to", "#approvals");
        code.ShouldBe(0, text);
        slack.CallsOf("chat.postMessage").ShouldHaveSingleItem();
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Mail_server_is_checked_and_gets_an_email_only_on_request()
    {
        using var mail = await MailServer.StartAsync();

        var (code, text) = await RunAsync(WithEmail(mail.Port));

        code.ShouldBe(0, text);
        text.ShouldMatch("ok +email ");
        // The first email that arrives is the one that was asked for.
        (await RunAsync(WithEmail(mail.Port), "--send-to", "ann@example.com")).Code.ShouldBe(0);
        (await mail.NextAsync()).To.ShouldBe(["ann@example.com"]);
    }

    [Fact]
    public async Task Mail_to_any_domain_is_reported()
    {
        var settings = WithEmail(Ports.Free());

        (await RunAsync(settings)).Text.ShouldMatch("notice email domains .*to any recipient.* → set Channels:Email:AllowedDomains");
        (await RunAsync([.. settings, ("Channels:Email:AllowedDomains:0", "example.com")])).Text.ShouldNotContain("email domains");
    }

    [Fact]
    public async Task GitHub_app_that_cannot_answer_is_reported()
    {
        await using var github = await FakeGitHub.StartAsync();
        (await RunAsync(github.SettingsOf())).Text.ShouldMatch("ERROR  github .*is missing the permission to write deployments → ");
    }

    [Fact]
    public async Task Settings_that_tokens_need_are_reported()
    {
        (await RunAsync([])).Text.ShouldMatch("notice tokens .*PublicUrl is not set.* → ");
        var publicUrl = ("PublicUrl", "https://approvals.company.com");
        (await RunAsync([publicUrl])).Text.ShouldContain("ok     tokens");
        var postgres = await PreparedDatabase.OnPostgresAsync();
        (await RunAsync([publicUrl, ("Database:Provider", "postgres"), ("Database:ConnectionString", postgres)])).Text
            .ShouldMatch("notice tokens .*neither DataProtection:KeyFile nor .* → ");
        var keyFile = Path.Combine(directory, "key");
        await File.WriteAllTextAsync(keyFile, "a key file of the tests with more than 32 bytes");
        (await RunAsync([("PublicUrl", "http://approvals.company.com"), ("DataProtection:KeyFile", keyFile)])).Text.ShouldMatch("notice tokens .*HTTPS");
        (await RunAsync([("PublicUrl", "https://approvals.company.com/"), ("DataProtection:KeyFile", keyFile)])).Text.ShouldMatch(@"ok     tokens .*https://approvals\.company\.com\n");
    }

    [Fact]
    public async Task Each_fault_is_reported_with_what_to_do()
    {
        var nobody = Ports.Free();
        var (code, text) = await RunAsync(
        [
            .. WithEmail(nobody).Where(setting => setting.Key is not ("Channels:Slack:BotToken" or "Channels:Webhook:AllowPrivateNetworks")),
            ("Channels:Slack:BotToken", "xoxb-revoked"), ("Auth:Oidc:Authority", $"http://127.0.0.1:{nobody}"),
            ("Auth:Oidc:ClientId", "approvals"), ("Auth:Oidc:ClientSecret", "secret"),
        ]);
        code.ShouldBe(1);
        var wrong = text.Split('\n').Where(line => line.StartsWith("ERROR", StringComparison.Ordinal)).ToList();
        wrong.ShouldAllBe(line => line.Contains(" → ", StringComparison.Ordinal));
        foreach (var reason in new[] { "sign-in", $"localhost:{nobody}", "invalid_auth", "not a public address" })
            wrong.Count(line => line.Contains(reason, StringComparison.Ordinal)).ShouldBe(1, $"{reason} in {text}");
        text.ShouldEndWith("4 problem(s) found.\n");
    }

    [Theory]
    [InlineData("users.info", "users:read")]
    [InlineData("users.lookupByEmail", "users:read.email")]
    [InlineData("conversations.open", "im:write")]
    [InlineData("chat.update", "chat:write")]
    public async Task Scope_that_the_Slack_app_lacks_is_reported(string method, string scope)
    {
        slack.Failing[method] = (200, "missing_scope", null);
        var (code, text) = await RunAsync(Healthy);
        code.ShouldBe(1);
        text.ShouldContain($"ERROR  slack          the app is missing the {scope} scope → ");
    }

    [Fact]
    public async Task Names_of_Slack_channels_are_reported_when_the_app_is_installed_for_an_organisation()
    {
        (slack.Enterprise, slack.IsOrganisation) = ("E0000001", true);
        (await RunAsync([.. Healthy, ("Channels:Slack:Channel", "C0123456789")])).Code.ShouldBe(0);
        var (code, text) = await RunAsync([.. Healthy, ("Channels:Slack:Channel", "#approvals"), ("Channels:Groups:security:SlackChannel", "#security")]);
        code.ShouldBe(1);
        text.ShouldContain("instead of #security, #approvals → ");
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Mail_server_that_refuses_the_name_of_the_service_is_reported()
    {
        using var postfix = await PostfixServer.StartAsync();
        var settings = WithEmail(postfix.Options().Port);
        (await RunAsync(settings)).Code.ShouldBe(0);

        var (code, text) = await RunAsync([.. settings, ("Channels:Email:HeloName", "approvals-0")]);
        code.ShouldBe(1);
        text.Split('\n').Single(line => line.StartsWith("ERROR", StringComparison.Ordinal)).ShouldMatch("email.*Helo command rejected.*HeloName");
    }

    [Fact]
    public async Task Database_that_does_not_answer_is_reported()
    {
        var (code, text) = await RunAsync([("Database:Provider", "postgres"), ("Database:ConnectionString", $"Host=127.0.0.1;Port={Ports.Free()};Username=nobody")]);
        code.ShouldBe(1);
        text.ShouldContain("ERROR  database");
    }

    [Fact]
    public async Task Certificate_between_the_nodes_that_ends_soon_is_reported()
    {
        var (certificate, key) = TestAuthority.Trusted;
        var (code, text) = await RunAsync(
        [
            ("Database:ConnectionString", Path.Combine(directory, "approvals.db")), ("Auth:Jwt:SigningKey", new string('k', 32)),
            ("Cluster:Remoting:Certificate", certificate), ("Cluster:Remoting:CertificateKey", key), ("Cluster:Remoting:Authority", TestAuthority.TrustedAuthority),
        ]);
        code.ShouldBe(0, text);
        text.ShouldContain("notice certificate");
        text.ShouldContain("issue a new certificate");
    }

    [Fact]
    public async Task Wrong_settings_are_reported_one_by_one()
    {
        var (code, text) = await RunAsync([("Database:Provider", "oracle"), ("Approvals:DefaultTimeout", "soon")]);
        code.ShouldBe(1);
        text.ShouldContain("Database:Provider");
        text.ShouldContain("Approvals:DefaultTimeout");
        text.ShouldEndWith("2 problem(s) found.\n");
    }

    [Fact]
    public async Task Templates_that_would_stop_the_start_are_reported()
    {
        Directory.CreateDirectory(Path.Combine(directory, "templates", "email"));
        await File.WriteAllTextAsync(Path.Combine(directory, "templates", "email", "approval-requested.subject.hbs"), "{{#if approval.title}}");
        var (code, text) = await RunAsync([.. Healthy, ("Templates:Directory", Path.Combine(directory, "templates"))]);
        code.ShouldBe(1);
        text.ShouldContain("ERROR  templates");
        text.ShouldContain("approval-requested.subject.hbs");
    }

    [Fact]
    public async Task Service_at_which_no_person_can_sign_in_is_reported()
    {
        var (code, text) = await RunAsync([.. Healthy.Where(setting => setting.Key != "Auth:Jwt:SigningKey"), ("Auth:Local:Enabled", "false")]);
        code.ShouldBe(1);
        text.ShouldContain("no sign-in method is configured");
    }

    [Fact]
    public async Task Absence_of_a_minimum_policy_for_all_workflows_is_reported()
    {
        const string finding = "requesters that are not bound to a named policy can choose their own approvers";
        (await RunAsync([.. Healthy, ("Approvals:Policies:0:WorkflowId", "production-*")])).Text.ShouldContain(finding);
        (await RunAsync([.. Healthy, ("Approvals:Policies:0:WorkflowId", "*")])).Text.ShouldNotContain(finding);
        // This one is for the requests under a named policy only.
        (await RunAsync([.. Healthy, ("Approvals:Policies:0:Policy", "*")])).Text.ShouldContain(finding);
        (await RunAsync([.. Healthy, ("Approvals:PolicyRequired", "true")])).Text.ShouldNotContain(finding);
    }

    [Fact]
    public async Task Minimum_policy_that_forbids_auto_approval_but_permits_allowances_is_reported()
    {
        const string finding = "the minimum policy for policy 'prod-*' forbids auto-approval but permits allowances";
        var entry = ("Approvals:Policies:0:Policy", "prod-*");
        (await RunAsync([.. Healthy, entry])).Text.ShouldContain(finding);
        (await RunAsync([.. Healthy, entry, ("Approvals:Policies:0:AllowAllowances", "false")])).Text.ShouldNotContain(finding);
        (await RunAsync([.. Healthy, entry, ("Approvals:Policies:0:AllowAutoApprove", "true")])).Text.ShouldNotContain(finding);
    }

    [Fact]
    public async Task Requesters_that_no_policy_binds_are_named()
    {
        (string, string)[] settings =
        [
            .. Healthy, ("Auth:ApiKeys:0:Key", "ak_0123456789abcdef0123"), ("Auth:ApiKeys:0:Name", "nightly"), ("Auth:ApiKeys:0:Roles:0", "requester"),
            ("Auth:ApiKeys:1:Key", "ak_0123456789abcdef0124"), ("Auth:ApiKeys:1:Name", "reader"), ("Auth:ApiKeys:1:Roles:0", "auditor"),
        ];
        await using (var services = new ServiceCollection().AddStorage(ServiceSettings.Read(Settings.Configuration(settings), development: false).Database).BuildServiceProvider())
        {
            await services.GetRequiredService<ISchema>().PrepareAsync(default);
            var keys = services.GetRequiredService<IApiKeyStore>();
            foreach (var (name, end) in new[] { ("deployer", (DateTimeOffset?)null), ("bound", null), ("ended", TimeProvider.System.GetUtcNow().AddDays(-1)) })
                await keys.AddAsync(new NewApiKey
                {
                    Id = Guid.NewGuid(),
                    Digest = name,
                    Name = name,
                    Prefix = "ak_0",
                    Roles = ["requester"],
                    Groups = [],
                    ExpiresAt = end,
                    CreatedBy = Some.Operator.Self,
                    Guard = null,
                }, default);
            var policy = new PolicyDocument { Requesters = ["service:bound"] };
            var policies = ActivatorUtilities.CreateInstance<NamedPolicyService>(
                services, new MemoryAccessStore().NewCache(), new RequestDefaults(), new UnprotectedCalls());
            (await policies.PutAsync("deploy", policy, Some.Operator, null, false, default)).Policy.ShouldNotBeNull();
        }

        var (code, text) = await RunAsync(settings);
        code.ShouldBe(0, text);
        text.ShouldContain("notice policies       no named policy lists service:deployer, service:nightly, so ");

        using var issuer = new LocalIssuer();
        var workload = issuer.Settings("pipeline", "repository_id", "1").Select(setting => (setting.Key, setting.Value!));
        (await RunAsync([.. settings, .. workload])).Text.ShouldContain("service:nightly, service:pipeline, so ");
    }

    [Fact]
    public async Task Findings_are_printed_as_JSON_for_programs()
    {
        var (code, text) = await RunAsync([("Database:Provider", "oracle")], "-o", "json");
        code.ShouldBe(1);
        var finding = JsonElement.Parse(text).EnumerateArray().ShouldHaveSingleItem();
        finding.GetProperty("severity").GetString().ShouldBe("wrong");
        finding.GetProperty("part").GetString().ShouldBe("settings");
        finding.GetProperty("text").GetString().ShouldNotBeNull().ShouldContain("Database:Provider");
        finding.GetProperty("remedy").GetString().ShouldNotBeNullOrEmpty();
    }

    [Fact]
    public async Task Each_workload_issuer_is_checked()
    {
        using var issuer = LocalIssuer.WithDiscovery();
        using var fromFile = new LocalIssuer();
        var closed = $"http://127.0.0.1:{Ports.Free()}";
        var settings = issuer.Settings("a", "sub", "a")
            .Concat(fromFile.Settings("b", "repository_id", "1", index: 1))
            .Concat(issuer.Settings("c", "sub", "c", index: 2))
            .Concat(issuer.Settings("d", "sub", "d", index: 3))
            .ToDictionary(StringComparer.Ordinal);
        settings["Auth:Workloads:2:Issuer"] = issuer.Issuer + "/";
        settings["Auth:Workloads:3:Issuer"] = closed;

        var (code, text) = await RunAsync([.. Healthy, .. settings.Select(setting => (setting.Key, setting.Value!))]);

        code.ShouldBe(1, text);
        text.ShouldContain($"{issuer.Issuer} publishes 1 signing key");
        text.ShouldContain($"has 1 signing key(s) for {fromFile.Issuer}");
        text.ShouldContain("set Auth:Workloads:2:Issuer to exactly the iss claim");
        text.ShouldContain($"could not fetch the signing keys of {closed}");
        text.ShouldEndWith("2 problem(s) found.\n");
    }

    private (string Key, string Value)[] Healthy =>
    [
        ("Database:ConnectionString", Path.Combine(directory, "data", "approvals.db")), ("Auth:Jwt:SigningKey", new string('k', 32)),
        ("Channels:Slack:BotToken", FakeSlack.Token), ("Channels:Slack:BaseUrl", slack.Url.AbsoluteUri), ("Channels:Slack:WebhookUrl", slack.WebhookUrl.AbsoluteUri),
        ("Channels:Webhook:Url", receiver.Url.AbsoluteUri), ("Channels:Webhook:SigningSecret", "a-secret-of-some-length"), ("Channels:Webhook:AllowPrivateNetworks", "true"),
    ];

    private (string Key, string Value)[] WithEmail(int port) =>
    [
        .. Healthy, ("Channels:Email:Host", "localhost"), ("Channels:Email:Port", port.ToString(System.Globalization.CultureInfo.InvariantCulture)),
        ("Channels:Email:Security", "none"), ("Channels:Email:FromEmail", "approvals@example.com"),
    ];

    private static async Task<(int Code, string Text)> RunAsync((string Key, string Value)[] settings, params string[] words)
    {
        using var output = new StringWriter { NewLine = "\n" };
        var code = await OperatorCommands.RunAsync(["doctor", .. words], () => ServiceSettings.Read(Settings.Configuration([TestLimits.Setting, .. settings]), development: false), output, TextWriter.Null);
        return (code, output.ToString());
    }
}
