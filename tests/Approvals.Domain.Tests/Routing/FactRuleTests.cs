using System.Text.Json;
using Approvals.Domain.Conditions;
using Approvals.Domain.Creation;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.NamedPolicies.Examples;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Domain.Routing;

namespace Approvals.Domain.Tests.Routing;

/// <summary>Rules on the time and the initiator, each with examples on both sides of its limit.</summary>
public sealed class FactRuleTests
{
    private const string Berlin = "'timeZone':'Europe/Berlin'";
    private const string IsLead = "{'fact':'/initiator/groups','op':'contains','value':'group:leads'}";
    private const string Lead = "'initiator':{'name':'lea','groups':['Leads','dev']}";
    private const string Developer = "'initiator':{'name':'user:dan','groups':['group:dev']}";
    private const string Peer = "{'name':'ann','groups':['dev']}";

    private const string Leads = "'requireComment':true,'inputs':[{'name':'ticket','type':'string','required':true}],"
        + "'stages':[{'rules':[{'from':['group:dev']}]},{'when':{'not':" + IsLead + "},'rules':[{'from':['group:dev']}]}]";

    private const string WorkingHours = Berlin + ",'autoApprove':{'all':["
        + "{'fact':'/time/weekday','op':'in','value':['mon','tue','wed','thu','fri']},"
        + "{'fact':'/time/hour','op':'ge','value':9},{'fact':'/time/hour','op':'lt','value':17}]}";

    private static readonly Starters Lea = new(Rita, null)
    {
        Facts = new(Start, new(Rita.Self, [Principal.Group("leads"), Principal.Group("union")]) { OtherNames = [Principal.User("lea")] }),
    };

    [Theory]
    [InlineData(Lead, "", "pending")]
    [InlineData(Lead, Peer, "approved")]
    [InlineData(Lead, "{'name':'lea','groups':['dev']}", "pending")]
    [InlineData(Lead, "{'name':'ann'}", "pending")]
    [InlineData(Lead + ",'claims':{'event_name':'push'}", Peer, "approved")]
    [InlineData(Lead + ",'claims':{'event_name':'pull_request_target'}", Peer, "pending")]
    [InlineData(Lead + ",'claims':{'pipeline_source':'merge_request_event'}", Peer, "pending")]
    [InlineData(Developer, Peer, "pending")]
    [InlineData(Developer, Peer + "," + Peer, "pending")]
    [InlineData(Developer, Peer + ",{'name':'bob','groups':['dev']}", "approved")]
    [InlineData("'context':{" + Lead + "}", Peer, "pending")]
    public void Leads_need_no_second_approver(string example, string votes, string status) =>
        Failures(Leads, $"{example},'votes':[{votes}]", status).ShouldBeEmpty();

    [Theory]
    [InlineData("2027-03-26", 8)]
    [InlineData("2027-03-29", 7)]
    [InlineData("2027-10-29", 7)]
    [InlineData("2027-11-01", 8)]
    public void Working_hours_in_Berlin_follow_both_clock_changes(string day, int firstUtcHour)
    {
        Failures(WorkingHours, $"'at':'{day}T{firstUtcHour - 1:00}:59:59.999Z'", "pending").ShouldBeEmpty();
        Failures(WorkingHours, $"'at':'{day}T{firstUtcHour:00}:00:00Z'", "approved").ShouldBeEmpty();
        Failures(WorkingHours, $"'at':'{day}T{firstUtcHour + 7}:59:59.999Z'", "approved").ShouldBeEmpty();
        Failures(WorkingHours, $"'at':'{day}T{firstUtcHour + 8}:00:00Z'", "pending").ShouldBeEmpty();
    }

    [Theory]
    [InlineData("2027-03-28T00:59:59Z", 1)]
    [InlineData("2027-03-28T01:00:00Z", 3)]
    [InlineData("2027-10-31T00:59:59Z", 2)]
    [InlineData("2027-10-31T01:00:00Z", 2)]
    [InlineData("2027-10-31T02:00:00Z", 3)]
    public void Clock_change_skips_or_repeats_an_hour(string at, int hour) =>
        Failures(WorkingHours, $"'at':'{at}'", "approved").ShouldContain($"the hour ({hour}) is under 9");

