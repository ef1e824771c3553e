using Approvals.Application.PersonalData;
using Approvals.Channels.Email;
using Approvals.Common.Text;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Host.Configuration;
using Approvals.Host.Tests.Support;
using Microsoft.Extensions.Configuration;

namespace Approvals.Host.Tests.Configuration;

public sealed class SettingsTests
{
    [Fact]
    public void Empty_configuration_has_working_defaults()
    {
        var settings = Settings.Read();
        settings.Database.Provider.ShouldBe("sqlite");
        settings.Approvals.DefaultTimeout.ShouldBe(TimeSpan.FromHours(1));
        settings.Approvals.DefaultTimeoutAction.ShouldBe(TimeoutAction.Reject);
        settings.Auth.Jwt.NameClaim.ShouldBe("sub");
        settings.Channels.Retry.Schedule.Count.ShouldBe(7);
        settings.Channels.Retention.ShouldBe(TimeSpan.FromDays(90));
        settings.Cluster.HeartbeatInterval.ShouldBe(TimeSpan.FromSeconds(1));
        settings.Cluster.NodeTimeout.ShouldBe(TimeSpan.FromSeconds(5));
        settings.OtherWarnings().ShouldBeEmpty();
    }

    [Theory]
    [InlineData("Database:Lanes")]
    [InlineData("Channels:Slack:GroupsLast")]
    public void Removed_setting_is_unknown(string name) =>
        Should.Throw<ConfigurationException>(() => Settings.Read((name, "3")))
            .Errors.ShouldHaveSingleItem().ShouldStartWith($"{name} is not a known setting.");

    [Fact]
    public void People_are_not_forgotten_while_their_groups_are_believed() =>
        Settings.Read(("Auth:MembershipTrust", "180d")).Channels.Retention.ShouldBe(TimeSpan.FromDays(180));

    [Fact]
    public void Jwt_authority_without_an_audience_is_an_error_and_in_Development_a_warning()
    {
        (string, string) authority = ("Auth:Jwt:Authority", "https://login.example.com");
        Settings.Faults(authority).ShouldHaveSingleItem().ShouldStartWith("Auth:Jwt:Audience is missing");
        Settings.Faults(authority, ("Auth:Jwt:Audience", " ")).ShouldHaveSingleItem().ShouldStartWith("Auth:Jwt:Audience is missing");
        Settings.Faults(authority, ("Auth:Jwt:SigningKey", Tokens.Secret)).ShouldHaveSingleItem().ShouldStartWith("Auth:Jwt:Audience is missing");
        Settings.Read(Settings.Configuration(authority), development: true).OtherWarnings().ShouldHaveSingleItem().ShouldContain("Auth:Jwt:Audience");
        Settings.Read(authority, ("Auth:Jwt:Audience", "approvals")).OtherWarnings().ShouldBeEmpty();
        Settings.Read(("Auth:Jwt:SigningKey", Tokens.Secret)).OtherWarnings().ShouldBeEmpty();
    }

    [Fact]
    public void Message_channel_without_PublicUrl_is_a_warning()
    {
        (string, string) teams = ("Channels:Teams:WebhookUrl", "https://teams.example.com/hook");
        Settings.Read(teams).OtherWarnings().ShouldHaveSingleItem().ShouldContain("PublicUrl");
        Settings.Read(teams, ("PublicUrl", "https://approvals.example.com")).OtherWarnings().ShouldBeEmpty();
    }

    [Fact]
    public void Sign_in_by_subject_needs_no_warning_beside_Slack_or_email_links()
    {
        (string, string)[] common = [("PublicUrl", "https://approvals.example.com"), ("Auth:Jwt:Audience", "approvals")];
        (string, string)[] tokens = [.. common, ("Auth:Jwt:Authority", "https://login.example.com")];
        (string, string)[] signIn = [.. tokens, ("Auth:Oidc:Authority", "https://login.example.com"), ("Auth:Oidc:ClientId", "approvals")];
        (string, string)[] slack = [("Channels:Slack:BotToken", "xoxb-1"), ("Channels:Slack:SigningSecret", "secret")];
        (string, string)[] mails = [("Channels:Email:Host", "localhost"), ("Channels:Email:FromEmail", "approvals@example.com"), ("Channels:Email:ConfirmLinks", "true")];
        Settings.Read([.. tokens, .. slack]).OtherWarnings().ShouldBeEmpty();
        Settings.Read([.. signIn, .. mails, ("Channels:Email:ConfirmWithoutSignIn", "true")]).OtherWarnings().ShouldBeEmpty();
    }

    [Theory]
    [InlineData("Channels:Email:User", "mailer", true)]
    [InlineData("Channels:Email:User", "mailer@example.com", false)]
    [InlineData("Channels:Email:FromEmail", "approvals@example.com", false)]
    public void Mail_without_the_address_of_a_sender_is_a_warning(string key, string value, bool isWarning)
    {
        var warnings = Settings.Read(("Channels:Email:Host", "mail.example.com"), ("PublicUrl", "https://approvals.example.com"), (key, value)).OtherWarnings();
        warnings.Any(warning => warning.Contains("Channels:Email:FromEmail", StringComparison.Ordinal)).ShouldBe(isWarning);
    }

