using Approvals.Host.Logging;
using Microsoft.Extensions.Configuration;

namespace Approvals.Host.Tests.Configuration;

public sealed class RenamedLoggerTests
{
    private const string Overrides = "Serilog:MinimumLevel:Override:";

    [Theory]
    [InlineData("Debug", "Approvals.Host.Auth.Tokens.JwtEvents=Debug")]
    [InlineData("Debug", "Approvals.Host=Debug")]
    [InlineData("Debug", "Approvals=Error", "Approvals.Host=Warning", "Approvals.Host.Auth=Debug")]
    [InlineData(null, "Approvals.Host.Au=Debug")]
    [InlineData(null, "Approvals.Host.Scim=Debug")]
    [InlineData(null, "Approvals.Host=Debug", "Approvals.Http=Error")]
    public void Level_of_an_old_name_applies_unless_the_current_name_has_one(string? added, params string[] levels)
    {
        var configuration = new ConfigurationBuilder()
            .AddInMemoryCollection(levels.Select(level => level.Split('=')).Select(level => KeyValuePair.Create(Overrides + level[0], (string?)level[1]))).Build();
        RenamedLoggers.ApplyTo(configuration)[Overrides + "Approvals.Http.Authentication.Tokens.JwtEvents"].ShouldBe(added);
    }

    [Fact]
    public void Every_current_name_is_that_of_a_type() =>
        RenamedLoggers.All.Select(logger => logger.Current).Where(name => Type.GetType($"{name}, {string.Join('.', name.Split('.')[..2])}") is null).ShouldBeEmpty();
}