    [Theory]
    [InlineData("-P1Y", "2028-06-15T21:59:59Z", "2027-06-15", "approved")]
    [InlineData("-P1Y", "2028-06-15T22:00:00Z", "2027-06-15", "rejected")]
    [InlineData("-P1Y", "2028-02-29T12:00:00Z", "2027-02-28", "approved")]
    [InlineData("-P1Y", "2028-02-29T12:00:00Z", "2027-02-27", "rejected")]
    [InlineData("-P1Y", "2028-02-29T12:00:00Z", "2028-02-30", "pending")]
    [InlineData("P2W", "2027-03-20T23:59:59+01:00", "2027-04-03", "approved")]
    [InlineData("P2W", "2027-03-21T00:00:00+01:00", "2027-04-03", "rejected")]
    [InlineData("P14D", "2027-03-20T12:00:00Z", "2027-04-03T14:00:00+02:00", "approved")]
    [InlineData("P14D", "2027-03-20T12:00:00Z", "2027-04-03T13:59:59+02:00", "rejected")]
    [InlineData("-P1MT1H1M1S", "2027-02-20T12:00:00Z", "2027-01-20T10:58:59Z", "approved")]
    [InlineData("-P1MT1H1M1S", "2027-02-20T12:00:00Z", "2027-01-20T10:58:58Z", "rejected")]
    [InlineData("P999Y", "9998-01-01T00:00:00Z", "2027-04-03", "pending")]
    public void Purchase_has_an_age_limit_and_change_needs_notice(string duration, string at, string date, string status)
    {
        var condition = "{'path':'/date','op':'ge','value':{'now':'" + duration + "'}}";
        var policy = $$"""{{Berlin}},'autoApprove':{{condition}},'autoReject':[{'when':{'not':{{condition}} },'reason':'Late'}]""";

        Failures(policy, $$"""'at':'{{at}}','context':{'date':'{{date}}'}""", status).ShouldBeEmpty();
    }

    [Theory]
    [InlineData(IsLead)]
    [InlineData("{'fact':'/initiator/name','op':'ne','value':'ann'}")]
    [InlineData("{'fact':'/initiator/name','op':'exists'}")]
    [InlineData("{'fact':'/time/date','op':'gt','value':'2020-01-01'}")]
    [InlineData("{'path':'/date','op':'lt','value':{'now':'P0D'}}")]
    public void Unknown_fact_never_approves(string condition)
    {
        var policy = $$"""{{Berlin}},'autoApprove':{'any':[{{condition}},{'not':{{condition}} }]}""";

        Failures(policy, "'context':{'date':'2027-01-01'}", "pending").ShouldBeEmpty();
        Failures(policy, "'context':{'date':'2027-01-01'},'at':'2027-01-01T00:00:00Z'," + Lead, "approved").ShouldBeEmpty();
    }

    [Theory]
    [InlineData(WorkingHours, Lead, "Set the example's time with at.")]
    [InlineData(WorkingHours, "'at':'2027-03-28T12:00:00Z'", "the weekday (\"sun\") is not one of")]
    [InlineData(Leads, Developer, "the verified initiator is not in the group leads")]
    [InlineData(Leads, Lead + ",'votes':[{'name':'eve'}]", "The vote of eve does not count: no rule")]
    public void Failing_example_says_why(string policy, string example, string reason) =>
        Failures(policy, example, "approved").ShouldContain(reason);

    [Fact]
    public void Manager_can_vote_in_an_example() =>
        Failures("'stages':[{'rules':[{'from':['manager'],'fallback':['group:hr']}]}]", "'votes':[{'name':'manager'}]", "approved")
            .ShouldBeEmpty();

    [Fact]
    public void Time_is_unknown_on_a_server_without_the_policys_zone()
    {
        var policy = PolicyJson.Parse("{" + Berlin + ",'autoApprove':{'fact':'/time/hour','op':'ge','value':0}}");

        IsApproved(policy).ShouldBeTrue();
        IsApproved(PolicyJson.Named(policy.Document with { TimeZone = "Europe/Missing" })).ShouldBeFalse();
    }

    [Fact]
    public void Initiator_is_recognized_under_every_current_name() =>
        IsApproved(PolicyJson.Parse("{'autoApprove':{'fact':'/initiator/name','op':'ne','value':'user:Lea'}}")).ShouldBeFalse();

    [Fact]
    public void Other_node_decides_alike_from_a_record_without_unrelated_groups()
    {
        var request = PolicyJson.Admit(PolicyJson.Parse("{'autoApprove':" + IsLead + "}"), starters: Lea).Request!;

        var json = JsonSerializer.Serialize(request, DomainJson.Compact.ApprovalRequest);

        json.ShouldNotContain("union");
        AutomaticDecision.Of(JsonSerializer.Deserialize(json, DomainJson.Compact.ApprovalRequest)!).ShouldNotBeNull();
    }

    [Fact]
    public void Replay_does_not_guess_a_membership_that_was_not_recorded()
    {
        var current = PolicyJson.Parse("{'autoApprove':{'not':" + IsLead + "}}");
        var draft = PolicyJson.Parse("{'autoApprove':{'not':{'fact':'/initiator/groups','op':'contains','value':'union'}}}").Document;
        var create = new ApprovalCommand.Create(Rita, PolicyJson.Admit(current, starters: Lea).Request!, MinimumPolicy.None);
        var past = Decider.Decide(Guid.Empty, null, create, Start).After!;

        ReplayDifference.Of(past, draft, new RequestDefaults(), MinimumPolicy.None).ShouldBeNull();
        ReplayDifference.NotSimulatedChanges(current.Document, draft).ShouldBe([FactPointers.InitiatorGroups]);
    }

