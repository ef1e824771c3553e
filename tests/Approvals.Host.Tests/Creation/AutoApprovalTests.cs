using System.Text.Json;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;

namespace Approvals.Host.Tests.Creation;

/// <summary>Whether the conditions of a request approve it, or people are asked because they are false or cannot be judged.</summary>
[Collection(WithSqliteServices.Name)]
public sealed class AutoApprovalTests(SqliteServices services)
{
    private const string Ask = "pending";
    private const string Approve = "approved";

    private const string NotOver1000 = """{"not":{"path":"/amount","op":"gt","value":1000}}""";
    private const string NotInUse = """{"not":{"path":"/env","op":"in","value":["production","staging"]}}""";
    private const string DevOrCheap = """{"any":[{"path":"/env","op":"eq","value":"dev"},{"path":"/cost","op":"lt","value":5}]}""";

    private static readonly User Ci = User.Of("ci@company.com", ["requester"]);

    [MatrixTheory(8)]
    [InlineData("""{"amount":"5000"}""", NotOver1000, Ask)]
    [InlineData("""{}""", NotOver1000, Ask)]
    [InlineData("""{"amount":null}""", NotOver1000, Ask)]
    [InlineData("""{"amount":[5000]}""", NotOver1000, Ask)]
    [InlineData("""{"amount":500}""", NotOver1000, Approve)]
    [InlineData("""{}""", NotInUse, Ask)]
    [InlineData("""{"env":"dev"}""", NotInUse, Approve)]
    [InlineData("""{"amount":"20000"}""", """{"path":"/amount","op":"lt","value":"3000"}""", Ask)]
    [InlineData("""{"at":"2027-01-31T10:00:00+01:00"}""", """{"path":"/at","op":"lt","value":"2027-01-31T09:30:00Z"}""", Approve)]
    [InlineData("""{"env":5}""", """{"path":"/env","op":"ne","value":"production"}""", Ask)]
    [InlineData("""{"env":"dev","cost":"x"}""", DevOrCheap, Approve)]
    [InlineData("""{"env":"prod","cost":"x"}""", DevOrCheap, Ask)]
    [InlineData("""{"env":"dev"}""", """{"all":[{"path":"/env","op":"eq","value":"dev"},{"not":{"path":"/risk","op":"exists"}}]}""", Approve)]
    [InlineData("""{"amount":true}""", NotOver1000, Ask)]
    [InlineData("""{"amount":{"value":5000}}""", NotOver1000, Ask)]
    [InlineData("""{"env":["production"]}""", NotInUse, Ask)]
    [InlineData("""{"env":null}""", """{"path":"/env","op":"ne","value":"production"}""", Ask)]
    [InlineData("""{"flag":"false"}""", """{"path":"/flag","op":"ne","value":true}""", Ask)]
    [InlineData("""{"flag":false}""", """{"path":"/flag","op":"ne","value":true}""", Approve)]
    [InlineData("""{"targets":"eu"}""", """{"not":{"path":"/targets","op":"contains","value":"production"}}""", Approve)]
    [InlineData("""{"targets":["eu",5]}""", """{"not":{"path":"/targets","op":"contains","value":"production"}}""", Ask)]
    [InlineData("""{"targets":[]}""", """{"not":{"path":"/targets","op":"contains","value":"production"}}""", Approve)]
    [InlineData("""{"branch":7}""", """{"not":{"path":"/branch","op":"startsWith","value":"release/"}}""", Ask)]
    [InlineData("""{"branch":["release/1"]}""", """{"not":{"path":"/branch","op":"matches","value":"^release/"}}""", Ask)]
    [InlineData("""{"day":"2027-01-31"}""", """{"not":{"path":"/day","op":"ge","value":"2027-02-01"}}""", Approve)]
    [InlineData("""{"day":"2027-02-01"}""", """{"not":{"path":"/day","op":"ge","value":"2027-02-01"}}""", Ask)]
    [InlineData("""{"day":"2027-1-31"}""", """{"not":{"path":"/day","op":"ge","value":"2027-02-01"}}""", Ask)]
    [InlineData("""{"day":"2027-01-31T00:00:00Z"}""", """{"not":{"path":"/day","op":"ge","value":"2027-02-01"}}""", Ask)]
    [InlineData("""{"at":"tomorrow"}""", """{"not":{"path":"/at","op":"gt","value":"2027-01-31T09:30:00Z"}}""", Ask)]
    [InlineData("""{"env":"prod","cost":3}""", """{"not":{"all":[{"path":"/env","op":"eq","value":"dev"},{"path":"/risk","op":"gt","value":5}]}}""", Approve)]
    [InlineData("""{"env":"dev","cost":3}""", """{"not":{"all":[{"path":"/env","op":"eq","value":"dev"},{"path":"/risk","op":"gt","value":5}]}}""", Ask)]
    [InlineData("""{"env":"dev"}""", """{"not":{"not":{"path":"/amount","op":"gt","value":1000}}}""", Ask)]
    public async Task Request_is_approved_without_asking_only_where_its_conditions_are_true(string context, string autoApprove, string status)
    {
        var created = (await CreateAsync(context, autoApprove)).Expect(201);

        created.String("status").ShouldBe(status);
        if (status == Approve)
            created.Cause.ShouldBe("auto");
    }

    [Fact]
    public async Task Audit_tells_a_condition_that_could_not_be_judged_from_one_that_is_false()
    {
        var id = (await CreateAsync("""{"env":"prod","cost":"x"}""", DevOrCheap)).Expect(201).String("id");

        var requested = (await services.One.GetAsync(Ci, $"/api/approvals/{id}/audit")).Expect(200).Json.GetProperty("items")[0];
        requested.GetProperty("data").GetProperty("event").GetProperty("autoApproval").GetRawText().ShouldBe(
            """
            {"held":false,"findings":[{"path":"/env","op":"eq","value":"dev","actual":"prod","held":false},{"path":"/cost","op":"lt","value":5,"actual":"x","held":false,"unknown":true}],"unknown":true}
            """.Trim());
    }

    private Task<Reply> CreateAsync(string context, string autoApprove) => services.One.PostAsync(Ci, "/api/approvals", new
    {
        title = "Pay",
        approvers = new[] { "user:ann@company.com" },
        context = JsonElement.Parse(context),
        autoApprove = JsonElement.Parse(autoApprove),
    });
}
