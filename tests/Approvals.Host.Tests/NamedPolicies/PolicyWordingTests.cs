using System.Text.Json.Nodes;
using Approvals.Host.Tests.Support.Browsers;

namespace Approvals.Host.Tests.NamedPolicies;

/// <summary>How the policy pages describe requesters, complex rules, facts, forms and examples.</summary>
[Collection(WithBrowserTestHost.Name)]
public sealed class PolicyWordingTests(SharedBrowserTestHost shared)
{
    [Theory]
    [InlineData("{}", "Anyone who isn't listed in a policy", "Anyone who isn't listed in a policy.")]
    [InlineData("{'everyone':true}", "Everyone", "Everyone with the requester role. Services and agents can't use this policy.")]
    [InlineData(
        "{'everyone':true,'requesters':['service:wording']}",
        "Everyone, and wording",
        "Everyone with the requester role, except unlisted services and agents. The policy lists wording. A listed requester")]
    public async Task List_and_page_say_who_can_request(string policy, string outline, string sentence)
    {
        var (list, page) = await ShowAsync("wording-requesters", policy);

        list.ShouldContain($"wording-requesters {outline} Any approver");
        page.ShouldContain("Who can request " + sentence);
    }

    [Fact]
    public async Task Complex_policy_has_a_row_for_each_rule()
    {
        var (_, page) = await ShowAsync("wording-table", """
            {'stages':[
              {'name':'Manager','timeoutMs':7200000,'rules':[{'from':['manager'],'fallback':['group:directors']}]},
              {'name':'Review','anyOf':[[{'from':['group:admins']}],[{'from':['group:dev'],'min':2},{'from':['group:qa']}]]},
              {'mandatory':true,'shareVotes':true,'when':{'path':'/amount','op':'gt','value':5},'rules':[
                {'from':['group:finance']},{'from':['group:legal'],'when':{'path':'/years','op':'gt','value':1}}]}]}
            """);

        string[] rows =
        [
            "Stage Approvers Applies Stage time",
            "1. Manager The requester's manager Fallback: directors Always 2 h",
            "2. Review, alternative 1 1 person from admins Always",
            "2. Review, alternative 2 2 people from dev Always",
            "2. Review, alternative 2 1 person from qa Always",
            "Stage 3 Mandatory Shared votes 1 person from finance If amount is greater than 5",
            "Stage 3 Mandatory Shared votes 1 person from legal",
            "The stage: if amount is greater than 5. This rule: if years is greater than 1.",
        ];
        page.ShouldContain(string.Join(' ', rows), customMessage: page);
    }

    [Fact]
    public async Task Excluded_hours_are_listed_in_words()
    {
        const string Policy = "{'timeZone':'Europe/Berlin','autoApprove':{'not':{'fact':'/time/hour','op':'in','value':[9,10]}}}";

        var (_, page) = await ShowAsync("wording-hours", "{}", Policy);

        page.ShouldContain("the hour is not one of 9, 10");
    }

    [Fact]
    public async Task Weekdays_are_named()
    {
        const string Policy = "{'timeZone':'Europe/Berlin','autoApprove':{'fact':'/time/weekday','op':'in','value':['mon','thu']}}";

        var (_, page) = await ShowAsync("wording-weekdays", "{}", Policy);

        page.ShouldContain("the weekday is one of Monday, Thursday");
    }

    [Fact]
    public async Task Page_and_differences_describe_facts_and_form_fields()
    {
        var (_, page) = await ShowAsync("wording-facts", "{}", """
            {'everyone':true,'timeZone':'Europe/Berlin','autoApprove':{'fact':'/time/hour','op':'lt','value':17},'form':[
              {'name':'sum','label':'Amount','type':'money','currency':'EUR'},{'name':'day','type':'date'},{'name':'bill','type':'link'}]}
            """);

        page.ShouldContain("Approved automatically when the hour is", customMessage: page);
        page.ShouldContain("in the time zone Europe/Berlin. Conditions are checked once, when a request is created.");
        page.ShouldContain("The request form asks for Amount (an amount in EUR), day (a date) and bill (a link).");
        page.ShouldContain("Everyone can request everyone not set → yes");
        page.ShouldContain("Time zone not set → Europe/Berlin");
        page.ShouldContain("Request form form sum: Amount (an amount in EUR) day (a date) bill (a link) Before: not set");
    }

    [Theory]
    [InlineData("T09", "T10")]
    [InlineData("leads", "sales")]
    [InlineData("bob", "ben")]
    public async Task Example_is_described_and_its_change_is_not_mistaken_for_a_new_order(string value, string earlier)
    {
        const string Policy = """
            {'requireMinApprovers':2,'examples':[{'name':'Two','at':'2027-03-29T09:00:00Z','initiator':{'name':'ann','groups':['leads']},
              'votes':[{'name':'bob','groups':['dev','qa']},{'name':'eve'}],'expect':{'status':'approved'}}]}
            """;

        var (_, page) = await ShowAsync("wording-" + earlier.ToLowerInvariant(), Policy.Replace(value, earlier), Policy);

        page.ShouldContain("Two, after 2 votes: approved Created at 2027-03-29T09:00:00Z. Started by ann (in leads).");
        page.ShouldContain("Votes to approve: bob (in dev, qa), then eve.");
        page.ShouldContain("Two, after 2 votes: approved added");
    }

    /// <summary>Deletes the policy afterward, because the users of other tests could otherwise use it.</summary>
    private async Task<(string List, string Page)> ShowAsync(string name, params string[] versions)
    {
        using var root = await shared.Site.SignedInAsync("root-wording@company.com", "operator");
        foreach (var version in versions)
        {
            var saved = await root.CallAsync(HttpMethod.Put, "/api/policies/" + name, JsonNode.Parse(version.Replace('\'', '"')));
            saved.Status.ShouldBeInRange(200, 201, saved.Text);
        }

        var list = await root.TextAsync("/policies");
        var page = await root.TextAsync("/policies/" + name);
        (await root.CallAsync(HttpMethod.Delete, "/api/policies/" + name)).Status.ShouldBe(204);
        return (list, page);
    }
}
