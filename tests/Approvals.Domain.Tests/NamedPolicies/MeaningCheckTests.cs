using System.Text.Json;
using Approvals.Domain.Conditions;
using Approvals.Domain.Json;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.NamedPolicies.Checks;

namespace Approvals.Domain.Tests.NamedPolicies;

/// <summary>The warnings about conditions and approver lists that do something other than they appear to.</summary>
public sealed class MeaningCheckTests
{
    [Theory]
    [InlineData("/command", "matches", "^git status( |$)", true)]
    [InlineData("/command", "contains", "git status", true)]
    [InlineData("/command", "matches", "git status$", true)]
    [InlineData("/command", "matches", "^git status.*$", true)]
    [InlineData("/command", "matches", "^git status|ls$", true)]
    [InlineData("/command", "matches", @"^git status\s+\w+$", true)]
    [InlineData("/command", "matches", "^git status [^;&|]+$", true)]
    [InlineData("/command", "matches", "(?m)^git status$", true)]
    [InlineData("/command", "matches", "^git (status|diff)( [a-z-]+)*$", false)]
    [InlineData("/command", "matches", "^npm ci && npm test$", false)]
    [InlineData("/sql", "matches", "(?i)^select ", true)]
    [InlineData("/sql", "matches", "^select [^;]+;?$", false)]
    [InlineData("/file_path", "matches", "^docs/", true)]
    [InlineData("/file_path", "matches", "^docs/.*$", true)]
    [InlineData("/file_path", "matches", @"^docs/\w+\.md$", false)]
    [InlineData("/url", "startsWith", "https://example.com", true)]
    [InlineData("/url", "startsWith", "https://example.com/", false)]
    [InlineData("/email", "contains", "@example.com", true)]
    [InlineData("/changedFiles", "contains", "README.md", false)]
    [InlineData("/title", "contains", "docs", false)]
    public void Partial_match_is_found_wherever_it_leads_to_approval(string path, string op, string value, bool isUnsafe)
    {
        var leaf = Leaf(path, op, value);

        var warnings = Check(Everywhere(leaf, $$"""{"not":{{leaf}}}""")).Where(warning => warning.Code == "unsafe-prefix").ToList();

        warnings.Select(warning => warning.Path).ShouldBe(isUnsafe ? ["autoApprove", "autoReject[0].when", "stages[0].when"] : []);
        warnings.ShouldAllBe(warning => warning.Remedy.Contains("runsOnly", StringComparison.Ordinal) == (path == "/command"));
        Check(Everywhere("null", leaf)).ShouldNotContain(warning => warning.Code == "unsafe-prefix");
    }

    [Theory]
    [InlineData("/command", "production")]
    [InlineData("/changedFiles", "migrations/")]
    public void Search_for_part_of_a_list_entry_is_found_wherever_a_miss_leads_to_approval(string path, string value)
    {
        var leaf = Leaf(path, "contains", value);

        var warnings = Check(Everywhere($$"""{"not":{{leaf}}}""", leaf)).Where(warning => warning.Code == "suspicious-value");

        warnings.Select(warning => warning.Path).ShouldBe(["autoApprove", "autoReject[0].when", "stages[0].when"]);
        Check(Everywhere("null", $$"""{"some":"{{path}}","where":{{Leaf("", "contains", value)}}}""")).ShouldBeEmpty();
    }

    [Fact]
    public void Explanation_says_that_a_list_is_searched_for_a_whole_entry()
    {
        var condition = new Condition { Path = "/labels", Op = "contains", Value = new RawJson("\"prod\"") };
        var context = new RawJson("""{"labels":["preprod"]}""");

        ConditionExplanation.Of(condition, ConditionEvaluator.Evaluate(condition, context), context.Parse(), claims: null)
            .ShouldBe("labels ([\"preprod\"]) has no entry that equals \"prod\"");
    }

    [Fact]
    public void Command_list_is_safe_only_as_an_allow_list()
    {
        const string Listed = """{"path":"/command","op":"runsOnly","value":["git status"]}""";
        const string Unlisted = $$"""{"not":{{Listed}}}""";

        Check(Everywhere(Listed, Unlisted)).ShouldBeEmpty();
        Check(Everywhere(Unlisted, Listed)).Select(warning => warning.Code).ShouldBe(["unsafe-prefix", "unsafe-prefix", "unsafe-prefix"]);
    }

    [Theory]
    [InlineData("env", true)]
    [InlineData("/bin/bash -c", true)]
    [InlineData("find .", true)]
    [InlineData("git", true)]
    [InlineData("python -m pytest", false)]
    [InlineData("node --version", false)]
    [InlineData("ls", false)]
    public void Listed_program_that_runs_any_command_is_found(string entry, bool isUnsafe) =>
        Check($$$"""{"autoApprove":{"path":"/command","op":"runsOnly","value":["pwd","{{{entry}}}"]}}""")
            .Select(warning => warning.Code).ShouldBe(isUnsafe ? ["unsafe-prefix"] : []);

