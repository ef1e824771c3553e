using Approvals.Host.Configuration;
using Approvals.Host.Operations.Commands;
using Approvals.Host.Tests.Deploy;
using Approvals.Host.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.Configuration;

namespace Approvals.Host.Tests.Configuration;

public sealed class MisspelledVariableTests
{
    [Theory]
    [InlineData("Approvals_Admin_Approvers", "Approvals__Admin__Approvers")]
    [InlineData("APPROVALS_POLICY_REQUIRED", "Approvals__PolicyRequired")]
    [InlineData("approvalspolicyrequired", "Approvals__PolicyRequired")]
    [InlineData("Approvals_Admin__Approvers_12", "Approvals__Admin__Approvers__12")]
    [InlineData("APPROVALS_POLICIES_0_MIN_APPROVERS", "Approvals__Policies__0__MinApprovers")]
    [InlineData("AUTH_API_KEYS_1_KEY_FILE", "Auth__ApiKeys__1__Key_FILE")]
    [InlineData("AUTH_WORKLOADS_0_JWKS_FILE", "Auth__Workloads__0__JwksFile")]
    [InlineData("Auth_Workloads_0_Claims_repository_owner", "Auth__Workloads__0__Claims__repository_owner")]
    public void Misspelled_rule_prevents_startup_without_showing_its_value(string name, string meant) =>
        Should.Throw<ConfigurationException>(() => Settings.Read(Variables($"{name}=hunter2"))).Errors
            .ShouldBe([$"The environment variable {name} is not a setting. Rename it to {meant}, or remove it."]);

    [Theory]
    [InlineData("Database_Provider", "Database__Provider")]
    [InlineData("PUBLIC_URL", "PublicUrl")]
    [InlineData("DATA_PROTECTION_KEY_FILE", "DataProtection__KeyFile")]
    [InlineData("DATABASE_CONNECTION_STRING_FILE", "Database__ConnectionString_FILE")]
    [InlineData("Channels_Groups_dev_ops_Emails_0", "Channels__Groups__dev_ops__Emails__0")]
    [InlineData("Channels_Webhook_Endpoints_ci_PreviousSecret", "Channels__Webhook__Endpoints__ci__PreviousSecret")]
    [InlineData("METRICS_PORT", "Metrics__Port")]
    public void Other_misspelled_setting_is_a_warning(string name, string meant) =>
        Settings.Read(Variables($"{name}=9090")).OtherWarnings()
            .ShouldBe([$"The environment variable {name} is not a setting. Rename it to {meant}, or remove it."]);

    [Fact]
    public void Every_setting_is_recognized_with_single_underscores_and_none_in_its_own_spelling()
    {
        foreach (var key in KnownSettings.All.Concat(KnownSettings.Secrets.Select(secret => secret + "_FILE")))
        {
            var setting = key.Replace(":N:", ":7:", StringComparison.Ordinal);
            if (setting.EndsWith(":Claims", StringComparison.Ordinal) || setting.EndsWith(":GitHub:Users", StringComparison.Ordinal))
                setting += ":7";
            var name = setting == "PublicUrl" ? "PUBLIC_URL" : setting.Replace(':', '_').ToUpperInvariant();
            MisspelledVariable.FindIn(Variables($"{name}=1")).ShouldBe([new MisspelledVariable(name, setting)]);
            MisspelledVariable.FindIn(Variables($"{setting.ToUpperInvariant()}=1")).ShouldBeEmpty(setting);
        }
    }

