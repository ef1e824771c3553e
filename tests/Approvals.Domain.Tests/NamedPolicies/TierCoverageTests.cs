using Approvals.Domain.Creation;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.NamedPolicies.Checks;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Domain.Routing;

namespace Approvals.Domain.Tests.NamedPolicies;

/// <summary>Compares <c>stage-can-be-skipped</c> with the routing of real requests.</summary>
public sealed class TierCoverageTests
{
    private const string Form = """
        'enforceForm':true,'form':[{'name':'risk','type':'choice','choices':['low','high']},{'name':'day','type':'date'},
        {'name':'amount','type':'money','currency':'EUR'},{'name':'receipt','type':'link'}],
        """;

    private static readonly DateTimeOffset Monday = new(2027, 3, 1, 0, 0, 0, TimeSpan.Zero);
    private static readonly string[] Orders = ["lt", "le", "gt", "ge"];

    /// <summary>Each subject has comparisons, and a request for every range that they can distinguish.</summary>
    private static readonly Subject[] Subjects =
    [
        new(Compare("'path':'/n'", [.. Orders, "eq", "ne"], "10", "2e1"), Members("n", "5", "10", "15", "20", "25")),
        new([.. Compare("'path':'/s'", ["eq", "ne"], "'a'", "'b'"), .. Compare("'path':'/s'", ["in"], "['a','b']")],
            Members("s", "'a'", "'b'", "'c'")),
        new([.. Compare("'path':'/b'", ["eq", "ne"], "true", "false"), "{'path':'/b','op':'exists'}"], Members("b", "true", "false")),
        new(Compare("'path':'/d'", [.. Orders, "eq"], "'2027-01-02'", "'2027-01-03'"),
            Members("d", "'2027-01-01'", "'2027-01-02'", "'2027-01-03'", "'2027-01-04'", "'soon'")),
        new(Compare("'path':'/r'", Orders, "{'now':'-P1M'}", "{'now':'P2W'}"),
            Members("r", "'2027-01-01'", "'2027-02-01'", "'2027-03-01'", "'2027-03-15'", "'2027-04-01'")),
        new(Compare("'fact':'/time/hour'", [.. Orders, "eq"], "0", "1", "23"),
            [new(Hour: 0), new(Hour: 1), new(Hour: 12), new(Hour: 23)]),
        new(Compare("'fact':'/initiator/groups'", ["contains"], "'group:leads'", "'Leads'"), [new(), new(IsLead: true)]),
    ];

    [Fact]
    [Trait("Tier", "CI")]
    public void Random_tiers_get_a_warning_exactly_if_a_request_skips_them()
    {
        var random = new Random(1);
        var gaps = 0;
        for (var run = 0; run < 400; run++)
        {
            var subjects = Subjects.OrderBy(_ => random.Next()).Take(2).ToList();
            string[] tiers = [.. Enumerable.Range(0, random.Next(2, 6)).Select(_ => RandomCondition(random, subjects, depth: 2))];
            var policy = Tiers("", tiers);

            var hasGap = RequestsUnder(policy, subjects).Any(request => request.Stages.Count == 1);

            Warns(policy).ShouldBe(hasGap, string.Join('\n', tiers));
            gaps += hasGap ? 1 : 0;
        }

        gaps.ShouldBeInRange(100, 300);
    }

    [Fact]
    [Trait("Tier", "CI")]
    public void Random_auto_approval_without_a_warning_never_bypasses_a_stage()
    {
        var random = new Random(2);
        var proofs = 0;
        for (var run = 0; run < 400; run++)
        {
            var subjects = Subjects.OrderBy(_ => random.Next()).Take(2).ToList();
            var json = $$"""
                {'timeZone':'UTC','autoApprove':{{RandomCondition(random, subjects, 2)}},
                 'stages':[{'rules':[{}]},{'when':{{RandomCondition(random, subjects, 2)}},'rules':[{}]}]}
                """;
            var policy = PolicyJson.Parse(json);
            if (Warns(policy))
                continue;
            proofs++;
            RequestsUnder(policy, subjects).Where(request => request.Stages.Count == 2)
                .ShouldAllBe(request => AutomaticDecision.Of(request) == null, json);
        }

        proofs.ShouldBeGreaterThan(20);
    }

    [Theory]
    [InlineData(-1)]
    [InlineData(11)]
    public void Twenty_tiers_are_covered_unless_one_is_missing(int missing)
    {
        var bands = Enumerable.Range(1, 18).Where(band => band != missing)
            .Select(band => $"{{'all':[{Amount("gt", band * 100)},{Amount("le", (band + 1) * 100)}]}}");

        Warns(Tiers("", [Amount("le", 100), .. bands, Amount("gt", 1900)])).ShouldBe(missing > 0);
    }