    [Theory]
    [InlineData("250ms", 250)]
    [InlineData("30s", 30_000)]
    [InlineData("1.5s", 1500)]
    [InlineData("5m", 300_000)]
    [InlineData("1h", 3_600_000)]
    [InlineData("24H", 86_400_000)]
    [InlineData("7d", 604_800_000)]
    [InlineData("00:30:00", 1_800_000)]
    [InlineData("1.00:00:00", 86_400_000)]
    [InlineData("1800000", 1_800_000)]
    [InlineData("0", 0)]
    public void Duration_is_parsed_in_every_supported_notation(string text, double milliseconds)
    {
        Duration.TryParse(text, out var value).ShouldBeTrue();
        value.TotalMilliseconds.ShouldBe(milliseconds);
    }

    [Theory]
    [InlineData("")]
    [InlineData("h")]
    [InlineData("5 minutes")]
    [InlineData("-1s")]
    [InlineData("-00:00:01")]
    [InlineData("25:00")]
    [InlineData("1e9s")]
    [InlineData("99999999999999999999999999999999s")]
    [InlineData("100000d")]
    public void Invalid_duration_is_refused(string text) => Duration.TryParse(text, out _).ShouldBeFalse();

    [Fact]
    public void Retention_period_of_automatic_approvals_replaces_that_of_approved_requests()
    {
        var approved = new ApprovalRetentionRule(DecidedAs.Approved, TimeSpan.FromDays(365));
        var others = approved with { ExcludesAutomatic = true };
        var automatic = new ApprovalRetentionRule(DecidedAs.Automatic, TimeSpan.FromDays(7));

        RulesWith("").ShouldBe([approved]);
        RulesWith("0").ShouldBe([others]);
        RulesWith("7d").ShouldBe([others, automatic]);

        static IReadOnlyList<ApprovalRetentionRule> RulesWith(string period) =>
            Settings.Read(("Retention:Approvals:Approved", "365d"), ("Retention:Approvals:Automatic", period)).Retention.Approvals;
    }

    [Fact]
    public void Retention_period_of_automatic_approvals_cannot_be_below_the_legal_hold() =>
        Settings.Faults(("Retention:Minimum", "30d"), ("Retention:Approvals:Automatic", "7d"))
            .ShouldHaveSingleItem().ShouldContain("Retention:Minimum");

    [Fact]
    public void Texts_and_messages_may_be_kept_for_a_hundred_years()
    {
        var settings = Settings.Read(("Retention:Approvals:Approved", "36525d"), ("Channels:Retention", "10958d"));
        settings.Retention.Approvals.Single().Age.ShouldBe(TimeSpan.FromDays(36_525));
        settings.Channels.Retention.ShouldBe(TimeSpan.FromDays(10_958));
        Settings.Faults(("Retention:Approvals:Approved", "36526d")).ShouldHaveSingleItem().ShouldContain("at most 36525d");
        Settings.Faults(("Approvals:DefaultTimeout", "3651d")).ShouldHaveSingleItem().ShouldContain("at most 3650d");
    }

    [Fact]
    public void DrainDelay_is_five_seconds_by_default_with_PostgreSQL_outside_Development()
    {
        var postgres = Settings.Configuration(("Database:Provider", "postgres"), ("Database:ConnectionString", "Host=db"));
        Settings.Read(postgres).Cluster.DrainDelay.ShouldBe(TimeSpan.FromSeconds(5));
        Settings.Read(postgres, development: true).Cluster.DrainDelay.ShouldBe(TimeSpan.Zero);
        Settings.Read().Cluster.DrainDelay.ShouldBe(TimeSpan.Zero);
        Settings.Read(("Cluster:DrainDelay", "2s")).Cluster.DrainDelay.ShouldBe(TimeSpan.FromSeconds(2));
    }

    [Fact]
    public void DevSignIn_is_enabled_by_default_only_in_Development()
    {
        Settings.Read(Settings.Configuration(), development: true).Auth.DevSignIn.ShouldBeTrue();
        Settings.Read().Auth.DevSignIn.ShouldBeFalse();
    }

    [Fact]
    public void Configured_policy_becomes_a_rule_of_the_minimum_policy()
    {
        var rule = Settings.Read(
            ("Approvals:Policies:0:WorkflowId", "prod-*"), ("Approvals:Policies:0:Approvers:0", "group:Security"),
            ("Approvals:Policies:0:MinApprovers", "2"), ("Approvals:Policies:0:MinTimeout", "5m"),
            ("Approvals:Policies:0:AllowAutoApprove", "true")).Approvals.Policies.Rules.Single();
        rule.WorkflowId.ShouldBe("prod-*");
        rule.Approvers.ShouldBe([Principal.Group("security")]);
        rule.MinApprovers.ShouldBe(2);
        rule.MinTimeoutMs.ShouldBe(300_000);
        rule.AllowAutoApprove.ShouldBeTrue();
        rule.AllowSelfApproval.ShouldBeFalse();
    }