    [Theory]
    [InlineData("APPROVALS_URL=https://a", "APPROVALS_TOKEN=t", "APPROVALS_TOKEN_FILE=f", "APPROVALS_OIDC_AUDIENCE=a", "AUTH_API_KEY=k")]
    [InlineData("APPROVALS_PORT=tcp://10.0.0.1:80", "APPROVALS_SERVICE_HOST=10.0.0.1", "APPROVALS_PORT_80_TCP_PORT=80")]
    [InlineData("APPROVALS_ADMIN_SERVICE_PORT=80", "AUTH_SERVICE_PORT_HTTP=80", "DATABASE_PORT=tcp://10.0.0.2:5432")]
    [InlineData("METRICS_PORT=tcp://10.0.0.3:9090", "CHANNELS_EMAIL_PORT=tcp://10.0.0.4:25", "DATABASE_URL=postgres://db")]
    [InlineData("APPROVALS_POLICY_REQUIRED=")]
    [InlineData("AUTH_JWT_SIGNING_KEY_2=k", "AUTH_JWT_ISSUER_FILE=f")]
    [InlineData("AUTH_JWT_SIGNING_KEY=k", "Auth__Jwt__SigningKey_FILE=f")]
    [InlineData("AUTH_JWT_SIGNING_KEY_FILE=f", "Auth__Jwt__SigningKey=k")]
    [InlineData("APPROVALS_ADMIN_APPROVERS=user:ann", "Approvals__Admin__Approvers__0=user:ann")]
    [InlineData("CHANNELS_GROUPS_DEV_OPS_EMAILS=a@example.com", "Channels__Groups__dev-ops__Emails=a@example.com")]
    [InlineData("Channels__Webhook__Endpoints__my_previous__Secret=s")]
    public void Variables_of_other_programs_and_of_defined_settings_are_accepted(params string[] variables) =>
        MisspelledVariable.FindIn(Variables(variables)).ShouldBeEmpty();

    [Fact]
    public void Legacy_variables_are_accepted() =>
        MisspelledVariable.FindIn(Variables([.. LegacyEnvironmentVariables.Names.Keys.Select(name => name + "=1")])).ShouldBeEmpty();

    [Fact]
    public void Missing_list_item_is_noticed_beside_a_defined_one() =>
        MisspelledVariable.FindIn(Variables("Auth__Roles__operator__0=user:ann", "Auth_Roles_operator_1=user:bob"))
            .ShouldHaveSingleItem().Setting.ShouldBe("Auth:Roles:operator:1");

    [Fact]
    public void Warning_is_listed_with_the_error_that_it_may_cause() =>
        Should.Throw<ConfigurationException>(() => Settings.Read(Variables("Database_Provider=postgres", "Database__BatchSize=0")))
            .Errors[^1].ShouldContain("Rename it to Database__Provider");

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Empty_PostgreSQL_database_gets_no_table_but_an_existing_one_is_only_warned_about()
    {
        var connection = await SharedPostgres.CreateDatabaseAsync();
        string[] correct = ["Database__Provider=postgres", $"Database__ConnectionString={connection}"];
        string[] misspelled = [.. correct, "DATA_PROTECTION_KEY_FILE=/etc/key"];

        (await Should.ThrowAsync<ConfigurationException>(() => RunAsync(misspelled, "db", "migrate"))).Message
            .ShouldContain("DataProtection__KeyFile");
        (await RunAsync(misspelled, "doctor")).ShouldMatch("ERROR +settings +the server does not create a database");
        // This fails with a division by zero if a table exists.
        await PostgresServer.ExecuteAsync(connection, "SELECT 1 / (count(*) = 0)::int FROM pg_tables WHERE schemaname = 'public'");

        await RunAsync(correct, "db", "migrate");
        (await RunAsync(misspelled, "db", "migrate")).ShouldContain("Nothing to do");
        var report = await RunAsync(misspelled, "doctor");
        report.ShouldMatch("notice settings +The environment variable DATA_PROTECTION_KEY_FILE is not a setting");
        report.ShouldNotMatch("ERROR +settings");
    }

    private static async Task<string> RunAsync(string[] variables, params string[] command)
    {
        using var output = new StringWriter();
        await OperatorCommands.RunAsync(command, () => Settings.Read(Variables(variables)), output, output);
        return output.ToString();
    }

    private static IConfigurationRoot Variables(params string[] variables)
    {
        var environment = new ConfigurationBuilder().AddEnvironmentVariables("NO_VARIABLE_HAS_THIS_PREFIX_").Build();
        foreach (var parts in variables.Select(variable => variable.Split('=', 2)))
            environment[parts[0].Replace("__", ":", StringComparison.Ordinal)] = parts[1];
        return environment;
    }
}