    [Theory]
    [InlineData("'fact':'/time/weekday'", "in", "['mon','tue','wed','thu','fri']", "in", "['sat','sun']", false)]
    [InlineData("'fact':'/time/weekday'", "in", "['mon','tue','wed','thu']", "in", "['sat','sun']", true)]
    [InlineData("'fact':'/initiator/name'", "eq", "'Ann'", "ne", "'user:ann'", false)]
    [InlineData("'path':'/t'", "lt", "'2030-01-01T01:00:00+01:00'", "ge", "'2030-01-01T00:00:00Z'", false)]
    [InlineData("'path':'/t'", "le", "{'now':'P1M'}", "gt", "{'now':'P30D'}", true)]
    [InlineData("'path':'/t'", "lt", "{'now':'PT2H'}", "gt", "{'now':'PT1H'}", true)]
    [InlineData("'path':'/n'", "le", "9007199254740992", "gt", "9007199254740993", true)]
    [InlineData("'path':'/n'", "le", "1000", "ge", "1001", true)]
    public void Gap_depends_on_the_type_of_the_value(string subject, string op, string value, string otherOp, string other, bool warns) =>
        Warns(Tiers("", [.. Compare(subject, [op], value), .. Compare(subject, [otherOp], other)])).ShouldBe(warns);

    [Theory]
    [InlineData("gt 1000,lt 10000|gt 10000", "10000")]
    [InlineData("gt 10000|gt 1000,lt 10000", "10000")]
    [InlineData("gt 100|gt 1000,lt 10000|gt 10000", "10000")]
    [InlineData("ge 1000,le 4999|ge 5000", "4999.5")]
    [InlineData("lt 1000|gt 1000", "1000")]
    [InlineData("gt 1000,le 10000|gt 10000", null)]
    [InlineData("gt 1000|gt 10000", null)]
    [InlineData("le 10|gt 10,le 20|gt 20", null)]
    [InlineData("le 10|ge 10|ge 20", null)]
    [InlineData("lt 10|lt 20|ge 20", null)]
    [InlineData("lt 0|gt 0", null)]
    public void Amount_between_two_stages_is_named_unless_it_is_rejected(string tiers, string? gap)
    {
        var stages = tiers.Split('|')
            .Select(tier => tier.Split(',').SelectMany(limit => Compare("'path':'/order/sum'", [limit[..2]], limit[3..])))
            .Select(limits => $"{{'mandatory':true,'when':{{'all':[{string.Join(',', limits)}]}},'rules':[{{'from':['group:finance']}}]}}");
        var policy = PolicyJson.Parse($$"""
            {'autoReject':[{'when':{'path':'/order/sum','op':'eq','value':0},'reason':'Empty'}],
             'stages':[{'rules':[{}]},{{string.Join(',', stages)}}]}
            """);

        var warnings = PolicyChecker.Check(policy);

        warnings.Select(warning => warning.Code).ShouldBe(gap is null ? [] : ["stage-can-be-skipped"]);
        warnings.ShouldAllBe(warning => warning.Problem.Contains($"order / sum is {gap},", StringComparison.Ordinal));
    }

    [Fact]
    public void Refused_and_rejected_values_are_not_a_gap()
    {
        var risks = Compare("'path':'/risk'", ["eq"], "'low'", "'high'");
        var rejection = $"'autoReject':[{{'when':{Amount("gt", 500)},'reason':'Too much'}}],";

        Warns(Tiers("", risks)).ShouldBeTrue();
        Warns(Tiers(Form, risks)).ShouldBeFalse();
        PolicyJson.Admit(Tiers(Form, risks), "{'risk':''}").Request.ShouldBeNull();
        Warns(Tiers(rejection, [Amount("le", 100), Amount("le", 500)])).ShouldBeFalse();
    }