    [Theory]
    [InlineData("'eq','value':{'now':'P0D'}", "{'now':'P0D'}", true)]
    [InlineData("'ne','value':{'now':'P0D'}", "{'now':'P1D'}", true)]
    [InlineData("'ne','value':{'now':'P0D'}", "'2000-01-01'", false)]
    [InlineData("'in','value':[{'now':'soon'}]", "{'now':'soon'}", true)]
    [InlineData("'contains','value':{'now':'P0D'}", "[{'now':'P0D'}]", true)]
    public void Object_with_now_stays_a_literal_wherever_version_0_4_accepted_it(string comparison, string value, bool isApproved)
    {
        var policy = PolicyJson.Parse("{'autoApprove':{'path':'/a','op':" + comparison + "}}");

        policy.UsesFacts.ShouldBeFalse();
        IsApproved(policy, "{'a':" + value + "}").ShouldBe(isApproved);
    }

    [Fact]
    public void Dates_stay_unordered_in_a_policy_that_version_0_4_stored()
    {
        var document = PolicyJson.Parse("{'autoApprove':{'path':'/a','op':'lt','value':'2027-02-01'}}").Document;
        var change = PolicyChange.After(null, "test", document, Operator, Start, "salt");
        var earlier = change.Row with { Payload = change.Row.Payload!.Replace(",\"usesFacts\":true", "", StringComparison.Ordinal) };

        IsApproved(change.ToPolicy(), "{'a':'2027-01-31'}").ShouldBeTrue();
        IsApproved((change with { Row = earlier }).ToPolicy(), "{'a':'2027-01-31'}").ShouldBeFalse();
    }

    [Theory]
    [InlineData("'autoApprove':{'fact':'/time/hour','op':'ge','value':9}", "requires a time zone")]
    [InlineData("'timeZone':'Berlin'", "Did you mean Europe/Berlin?")]
    [InlineData("'autoApprove':{'fact':'/time/minute','op':'ge','value':9}", "fact must be one of")]
    [InlineData("'autoApprove':{'fact':'/time/hour','path':'/a','op':'exists'}", "only one of")]
    [InlineData("'autoApprove':{'fact':'/time/hour','op':'ge','value':'9'}", "whole number")]
    [InlineData("'autoApprove':{'fact':'/time/weekday','op':'ne','value':'Friday'}", "one of: mon")]
    [InlineData("'autoApprove':{'fact':'/initiator/groups','op':'ne','value':'leads'}", "one of: contains")]
    [InlineData("'autoApprove':{'fact':'/initiator/name','op':'in','value':['group:leads']}", "with a user")]
    [InlineData("'autoApprove':{'not':{'fact':'/initiator/name','op':'startsWith','value':'ext-'}}", "starts with user:")]
    [InlineData("'autoApprove':{'not':{'fact':'/initiator/name','op':'contains','value':'@Agency'}}", "lowercase")]
    [InlineData("'autoApprove':{'path':'/a','op':'ge','value':{'now':'P'}}", "ISO 8601")]
    [InlineData("'autoApprove':{'path':'/a','op':'ge','value':{'now':'P1DT'}}", "ISO 8601")]
    [InlineData("'autoApprove':{'path':'/a','op':'ge','value':{'now':'P99999999999D'}}", "ISO 8601")]
    [InlineData("'examples':[{'at':'2027-01-01T09:00:00'}]", "with an offset")]
    [InlineData("'examples':[{'votes':[null]}]", "must be a user")]
    [InlineData("'examples':[{'initiator':{'name':'ann','groups':[null]}}]", "valid groups")]
    public void Invalid_policy_is_refused_with_the_remedy(string fields, string remedy) =>
        string.Join(' ', PolicyJson.Validate("{" + fields + "}").Errors.Values.SelectMany(messages => messages)).ShouldContain(remedy);

    private static bool IsApproved(NamedPolicy policy, string context = "{}") =>
        AutomaticDecision.Of(PolicyJson.Admit(policy, context, Lea).Request!)?.Outcome == Outcome.Approved;

    private static string Failures(string fields, string example, string status)
    {
        var policy = PolicyJson.Parse("{" + fields + ",'examples':[{'name':'A'," + example + ",'expect':{'status':'" + status + "'}}]}");
        return string.Join(' ', ExampleRunner.Failures(policy.Document, new RequestDefaults()).Values.SelectMany(messages => messages));
    }
}
