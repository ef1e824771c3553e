using Approvals.Host.Operations.Commands;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Storage;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Configuration;

public sealed class DurationUnitTests
{
    private const string Warning = "Approvals:DefaultTimeout has the value 3600 without a unit, which means 3600 ms. "
        + "Write 3600s for seconds, 3600m for minutes, or 3600ms to keep the value.";

    [Theory]
    [InlineData("Approvals:DefaultTimeout", "3600", 1)]
    [InlineData("Approvals:Policies:0:MinTimeout", "3600", 1)]
    [InlineData("Channels:Retry:Schedule", "5,30,120", 3)]
    [InlineData("Channels:Retry:Schedule", "5s, 30, 2m", 1)]
    [InlineData("Auth:IdleTimeout", "1.5", 1)]
    [InlineData("Approvals:DefaultTimeout", "3600ms", 0)]
    [InlineData("Approvals:DefaultTimeout", "01:00:00", 0)]
    [InlineData("Cluster:DrainDelay", "0", 0)]
    public void Each_number_without_a_unit_causes_a_warning(string key, string value, int warnings) =>
        Settings.Read((key, value)).Warnings.Count(warning => warning.StartsWith(key + " has the value", StringComparison.Ordinal))
            .ShouldBe(warnings);

    [Fact]
    public void Numbered_list_entry_causes_a_warning() =>
        Settings.Read(("Channels:Retry:Schedule:0", "5")).OtherWarnings().ShouldHaveSingleItem().ShouldContain("means 5 ms");

    [Fact]
    public void Legacy_variable_causes_no_warning_but_a_setting_that_overrides_it_does()
    {
        (string, string)[] legacy = [("APPROVAL_DEFAULT_TIMEOUT", "3600"), ("APPROVAL_TIMEOUT_CHECK_INTERVAL", "500")];

        Settings.Read(Settings.FromEnvironment(legacy)).OtherWarnings().ShouldBeEmpty();
        Settings.Read(Settings.FromEnvironment(legacy, ("Approvals:DefaultTimeout", "3600"))).OtherWarnings().ShouldBe([Warning]);
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Log_and_doctor_explain_the_number_and_the_value_is_unchanged()
    {
        await using var host = BrowserTestHost.Start(("Approvals:DefaultTimeout", "3600"));
        var settings = Settings.Read(
            ("Approvals:DefaultTimeout", "3600"),
            ("Database:ConnectionString", host.Services.GetRequiredService<DatabaseOptions>().ConnectionString));
        using var printed = new StringWriter();

        await OperatorCommands.RunAsync(["doctor"], () => settings, printed, printed);

        settings.Approvals.DefaultTimeout.ShouldBe(TimeSpan.FromSeconds(3.6));
        host.Log.ShouldContain(Warning);
        printed.ToString().ShouldContain(Warning);
    }
}
