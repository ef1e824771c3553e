using System.Text.Json.Nodes;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;

namespace Approvals.Host.Tests.Routing;

/// <summary>Saves each policy in <c>samples/policies</c>, and previews and creates requests under it.</summary>
[Collection(WithSqliteServices.Name)]
public sealed class ExamplePolicyTests(SqliteServices services)
{
    private static readonly User Root = User.Of("root@company.com", ["operator"]);

    [MatrixTheory(3)]
    [InlineData("refunds", """{"amount":40,"currency":"USD","items":[{"kind":"book"}]}""", "approved")]
    [InlineData("refunds", """{"amount":400,"currency":"USD","items":[]}""", "Support")]
    [InlineData("refunds", """{"amount":1000000,"currency":"USD","items":[]}""", "Support, CFO")]
    [InlineData("refunds", """{"amount":"40","currency":"USD","items":[]}""", "Support, CFO")]
    [InlineData("refunds", """{"amount":40,"currency":"USD"}""", "Support")]
    [InlineData("refunds", """{"amount":-40,"currency":"USD","items":[]}""", "The amount must be positive.")]
    [InlineData("refunds", """{"amount":40,"currency":"BTC","items":[]}""", "Convert the amount to USD.")]
    [InlineData("refunds", """{"amount":40,"currency":"USD","items":[{"kind":"book"},{"kind":"gift-card"}]}""", "Gift cards are not refundable.")]
    [InlineData("terraform", "{}", "Platform, Destroy")]
    [InlineData("production-deploy", """{"branch":"main","testsPassed":true,"changedFiles":["README.md"]}""", "Release, Security")]
    [InlineData("production-deploy", """{"branch":"fix","testsPassed":true,"changedFiles":[]}""", "Only the main branch can be deployed.")]
    [InlineData("production-deploy", """{"branch":"main","testsPassed":false,"changedFiles":[]}""", "Fix the failing tests first.")]
    [InlineData("coding-agent", """{"toolCall":{"name":"Bash","arguments":{"command":"git status"}}}""", "approved")]
    [InlineData("coding-agent", """{"toolCall":{"name":"Bash","arguments":{"command":"git status; rm -rf ~"}}}""", "Developer, Security")]
    [InlineData("coding-agent", """{"toolCall":{"name":"Write","arguments":{"file_path":"a.txt"}}}""", "Developer")]
    [InlineData("coding-agent", """{"toolCall":{"name":"Bash","arguments":{"command":"kubectl delete ns shop"}}}""", "Developer, Security")]
    [InlineData("database-migration", """{"environment":"development","sql":"DROP TABLE a"}""", "approved")]
    [InlineData("database-migration", """{"environment":"staging","sql":"DROP TABLE a"}""", "Team")]
    [InlineData("database-migration", """{"environment":"production","sql":"CREATE INDEX i ON a (b)"}""", "Team")]
    [InlineData("database-migration", """{"environment":"Production","sql":"truncate a"}""", "Team, DBA")]
    [InlineData("database-migration", """{"environment":"development","sql":"Drop\nDatabase shop"}""", "A migration must not drop a database.")]
    [InlineData("refunds", """{"amount":40,"currency":"USD","items":[]}""", "Support")]
    [InlineData("refunds", """{"amount":40,"currency":"USD","items":[{"kind":"Gift-Card"}]}""", "Support")]
    [InlineData("coding-agent", """{"toolCall":{"name":"Bash","arguments":{"command":"npm test"}}}""", "Developer")]
    [InlineData(
        "coding-agent", """{"toolCall":{"name":"Bash","arguments":{"command":"git push origin main --force"}}}""",
        "Developer, Security")]
    [InlineData(
        "coding-agent", """{"toolCall":{"name":"Bash","arguments":{"command":"git push origin main && rm -f tmp.txt"}}}""",
        "Developer, Security")]
    [InlineData("coding-agent", """{"toolCall":{"name":"Bash","arguments":{"command":"git push -uf"}}}""", "Developer, Security")]
    [InlineData("coding-agent", """{"toolCall":{"name":"Bash","arguments":{"command":"git push origin +main"}}}""", "Developer, Security")]
    [InlineData("coding-agent", """{"server":"remote","toolCall":{"name":"Bash","arguments":{"command":"ls"}}}""", "Developer, Security")]
    [InlineData(
        "database-migration", """{"environment":"production","sql":"create table a (b varchar(20), c int);\ncreate index i on a (b);"}""",
        "Team")]
    [InlineData("database-migration", """{"environment":"production","sql":"CREATE TABLE a (b int) DROP TABLE c"}""", "Team, DBA")]
    [InlineData("database-migration", """{"environment":"production","sql":"CREATE TABLE a (b int); CALL purge()"}""", "Team, DBA")]
    public async Task Example_routes_a_request_as_its_description_says(string example, string context, string expected)
    {
        var policy = JsonNode.Parse(await File.ReadAllTextAsync(Path.Combine(AppContext.BaseDirectory, "../../../../../samples/policies", example + ".json")))!;
        var requester = User.Of($"{example}@examples.test", ["requester"]);
        policy["requesters"] = new JsonArray("user:" + requester.Name);
        (await services.One.SendAsync(Root, HttpMethod.Put, "/api/policies/example-" + example, policy)).Status.ShouldBeOneOf(200, 201);

        var body = new { title = "Example", context = JsonNode.Parse(context) };
        var preview = JsonNode.Parse((await services.One.PostAsync(requester, "/api/approvals/preview", body)).Expect(200).Text)!;
        var created = JsonNode.Parse((await services.One.PostAsync(requester, "/api/approvals", body)).Expect(201).Text)!;

        Summary(preview, preview["reason"]).ShouldBe(expected);
        Summary(created, created["decision"]?["reason"]).ShouldBe(expected);
    }

    private static string? Summary(JsonNode answer, JsonNode? reason) => (string?)answer["status"] switch
    {
        "pending" => string.Join(", ", answer["stages"]!.AsArray().Select(stage => (string?)stage!["name"])),
        "rejected" => (string?)reason,
        var status => status,
    };
}
