using Approvals.Channels.Email;
using Approvals.Host.Tests.Support;

namespace Approvals.Host.Tests.Configuration;

/// <summary>Errors in the configuration, which the service reports at its start.</summary>
public sealed class ConfigurationErrorTests
{
    [Theory]
    [InlineData("Database:Provider", "oracle", "'oracle'. Expected one of: sqlite, postgres")]
    [InlineData("Database:Provider", "postgres", "Database:ConnectionString is missing")]
    [InlineData("Database:ConectionString", "x", "Database:ConectionString is not a known setting")]
    [InlineData("Database:ConnectionString", "Host=db;Database=approvals", "Set Database:Provider to postgres")]
    [InlineData("Database:ConnectionString", "Data Sorce=approvals.db", "Database:ConnectionString is invalid")]
    [InlineData("Approvals:DefaultTimeout", "soon", "'soon'. Expected a duration")]
    [InlineData("Approvals:DefaultTimeout", "0", "must be greater than 0")]
    [InlineData("Approvals:DefaultTimeout", "-5s", "Expected a duration")]
    [InlineData("Approvals:DefaultTimout", "1h", "Approvals:DefaultTimout is not a known setting")]
    [InlineData("Approvals:DefaultTimeoutAction", "explode", "'explode'. Expected one of: reject, approve, escalate")]
    [InlineData("Approvals:DefaultTimeoutAction", "1", "'1'. Expected one of:")]
    [InlineData("Approvals:EnableAuditLog", "false", "APPROVAL_ENABLE_AUDIT_LOG")]
    [InlineData("Approvals:Policies:0:Approvers:0", "ann", "'ann'. Expected user:NAME")]
    [InlineData("Approvals:Policies:0:MinApprovers", "0", "Expected an integer from 1")]
    [InlineData("Approvals:Policies:0:MinTimeout", "x", "'x'. Expected a duration")]
    [InlineData("Approvals:Policies:0:AllowSelfApproval", "yes", "'yes'. Expected true or false")]
    [InlineData("Approvals:Policies:0:Workflow", "x", "Approvals:Policies:0:Workflow is not a known setting")]
    [InlineData("Approval:Policies:0:MinApprovers", "2", "Approval is not a known section. Valid top-level names: Database, ")]
    [InlineData("Auth:Jwt:SigningKey", "short", "must be at least 32 bytes long")]
    [InlineData("Auth:Jwt:Authority", "login.example.com", "is not an absolute http or https URL")]
    [InlineData("Auth:Jwt:Authority", "http://login.example.com", "must use https")]
    [InlineData("Auth:Jwt:Authority", "https://login.example.com", "Auth:Jwt:Audience is missing")]
    [InlineData("Auth:Jwt:Authority", "http://127.0.0.1:5000", "Auth:Jwt:Audience is missing")]
    [InlineData("Auth:Jwt:Audience", "approvals", "Auth:Jwt:Authority is missing")]
    [InlineData("Auth:Jwt:Issuer", "https://login.example.com", "Auth:Jwt:Authority is missing")]
    [InlineData("Auth:Jwt:SigningKey", "0123456789012345678901234567890", "must be at least 32 bytes long")]
    [InlineData("Auth:Oidc:Authority", "http://login.example.com", "must use https")]
    [InlineData("Auth:Jwt:SigningKye", "x", "Auth:Jwt:SigningKye is not a known setting")]
    [InlineData("Auth:Jwt:SigningKey_FILE", "/nowhere/at/all", "'/nowhere/at/all', which cannot be read")]
    [InlineData("Auth:Oidc:ClientId", "x", "Auth:Oidc:Authority is missing")]
    [InlineData("Auth:Oidc:Authority", "https://login.example.com", "Auth:Oidc:ClientId is missing")]
    [InlineData("Auth:DevSignIn", "true", "only in the Development environment")]
    [InlineData("Auth:ApiKeys:0:Name", "ci", "Auth:ApiKeys:0:Key must start with ak_")]
    [InlineData("Auth:Roles:approver:0", "engineering", "Auth:Roles:approver has an invalid value: 'engineering'. Expected group:NAME or user:NAME")]
    [InlineData("Auth:Roles:approver:0", "service:ci", "Expected group:NAME or user:NAME")]
    [InlineData("Auth:Roles:emperor:0", "user:ann", "Auth:Roles:emperor is not a known setting. Valid settings in Auth:Roles: requester, approver, auditor, operator")]
    [InlineData("Integrations:GitHub:AppId", "4711", "Integrations:GitHub:PrivateKey is missing")]
    [InlineData("Integrations:GitHub:WebhookSecret", "x", "Integrations:GitHub:AppId is missing")]
    [InlineData("Integrations:GitHub:PrivateKey", "x", "Integrations:GitHub:PrivateKey is not an RSA private key in PEM format")]
    [InlineData("Integrations:GitHub:Initiator", "ann@company.com", "must be a user name that contains {login}")]
    [InlineData("Integrations:GitHub:Users:octocat", "group:release", "Integrations:GitHub:Users:octocat must be a user name")]
    [InlineData("Integrations:GitHub:BaseUrl", "http://github.company.com/api/v3", "must use https")]
    [InlineData("Integrations:GitLab:Url", "x", "Integrations:GitLab is not a known setting. Valid settings in Integrations: GitHub")]
    [InlineData("Channels:Email:AllowedDomains:0", "*.example.com", "Expected a domain such as example.com")]
    [InlineData("Channels:Email:AllowedDomains:0", "ann@example.com", "Expected a domain such as example.com")]
    [InlineData("Channels:Default", "slack,pigeon", "'pigeon'. Expected one of: slack, email, webhook, in-app")]
    [InlineData("Channels:Limits:pigeon:PerSecond", "5", "'pigeon'. Expected one of: slack, email, webhook, in-app")]
    [InlineData("Channels:Slack:BaseUrl", "slack", "is not an absolute http or https URL")]
    [InlineData("Channels:Slack:Token", "x", "Channels:Slack:Token is not a known setting")]
    [InlineData("Channels:Email:Port", "0", "Expected an integer from 1 to 65535")]
    [InlineData("Channels:Email:Security", "ssl", "'ssl'. Expected one of: starttls, tls, auto, none")]
    [InlineData("Channels:Email:UseTls", "true", "Channels:Email:UseTls is not a known setting. Valid settings in Channels:Email:")]
    [InlineData("Channels:Email:Authority", "/nowhere/at/all", "Channels:Email:Authority '/nowhere/at/all' cannot be read")]
    [InlineData("Channels:Email:Certificate", "/nowhere/at/all", "Channels:Email:Certificate '/nowhere/at/all' cannot be read")]
    [InlineData("Channels:Email:CertificateKey", "/nowhere/at/all", "Channels:Email:Certificate is required")]
    [InlineData("Channels:Email:OAuth:TokenFile", "/nowhere/at/all", "Channels:Email:OAuth:TokenFile points to '/nowhere/at/all', which does not exist")]
    [InlineData("Channels:Email:OAuth:TokenEndpoint", "http://login.example.com/token", "must use https")]
    [InlineData("Channels:Email:OAuth:TokenEndpoint", "https://login.example.com/token", "Channels:Email:OAuth:ClientId is missing")]
    [InlineData("Channels:Email:OAuth:Scope", "mail", "Channels:Email:OAuth:TokenFile or TokenEndpoint is required")]
    [InlineData("Channels:Email:Dkim:Domain", "example.com", "Channels:Email:Dkim:PrivateKey is missing")]
    [InlineData("Channels:Email:FromEmail", "nobody", "'nobody'. Expected an email address")]
    [InlineData("Channels:Email:HeloName", "my host", "Channels:Email:HeloName 'my host' must be an ASCII domain name or an IP address")]
    [InlineData("Channels:Email:HeloName", "bücher.example", "must be an ASCII domain name or an IP address")]
    [InlineData("Channels:Webhook:SigningSecret", "whsec_C2FVsBQIhrscChlQIMV-b5s", "Channels:Webhook:SigningSecret must be valid Base64 after the whsec_ prefix")]
    [InlineData("Channels:Webhook:PreviousSigningSecret", "whsec_C2FVs", "Channels:Webhook:PreviousSigningSecret must be valid Base64 after the whsec_ prefix")]
    [InlineData("Channels:Webhook:Endpoints:ci:Secret", "x", "Channels:Webhook:Endpoints:ci:Url is missing")]
    [InlineData("Channels:Groups:security:Emails:0", "nobody", "'nobody'. Expected an email address")]
    [InlineData("Channels:Groups:security:Users:0", "group:x", "'group:x'. Expected user:NAME")]
    [InlineData("Channels:Retry:Schedule", "5s,later", "'later'. Expected a duration")]
    [InlineData("Channels:Retention", "1h", "Channels:Retention must be at least Auth:MembershipTrust")]
    [InlineData("Cluster:HeartbeatInterval", "x", "'x'. Expected a duration")]
    [InlineData("Cluster:NodeTimeout", "1s", "must be longer than HeartbeatInterval")]
    [InlineData("Cluster:AdvertisedAddress", "node-1", "is not an absolute http or https URL")]
    [InlineData("RateLimits:PermitsPerMinute", "many", "'many'. Expected an integer")]
    [InlineData("Cors:Origins:0", "https://portal.example.com/", "Expected an origin")]
    [InlineData("PublicUrl", "approvals", "PublicUrl is not an absolute http or https URL")]
    [InlineData("Templates:Directory", "/nowhere/at/all", "'/nowhere/at/all', which does not exist")]
    [InlineData("Retention:Approvals:Approved", "730", "at least 1d")]
    [InlineData("Retention:Approvals:Rejected", "3m", "at least 1d")]
    [InlineData("Retention:Approvals", "90d", "cannot have a value")]
    [InlineData("Receipts:TokenLifetime", "6m", "between 1s and 5m")]
    [InlineData("Receipts:TokenLifetime", "300", "between 1s and 5m")]
    [InlineData("urls", "http://127.0.0.1:8080;htp://0.0.0.0:80", "'htp://0.0.0.0:80'. Expected a URL")]
    [InlineData("Kestrel:Endpoints:Https:Url", "localhost", "'localhost'. Expected a URL")]
    [InlineData("Serilog:MinimumLevel:Default", "Loud", "Loud is not a valid Serilog level")]
    [InlineData("Logging:Format", "xml", "'xml'. Expected one of: text, json")]
    public void Invalid_setting_is_reported_with_its_key(string key, string value, string complaint) =>
        Settings.Faults((key, value)).ShouldContain(line => line.Contains(complaint) && line.Contains(key.Split(':')[0]));

