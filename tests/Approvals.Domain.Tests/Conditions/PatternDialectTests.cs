using Approvals.Domain.Conditions;

namespace Approvals.Domain.Tests.Conditions;

public sealed class PatternDialectTests
{
    [Theory]
    [InlineData("rm[[:space:]]+-rf", "rm -rf ~/work", true)]
    [InlineData("rm[[:space:]]+-rf", "rms]-rf", false)]
    [InlineData("^[^[:space:]]+$", "a b", false)]
    [InlineData("^[[:alnum:]_-]+$", "Zoë_1-a", true)]
    [InlineData("^[-[:blank:]-x]+$", "a", false)]
    [InlineData(@"\<drop\>", "psql -c 'drop table a'", true)]
    [InlineData(@"\<drop\>", "raindrops", false)]
    [InlineData(@"\<(rm|mv)\>", "sudo mv a b", true)]
    [InlineData(@"\<[a-z]+\> -f", "rm -f", true)]
    [InlineData(@"\<script\>", "<script>", true)]
    [InlineData(@"\>\s*/etc", "cat /etc/hosts", false)]
    [InlineData(@"\>\s*/etc", "echo > /etc/hosts", true)]
    [InlineData(@"^[^\<\>]+$", "a b", true)]
    [InlineData(@"a\\<b", @"a\b", false)]
    [InlineData(@"\[[:x:]\]", "[x]", true)]
    [InlineData("[a-[:digit:]]", "a", true)]
    public void Pattern_matches_as_in_grep_or_keeps_its_earlier_meaning(string pattern, string text, bool isMatch)
    {
        SafePattern.FindError(pattern).ShouldBeNull();
        SafePattern.IsMatch(pattern, text).ShouldBe(isMatch);
    }

    [Theory]
    [InlineData("*.sql", "not a glob")]
    [InlineData("(?P<major>1)", "Python's syntax")]
    [InlineData("^.{10,2000}$", "is too large")]
    [InlineData("(?!a)b", "a lookahead")]
    [InlineData("(?<=a)b", "a lookbehind")]
    [InlineData(@"(a)\1", "a backreference")]
    [InlineData("(a", "Not enough )")]
    [InlineData("[z-a]", "reverse order")]
    public void Error_names_the_pattern_and_its_cause(string pattern, string cause)
    {
        var error = SafePattern.FindError(pattern).ShouldNotBeNull();

        error.ShouldStartWith($"The pattern “{pattern}” ");
        error.ShouldContain(cause);
    }
}