    [Theory]
    [InlineData("{'path':'/amount','op':'lt','value':100}", "")]
    [InlineData("{'path':'/day','op':'ge','value':{'now':'-P1Y'}}", "")]
    [InlineData("{'path':'/day','op':'ge','value':'2027-01-01'}", "")]
    [InlineData("{'path':'/receipt','op':'startsWith','value':'https://files.example.com/'}", "")]
    [InlineData("{'fact':'/time/date','op':'lt','value':'2027-01-01'}", "")]
    [InlineData("{'not':{'fact':'/initiator/groups','op':'contains','value':'group:interns'}}", "")]
    [InlineData("{'fact':'/initiator/name','op':'contains','value':'@example.com'}", "unsafe-prefix")]
    [InlineData("{'path':'/amount','op':'lt','value':{'now':'P1D'}}", "never-comparable")]
    [InlineData("{'path':'/day','op':'lt','value':'2027-01-01T00:00:00Z'}", "never-comparable")]
    [InlineData("{'path':'/day','op':'eq','value':{'now':'P1D'}}", "never-comparable suspicious-value")]
    [InlineData("{'all':[{'fact':'/time/hour','op':'ge','value':17},{'fact':'/time/hour','op':'lt','value':9}]}", "suspicious-value")]
    [InlineData("{'any':[{'fact':'/time/hour','op':'ge','value':17},{'fact':'/time/hour','op':'lt','value':9}]}", "")]
    [InlineData("{'all':[{'fact':'/time/hour','op':'ge','value':9},{'fact':'/time/hour','op':'lt','value':10}]}", "")]
    [InlineData("{'any':[{'path':'/amount','op':'gt','value':0},{'path':'/amount','op':'lt','value':100}]}", "suspicious-value")]
    [InlineData("{'all':[{'path':'/amount','op':'gt','value':0},{'path':'/amount','op':'lt','value':100}]}", "")]
    [InlineData("{'all':[{'path':'/amount','op':'gt','value':500},{'path':'/amount','op':'lt','value':100}]}", "suspicious-value")]
    [InlineData("{'any':[{'path':'/risk','op':'ne','value':'low'},{'path':'/risk','op':'ne','value':'high'}]}", "suspicious-value")]
    [InlineData("{'all':[{'path':'/risk','op':'eq','value':'low'},{'path':'/risk','op':'eq','value':'high'}]}", "suspicious-value")]
    public void Facts_dates_and_money_get_only_true_warnings(string condition, string codes)
    {
        var policy = PolicyJson.Parse($"{{{Form}'timeZone':'UTC','autoApprove':{condition}}}");

        string.Join(' ', PolicyChecker.Check(policy).Select(warning => warning.Code)).ShouldBe(codes);
    }

    private static bool Warns(NamedPolicy policy) =>
        PolicyChecker.Check(policy).Any(warning => warning.Code == PolicyWarningCodes.StageCanBeSkipped);

    private static NamedPolicy Tiers(string members, string[] tiers)
    {
        var rules = string.Join(',', tiers.Select(when => $"{{'from':['group:finance'],'when':{when}}}"));
        return PolicyJson.Parse($$"""{ {{members}} 'timeZone':'UTC','stages':[{'rules':[{}]},{'rules':[{{rules}}]}]}""");
    }

    private static string Amount(string op, int value) => $"{{'path':'/amount','op':'{op}','value':{value}}}";

    private static string[] Compare(string subject, string[] ops, params string[] values) =>
        [.. ops.SelectMany(op => values.Select(value => $"{{{subject},'op':'{op}','value':{value}}}"))];

    private static Situation[] Members(string name, params string[] values) =>
        [new(), .. values.Append("[]").Select(value => new Situation($"'{name}':{value},"))];

    private static string RandomCondition(Random random, List<Subject> subjects, int depth)
    {
        return random.Next(depth == 0 ? 1 : 5) switch
        {
            2 => $"{{'not':{Part()}}}",
            3 => $"{{'all':[{Part()},{Part()}]}}",
            4 => $"{{'any':[{Part()},{Part()}]}}",
            _ => random.GetItems(subjects[random.Next(2)].Comparisons, 1)[0],
        };

        string Part() => RandomCondition(random, subjects, depth - 1);
    }

    private static IEnumerable<ApprovalRequest> RequestsUnder(NamedPolicy policy, List<Subject> subjects) =>
        subjects[0].Situations.SelectMany(_ => subjects[1].Situations, (first, second) =>
        {
            Principal[] groups = first.IsLead || second.IsLead ? [Principal.Group("leads")] : [];
            var starters = new Starters(Rita, null) { Facts = new(Monday.AddHours(first.Hour + second.Hour), new(Rita.Self, groups)) };
            return PolicyJson.Admit(policy, $"{{{first.Member}{second.Member}'id':1}}", starters).Request.ShouldNotBeNull();
        });

    private sealed record Situation(string Member = "", int Hour = 0, bool IsLead = false);

    private sealed record Subject(string[] Comparisons, Situation[] Situations);
}
