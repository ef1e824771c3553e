using Approvals.Domain.Conditions;
using Approvals.Domain.Creation;
using Approvals.Domain.Json;
using Approvals.Domain.Requests;
using Approvals.Domain.Routing;

namespace Approvals.Domain.Tests.Conditions;

public sealed class MatchBudgetTests
{
    private const int MaxValue = 255 * 1024;

    private static readonly string[] Objects =
    [
        "table", "schema", "index", "view", "role", "user", "function", "trigger", "sequence", "type", "extension", "domain", "policy",
        "rule", "server", "owned", "tablespace", "publication", "subscription", "database",
    ];

    [Theory]
    [InlineData(5_000)]
    [InlineData(MaxValue)]
    public void Twenty_rejection_rules_read_a_migration_to_its_end(int length)
    {
        var sql = string.Concat(Enumerable.Repeat("ALTER TABLE orders DROP COLUMN note; ", length / 37)) + "Drop Database shop;";
        var request = Validate(sql, [.. Objects.Select(name => Rule($@"(?i)\bdrop\s+{name}\b", name))]);

        AutomaticDecision.Of(request).ShouldBe(new AutomaticDecision(Outcome.Rejected, "database"));
        UncheckedRule.Of(request).ShouldBeEmpty();
    }

    [Theory]
    [InlineData(100_000)]
    [InlineData(200_000)]
    public void Match_that_spans_a_round_offset_is_found(int boundary)
    {
        var sql = new string(' ', boundary - 6) + "DROP DATABASE shop;" + new string(' ', 5_000);

        AutomaticDecision.Of(Validate(sql, [Rule(@"(?i)\bdrop\s+database\b", "No")])).ShouldNotBeNull().Outcome.ShouldBe(Outcome.Rejected);
    }

    [Fact]
    public void Pattern_with_a_large_automaton_finds_its_match_in_a_short_value()
    {
        var sql = Noise()[..3_000] + "a" + new string('b', 300) + "c";

        AutomaticDecision.Of(Validate(sql, [Rule("a[ab]{300}c", "No")])).ShouldNotBeNull().Outcome.ShouldBe(Outcome.Rejected);
    }

    [Fact]
    public void Patterns_read_every_entry_of_a_long_list()
    {
        var files = string.Join(',', Enumerable.Range(0, 10_000).Select(number => $"\"src/file{number}.cs\"").Append("\"key.pem\""));
        var condition = new Condition { Some = "/files", Where = Matches(@"\.pem$") with { Path = "" } };

        ConditionEvaluator.Evaluate(condition, new RawJson($$"""{"files":[{{files}}]}""")).Held.ShouldBeTrue();
    }

    [Fact]
    public void Slow_patterns_are_unknown_and_use_up_the_budget_of_the_whole_request()
    {
        var slow = Enumerable.Range(0, 18).Select(number => Rule($"(a[ab]{{0,40}}){{40}}c{number}", "slow")).ToList();
        var stage = new StageSpec(null, [new RuleSpec(["user:ann"], 1)]) { When = Matches("^c") };

        var request = Validate(Noise(), [slow[0], Rule("^c", "fast"), .. slow[1..]], stage, autoApprove: Matches("^[ab]"));

        UncheckedRule.ReasonsOf(request).ShouldBe(Enumerable.Repeat("slow", 18));
        StageRoutingView.Of(request)!.Single().Explanation.ShouldEndWith("required because matching sql against \"^c\" exceeded a limit.");
        var created = Given(Requested(request));
        created.Open().Request.Stages.ShouldHaveSingleItem();
        created.Journal[0].Event.ShouldBeOfType<ApprovalEvent.Requested>().AutoApproval!.Unknown.ShouldBeTrue();
    }

    [Fact]
    public void Result_of_the_validation_is_not_reused_for_another_context_or_condition()
    {
        var request = Validate("SELECT 1", [], autoApprove: Matches("^SELECT"));

        AutomaticDecision.Of(request).ShouldNotBeNull().Outcome.ShouldBe(Outcome.Approved);
        AutomaticDecision.Of(request with { Context = new RawJson("""{"sql":"DROP"}""") }).ShouldBeNull();
        AutomaticDecision.Of(request with { AutoApprove = Matches("^DROP") }).ShouldBeNull();
    }

    private static string Noise()
    {
        var random = new Random(66);
        return new string(random.GetItems<char>("ab", MaxValue)) + "xc";
    }

    private static Condition Matches(string pattern) =>
        new() { Path = "/sql", Op = "matches", Value = new RawJson(System.Text.Json.JsonSerializer.Serialize(pattern)) };

    private static AutoRejectSpec Rule(string pattern, string reason) => new(Matches(pattern), reason);

    private static ApprovalRequest Validate(string sql, AutoRejectSpec[] rules, StageSpec? stage = null, Condition? autoApprove = null)
    {
        var draft = new CreateApprovalRequest
        {
            Title = "Migrate",
            Context = new RawJson($$"""{"sql":"{{sql}}"}"""),
            AutoReject = rules,
            AutoApprove = autoApprove,
            Stages = stage is null ? null : [stage],
        };
        var (request, errors) = CreateRequestValidator.Validate(draft, Rita.Self, new RequestDefaults());
        return request.ShouldNotBeNull(string.Join(' ', errors.SelectMany(error => error.Value)));
    }
}