    [Theory]
    [InlineData("approvals", "initialization string")]
    [InlineData("Host=db;Databse=approvals", "databse")]
    [InlineData("Database=approvals", "'Host'")]
    [InlineData("Host=db;Target Session Attributes=read-write", "multiple hosts")]
    public void Connection_string_that_the_driver_of_PostgreSQL_refuses_is_reported(string connectionString, string complaint) =>
        Settings.Faults(("Database:Provider", "postgres"), ("Database:ConnectionString", connectionString)).ShouldHaveSingleItem().ShouldContain(complaint);

    [Fact]
    public void Invalid_DKIM_key_is_reported_without_its_value() =>
        Settings.Faults(("Channels:Email:Dkim:Domain", "example.com"), ("Channels:Email:Dkim:Selector", "a1"), ("Channels:Email:Dkim:PrivateKey", "hunter2")).Single()
            .ShouldBe("Channels:Email:Dkim:PrivateKey must be an RSA private key in PEM format.");

    [Theory]
    [InlineData(null, null, 587, EmailSecurity.StartTls)]
    [InlineData("465", null, 465, EmailSecurity.Tls)]
    [InlineData(null, "tls", 465, EmailSecurity.Tls)]
    [InlineData("25", "none", 25, EmailSecurity.None)]
    [InlineData("465", "starttls", 465, EmailSecurity.StartTls)]
    public void SMTP_port_and_encryption_are_derived_from_each_other(string? port, string? security, int usedPort, EmailSecurity usedSecurity)
    {
        var set = new[] { ("Channels:Email:Port", port), ("Channels:Email:Security", security) }.Where(pair => pair.Item2 is not null).Select(pair => (pair.Item1, pair.Item2!));
        var options = Settings.Read([.. set]).Channels.Email;
        (options.Port, options.Security).ShouldBe((usedPort, usedSecurity));
    }