    [Theory]
    [InlineData("/sql", "matches", "%DROP%", "LIKE")]
    [InlineData("/sql", "matches", @"\\bdrop\\b", "escaped twice")]
    [InlineData("/sql", "matches", "(?i)drop.*table", "(?s)")]
    [InlineData("/sql", "matches", "(?is)drop.*table", null)]
    [InlineData("/change/actions", "contains", "destroy", "Use delete")]
    [InlineData("/plan/variables/env/value", "eq", "prod", "--terraform-plan")]
    [InlineData("/host", "eq", "*.example.com", "Use matches")]
    [InlineData("/sql", "matches", "/drop table/i", "slashes and flags")]
    [InlineData("/environment", "matches", "/prod/", "slashes and flags")]
    [InlineData("/branch", "startsWith", "deploy/*", "glob")]
    [InlineData("/branch", "eq", "release-*", "glob")]
    [InlineData("/branch", "matches", "release/*", "glob")]
    [InlineData("/command", "eq", "npm test:*", "runsOnly")]
    [InlineData("/branch", "eq", "^main$", "regular expression")]
    [InlineData("/command", "contains", @"rm\s+-rf", "regular expression")]
    [InlineData("/sql", "matches", "\bdrop\b", "control character")]
    [InlineData("/command", "matches", "rm[:space:]+-rf", "POSIX class")]
    [InlineData("/command", "matches", "[[:<:]]rm", "POSIX class")]
    [InlineData("/command", "matches", @"\(rm\|mv\)", "plain text")]
    [InlineData("/command", "matches", @"\<\.env", "not next to a word")]
    [InlineData("/command", "matches", "drop|", "matches every string")]
    [InlineData("/command", "matches", "(^|;) *rm ", "(?m)")]
    [InlineData("/order.discount", "exists", null, "slashes")]
    [InlineData("/items[0]/kind", "eq", "book", "slashes")]
    [InlineData("/items/*/kind", "eq", "book", "some or every")]
    [InlineData("/command", "matches", @"(^|\s)rm(\s|$)", null)]
    [InlineData("/command", "matches", "(?m)^rm[[:space:]]", null)]
    [InlineData("/command", "matches", @"curl.*\|\s*sh", null)]
    [InlineData("/toolCall/arguments/command", "contains", "rm -rf *", null)]
    [InlineData("/command", "contains", "DROP TABLE", "whole entry")]
    [InlineData("/changedFiles", "contains", ".sql", "whole entry")]
    [InlineData("/changedFiles", "contains", "package.json", null)]
    [InlineData("/labels", "contains", "prod", null)]
    [InlineData("/command", "matches", "/etc/", null)]
    [InlineData("/sql", "contains", "SELECT *", null)]
    [InlineData("/action", "eq", "*", null)]
    [InlineData("/action", "eq", "s3:*", null)]
    [InlineData("/file", "startsWith", @"C:\work\docs", null)]
    [InlineData("/range", "eq", "^1.2.3", null)]
    [InlineData("/labels/app.kubernetes.io~1name", "eq", "shop", null)]
    [InlineData("/files/package.json", "exists", null, null)]
    public void Syntax_of_another_tool_is_suspicious(string path, string op, string? value, string? hint)
    {
        var warnings = Check($$"""{"autoReject":[{"when":{{Leaf(path, op, value)}},"reason":"No."}]}""");

        warnings.Select(warning => warning.Code).ShouldBe(hint is null ? [] : ["suspicious-value"]);
        warnings.ShouldAllBe(warning => warning.ToView().Message.Contains(hint!, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("{'approvers':[]}", "approvers")]
    [InlineData("{'stages':[{'rules':[{'from':['user:a']},{'from':[]}]}]}", "stages[0].rules[1].from")]
    [InlineData("{'stages':[{'name':'CFO','mandatory':true,'rules':[{'from':null}]}]}", "stages[0].rules[0].from")]
    [InlineData("{'stages':[{'rules':[{'min':2}]}]}", null)]
    [InlineData("{}", null)]
    public void Rule_that_seems_to_name_approvers_but_does_not_is_found(string policy, string? path) =>
        Check(policy.Replace('\'', '"')).Select(warning => (warning.Code, warning.Path))
            .ShouldBe(path is null ? [] : [("names-nobody", path)]);

    [Theory]
    [InlineData("'timeoutAction':'approve'")]
    [InlineData("'autoApprove':{'path':'/a','op':'exists'}")]
    public void Required_input_needs_a_default_if_no_vote_is_needed(string terms) =>
        Check($"{{{terms},'inputs':[{{'name':'ticket','required':true}}]}}".Replace('\'', '"'))
            .ShouldHaveSingleItem().Code.ShouldBe("input-without-default");

    private static string Leaf(string path, string op, string? value) => JsonSerializer.Serialize(new { path, op, value });

    private static string Everywhere(string approves, string restricts) => $$"""
        {"autoApprove":{{approves}},"autoReject":[{"when":{{restricts}},"reason":"No."}],
         "stages":[{"mandatory":true,"when":{{restricts}},"rules":[{"from":["group:security"]}]}]}
        """;

    private static IReadOnlyList<PolicyWarning> Check(string json) =>
        PolicyChecker.Check(JsonSerializer.Deserialize(json, DomainJson.Compact.PolicyDocument)!.Named("example"));
}