    [Fact]
    public void Policy_that_no_request_can_meet_is_an_error_and_one_that_refuses_the_defaults_a_warning()
    {
        (string, string) approvers = ("Approvals:Policies:0:Approvers", "user:ann,user:bob");
        Settings.Faults(approvers, ("Approvals:Policies:0:MinApprovers", "3")).ShouldHaveSingleItem().ShouldContain("Approvers lists only 2");
        Settings.Read(approvers, ("Approvals:Policies:0:MinApprovers", "2")).OtherWarnings().ShouldBeEmpty();
        Settings.Read(("Approvals:Policies:0:MinTimeout", "2h")).OtherWarnings().ShouldHaveSingleItem().ShouldContain("does not allow the default timeout");
        (string, string) approving = ("Approvals:DefaultTimeoutAction", "approve");
        Settings.Read(approving, ("Approvals:Policies:0:WorkflowId", "prod-*")).OtherWarnings().ShouldHaveSingleItem().ShouldContain("'prod-*'");
        Settings.Read(approving, ("Approvals:Policies:0:AllowTimeoutApprove", "true")).OtherWarnings().ShouldBeEmpty();
    }

    [Fact]
    public void Unknown_section_of_the_environment_is_a_warning_because_other_programs_have_variables_there()
    {
        var environment = new ConfigurationBuilder().AddEnvironmentVariables("NO_VARIABLE_HAS_THIS_PREFIX_").Build();
        environment["Approval:Policies:0:MinApprovers"] = "2";
        environment["Approvals:DefaultTimeout"] = "5m";
        environment["ASPNETCORE_Kestrel:Limits:MaxRequestLineSize"] = "16384";
        environment["HOME"] = "/root";
        Settings.Read(environment).OtherWarnings().ShouldBe(["Environment variables that start with Approval__ are ignored because they match no setting. Check their spelling."]);
    }

    [Fact]
    public void White_space_around_a_value_is_ignored_except_in_secrets()
    {
        var settings = Settings.Read(
            ("Auth:Jwt:SigningKey", Tokens.Secret), ("Auth:Jwt:Audience", "approvals\r"), ("Approvals:DefaultTimeoutAction", " APPROVE"),
            ("Channels:Email:Port", "25 "), ("Channels:Email:Password", " secret "));
        settings.Auth.Jwt.Audience.ShouldBe("approvals");
        settings.Approvals.DefaultTimeoutAction.ShouldBe(TimeoutAction.Approve);
        settings.Channels.Email.Port.ShouldBe(25);
        settings.Channels.Email.Password.ShouldBe(" secret ");
    }

    [Fact]
    public void Configured_api_key_has_a_service_name_groups_and_roles()
    {
        var key = Settings.Read(
            ("Auth:ApiKeys:0:Key", "ak_00000000000000000000"), ("Auth:ApiKeys:0:Name", "CI"), ("Auth:ApiKeys:0:Roles:0", "Requester"),
            ("Auth:ApiKeys:0:Groups:0", "builders"), ("Auth:ApiKeys:0:Groups:1", "group:bots")).Auth.ApiKeys.Single();
        key.Self.ShouldBe(Principal.Service("ci"));
        key.Roles.ShouldBe(Roles.Requester);
        key.Groups.ShouldBe([Principal.Group("builders"), Principal.Group("bots")]);
    }

    [Fact]
    public void TimeoutCheckInterval_is_at_most_two_seconds()
    {
        Settings.Read(("Approvals:TimeoutCheckInterval", "1m")).Approvals.TimeoutCheckInterval.ShouldBe(TimeSpan.FromSeconds(2));
        Settings.Read(("Approvals:TimeoutCheckInterval", "500ms")).Approvals.TimeoutCheckInterval.ShouldBe(TimeSpan.FromMilliseconds(500));
    }

    [Fact]
    public void Empty_value_counts_as_missing() => Settings.Read(("PublicUrl", ""), ("Approvals:DefaultTimeout", " ")).PublicUrl.ShouldBeNull();

    [Fact]
    public void Secret_may_come_from_a_file_and_the_later_source_takes_precedence()
    {
        var file = Path.GetTempFileName();
        File.WriteAllText(file, "from the file\n");
        try
        {
            Password(("Channels:Email:Password_FILE", file)).ShouldBe("from the file");
            Password(("Channels:Email:Password_FILE", file), ("Channels:Email:Password", "direct")).ShouldBe("direct");
            Password(("Channels:Email:Password", "direct"), ("Channels:Email:Password_FILE", file)).ShouldBe("from the file");
        }
        finally
        {
            File.Delete(file);
        }
    }

    /// <summary>Reads the password from one configuration source for each pair, in this order.</summary>
    private static string? Password(params (string Key, string Value)[] sources)
    {
        var builder = new ConfigurationBuilder();
        foreach (var (key, value) in sources)
            builder.AddInMemoryCollection([KeyValuePair.Create(key, (string?)value)]);
        return Settings.Read(builder.Build()).Channels.Email.Password;
    }
}
