using Approvals.Domain.Accounts;
using Approvals.Domain.Principals;

namespace Approvals.Domain.Tests.Accounts;

public sealed class PasswordRulesTests
{
    private static readonly Principal User = Principal.User("annabelle@example.com");

    [Theory]
    [InlineData("walnut ferry lantern")]
    [InlineData("alllowercaseletters")]
    [InlineData("my dragon sells umbrellas")]
    [InlineData("739184620573918")]
    [InlineData("夏の海と冬の山と春の川と秋の空へ")]
    public void Long_password_needs_no_particular_characters(string password) => PasswordRules.FindError(password, User).ShouldBeNull();

    [Theory]
    [InlineData("Sh0rt&complex!", "at least 15")]
    [InlineData("🦊🐢🦉🐝🦀🐙🦒🐧", "at least 15")]
    [InlineData("aaaaaaaaaaaaaaaa", "easy to guess")]
    [InlineData("1234567890123456", "easy to guess")]
    [InlineData("qwertyuiopasdfghjkl", "easy to guess")]
    [InlineData("PasswordPassword1", "easy to guess")]
    [InlineData("annabelle@example.com", "easy to guess")]
    [InlineData("kx7kx7kx7kx7kx7kx7", "easy to guess")]
    [InlineData("correcthorsebatterystaple", "easy to guess")]
    [InlineData("Correct-Horse-Battery-Staple1!", "easy to guess")]
    [InlineData("the quick brown fox jumps over the lazy dog", "easy to guess")]
    [InlineData("this is my secure password", "easy to guess")]
    [InlineData("q1w2e3r4t5y6u7i8o9p0", "easy to guess")]
    [InlineData("football12345678", "easy to guess")]
    [InlineData("               ", "easy to guess")]
    public void Short_or_predictable_password_is_refused(string password, string reason) => PasswordRules.FindError(password, User).ShouldNotBeNull().ShouldContain(reason);

    [Fact]
    public void Password_can_have_256_characters_but_not_more()
    {
        var longest = "walnut ferry lantern".PadRight(256, 'x');
        PasswordRules.FindError(longest, User).ShouldBeNull();
        PasswordRules.FindError(longest + "x", User).ShouldNotBeNull().ShouldContain("at most 256");
    }

    [Fact]
    public void Both_encodings_of_an_accent_are_the_same_password() => PasswordRules.Normalize("cafe\u0301").ShouldBe(PasswordRules.Normalize("caf\u00e9"));

    [Theory]
    [InlineData(4, 0)]
    [InlineData(5, 30)]
    [InlineData(6, 60)]
    [InlineData(10, 900)]
    [InlineData(int.MaxValue, 900)]
    public void Delay_doubles_after_five_failures_up_to_15_minutes(int failures, int seconds) => SignInThrottle.DelayAfter(failures).ShouldBe(TimeSpan.FromSeconds(seconds));
}