    [Fact]
    public void Unknown_role_of_an_api_key_is_reported() =>
        Settings.Faults(ApiKey("0", "ak_00000000000000000000", "ci", ("Roles:0", "emperor"))).Single()
            .ShouldBe("Auth:ApiKeys:0:Roles has an invalid value: 'emperor'. Expected one of: requester, approver, auditor, operator.");

    [Fact]
    public void Api_key_of_two_services_is_reported_without_its_value()
    {
        var fault = Settings.Faults(
            [.. ApiKey("0", "ak_00000000000000000000", "ci"), .. ApiKey("1", "ak_00000000000000000000", "batch")]).Single();
        fault.ShouldBe("Auth:ApiKeys:1:Key is already used by service:ci. Give each entry a unique key.");
    }

    [Fact]
    public void All_configuration_errors_are_reported_together() =>
        Settings.Faults(("Database:Provider", "oracle"), ("PublicUrl", "x"), ("Cluster:NodeTimeout", "x")).Count.ShouldBe(3);

    [Fact]
    public void Configuration_errors_contain_no_secret()
    {
        var faults = Settings.Faults(
            ("Auth:Jwt:SigningKey", "hunter2"), ("Auth:ApiKeys:0:Key", "hunter2"), ("Channels:Slack:WebhookUrl", "hunter2"),
            ("Database:Provider", "postgres"), ("Database:ConnectionString", "hunter2"));
        faults.Count.ShouldBeGreaterThanOrEqualTo(4);
        faults.ShouldAllBe(line => !line.Contains("hunter2"));
    }

    [Fact]
    public void ToString_of_options_contains_no_secret()
    {
        var settings = Settings.Read(
            [.. ApiKey("0", "ak_hunter2-hunter2-hunter2", "ci"), ("Auth:Jwt:SigningKey", Tokens.Secret), ("Channels:Email:Password", "hunter2"),
                ("Database:ConnectionString", "Data Source=hunter2")]);
        foreach (var options in (object[])[settings, settings.Database, settings.Auth, settings.Auth.Jwt, settings.Auth.ApiKeys[0], settings.Channels.Email])
            options.ToString()!.ShouldNotContain("hunter2");
    }

    private static (string, string)[] ApiKey(string index, string key, string name, params (string Key, string Value)[] more) =>
        [($"Auth:ApiKeys:{index}:Key", key), ($"Auth:ApiKeys:{index}:Name", name), .. more.Select(pair => ($"Auth:ApiKeys:{index}:{pair.Key}", pair.Value))];
}
