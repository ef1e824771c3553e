using System.Text.Json;
using Approvals.Domain.Conditions;
using Approvals.Domain.Json;

namespace Approvals.Domain.Tests.Conditions;

public sealed class RunsOnlyTests
{
    private static readonly Condition Listed = RunsOnly("""["git status", "npm test", "ls", "echo 'a b'"]""");

    [Theory]
    [InlineData("git status", true)]
    [InlineData("  git   status -s  ", true)]
    [InlineData("git status && npm test; ls | ls || ls & ls", true)]
    [InlineData("git status &&\n  npm test\n\n", true)]
    [InlineData("'git' \"sta\"tus '; rm -rf $HOME'", true)]
    [InlineData("ls \"a\\|b\" *.txt ~ {a,b} # look around", true)]
    [InlineData("echo 'a b' c", true)]
    [InlineData("echo a b", false)]
    [InlineData("git", false)]
    [InlineData("git statusx", false)]
    [InlineData("Git status", false)]
    [InlineData("git -c core.pager=evil status", false)]
    [InlineData("./ls", false)]
    [InlineData("git status && rm -rf ~/work", false)]
    [InlineData("git status\nrm -rf ~/work", false)]
    [InlineData("ls a#b; rm x", false)]
    [InlineData("ls & rm x", false)]
    [InlineData("ls | sh", false)]
    [InlineData("", null)]
    [InlineData("# only a comment", null)]
    [InlineData("ls # ; rm x", null)]
    [InlineData("ls $(rm x)", null)]
    [InlineData("ls \"`rm x`\"", null)]
    [InlineData("ls $HOME", null)]
    [InlineData("ls <(rm x)", null)]
    [InlineData("ls > a", null)]
    [InlineData("ls &> a", null)]
    [InlineData("ls <<END\nEND", null)]
    [InlineData("PATH=. ls", null)]
    [InlineData("(ls)", null)]
    [InlineData("{ ls; }", null)]
    [InlineData("ls() { rm x; }; ls", null)]
    [InlineData("if ls; then ls; fi", null)]
    [InlineData("ls \\; rm x", null)]
    [InlineData("ls 'a\\' '; rm x; '", null)]
    [InlineData("ls 'a\u2019; rm x; \u2018'", null)]
    [InlineData("ls\rrm x", null)]
    [InlineData("ls !!", null)]
    [InlineData("ls 'open", null)]
    [InlineData("ls &&", null)]
    [InlineData("; ls", null)]
    public void Line_is_true_only_if_every_command_is_certainly_listed(string line, bool? expected) =>
        Result(JsonSerializer.Serialize(line)).ShouldBe(expected);

    [Theory]
    [InlineData("ls src 2>/dev/null", true)]
    [InlineData("ls 2>&1", true)]
    [InlineData("ls >/dev/null 2>&1", true)]
    [InlineData("ls\t1>> /dev/null 2> /dev/null # quiet", true)]
    [InlineData("ls 2>/dev/null;ls 2>&1|ls >/dev/null&&ls 2>&1\nls >/dev/null&", true)]
    [InlineData("git 2>/dev/null status", true)]
    [InlineData("ls &>/dev/null", true)]
    [InlineData("ls &> /dev/null && ls &>/dev/null; ls &>/dev/null || ls", true)]
    [InlineData("rm x 2>/dev/null", false)]
    [InlineData("ls 2>/dev/null; rm x", false)]
    [InlineData("ls 2>&1&rm x", false)]
    [InlineData("git >/dev/null push", false)]
    [InlineData("git '2>/dev/null' status", false)]
    [InlineData("ls 2>/dev/null > file", null)]
    [InlineData("ls 2>/dev/null>file", null)]
    [InlineData("ls 2>&1&>file", null)]
    [InlineData("ls >/dev/nullx", null)]
    [InlineData("ls >/dev/null/../../tmp/x", null)]
    [InlineData("ls >/dev/null'x'", null)]
    [InlineData("ls >/dev/null#x", null)]
    [InlineData("ls >/dev/null*", null)]
    [InlineData("ls >/dev/null(N)", null)]
    [InlineData("ls >/dev/null\\\nx", null)]
    [InlineData("ls >'/dev/null'", null)]
    [InlineData("ls >\n/dev/null", null)]
    [InlineData("ls >dev/null", null)]
    [InlineData("ls >/dev/NULL", null)]
    [InlineData("ls 2>&1x", null)]
    [InlineData("ls 2>&10", null)]
    [InlineData("ls 2>&1-", null)]
    [InlineData("ls >&2", null)]
    [InlineData("ls </dev/null", null)]
    [InlineData("ls 3>/dev/null", null)]
    [InlineData("ls 12>/dev/null", null)]
    [InlineData("ls '2'>/dev/null", null)]
    [InlineData("git status2>/dev/null", null)]
    [InlineData("ls {PATH}>/dev/null", null)]
    [InlineData("ls {PATH} >/dev/null", null)]
    [InlineData("ls &>/dev/null rm x", null)]
    [InlineData("ls &>/dev/null 2>&1 rm x", null)]
    [InlineData("2>/dev/null ls", null)]
    [InlineData("ls; >/dev/null", null)]
    [InlineData("ls | 2>&1", null)]
    public void Only_the_exact_redirections_that_write_no_file_are_ignored(string line, bool? expected) =>
        Result(JsonSerializer.Serialize(line)).ShouldBe(expected);

    [Theory]
    [InlineData("""["git", "status", "; rm $(x)"]""", true)]
    [InlineData("""["git status"]""", false)]
    [InlineData("""["sh", "-c", "ls"]""", false)]
    [InlineData("""["ls", 1]""", null)]
    [InlineData("[]", null)]
    [InlineData("null", null)]
    public void Argument_list_is_one_command(string json, bool? expected) => Result(json).ShouldBe(expected);

    [Fact]
    public void Work_is_limited()
    {
        var entries = JsonSerializer.Serialize(Enumerable.Range(0, 499).Select(number => $"a {number}").Append("a"));
        var line = JsonSerializer.Serialize(string.Concat(Enumerable.Repeat("a;", 100_000)));

        ConditionEvaluator.Evaluate(RunsOnly(entries), new RawJson(line)).Unknown.ShouldBeTrue();
    }

    [Theory]
    [InlineData("\"ls\"", "requires a list")]
    [InlineData("[]", "requires a list")]
    [InlineData("[1]", "entry 1 must be a string")]
    [InlineData("""[""]""", "must be one command")]
    [InlineData("""["ls && pwd"]""", "“ls && pwd” must be one command")]
    [InlineData("""["CI=1 npm test"]""", "must be one command")]
    [InlineData("""["ls 2>/dev/null"]""", "must be one command")]
    [InlineData("""["npm test:*"]""", "already allows any arguments")]
    public void Invalid_list_is_refused(string list, string error) => ConditionValidator.FindError(RunsOnly(list))!.ShouldContain(error);

    private static Condition RunsOnly(string list) => new() { Path = "", Op = "runsOnly", Value = new RawJson(list) };

    private static bool? Result(string json) =>
        ConditionEvaluator.Evaluate(Listed, new RawJson(json)) is { Unknown: false } result ? result.Held : null;
}
