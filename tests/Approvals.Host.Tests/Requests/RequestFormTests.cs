using System.Text.Json.Nodes;
using Approvals.Host.Tests.Support.Browsers;

namespace Approvals.Host.Tests.Requests;

/// <summary>Follows the values of a form from the requester to the approver and the export.</summary>
[Collection(WithBrowserTestHost.Name)]
[Trait("Tier", "CI")]
public sealed class RequestFormTests(SharedBrowserTestHost shared)
{
    private const string Address = "/approvals/new";
    private const string Dollars = """[{"name":"amount","label":"Amount","type":"money","currency":"USD"}]""";

    private const string Euros = """
        [{"name":"why","label":"Reason"},{"name":"amount","label":"Amount","type":"money","currency":"EUR"},
         {"name":"day","label":"Bought on","type":"date"},{"name":"url","label":"Receipt","type":"link"}]
        """;

    private readonly BrowserTestHost site = shared.Site;

    [Fact]
    public async Task Approver_reads_the_label_and_the_formatted_amount()
    {
        using var rita = await RequesterAsync("money-shown");
        using var fay = await ApproverAsync();

        var preview = await FillAsync(rita, ("input.amount", "1.249,50 €"), ("input.url", "https://example.com/r/1"));
        var path = PathOf(await rita.SubmitAsync(preview, Address));

        preview.VisibleText().ShouldContain("Amount: 1,249.50 EUR");
        (await rita.GetAsync("/api" + path)).Json.GetProperty("context").GetProperty("amount").GetRawText().ShouldBe("1249.50");
        (await fay.TextAsync("/")).ShouldContain("Amount: 1,249.50 EUR");
        (await fay.TextAsync(path)).ShouldContain("Amount (1,249.50 EUR) is over 1,000 EUR");
        (await fay.GetAsync(path)).Text.ShouldContain("href=\"https://example.com/r/1\"");
        var content = (await fay.GetAsync($"/api{path}/content")).Json;
        content.GetProperty("hasForm").GetBoolean().ShouldBeTrue();
        content.GetProperty("values")[0].GetString().ShouldBe("Amount: 1,249.50 EUR");
    }

    [Theory]
    [InlineData("1249")]
    [InlineData("1.249")]
    public async Task Ambiguous_amount_needs_an_answer(string meaning)
    {
        using var rita = await RequesterAsync("money-asked");

        var question = await FillAsync(rita, ("input.amount", "1,249"));
        var preview = await rita.SubmitAsync(question, Address, ("meaning.input.amount", meaning));
        var changed = await rita.SubmitAsync(preview, Address, ("input.amount", "2,249"));
        var path = PathOf(await rita.SubmitAsync(preview, Address));

        question.Status.ShouldBe(400);
        question.VisibleText().ShouldContain("What does 1,249 mean?");
        changed.Status.ShouldBe(400);
        (await rita.GetAsync("/api" + path)).Json.GetProperty("context").GetProperty("amount").GetRawText().ShouldBe(meaning);
    }

    [Theory]
    [InlineData("amount", "$12")]
    [InlineData("day", "2027-02-30")]
    [InlineData("day", "5.3.2027")]
    [InlineData("url", "javascript:alert(1)")]
    public async Task Page_and_API_refuse_a_value_of_another_type(string name, string value)
    {
        using var rita = await RequesterAsync("money-invalid");
        var context = new JsonObject { [name] = value };

        var page = await FillAsync(rita, ("input." + name, value));
        var refused = await rita.CallAsync(HttpMethod.Post, "/api/approvals", new { title = "Laptop", context });

        page.Text.ShouldMatch($"name=\"input.{name}\"[^>]*aria-invalid=\"true\"");
        refused.Status.ShouldBe(400);
        refused.Text.ShouldContain("context." + name);
    }

    [Theory]
    [InlineData("""[{"name":"a","type":"money"}]""", "currency")]
    [InlineData("""[{"name":"a","type":"number","currency":"EUR"}]""", "currency")]
    [InlineData("""[{"name":"a","type":"date","default":"today"}]""", "default")]
    public async Task Invalid_definition_is_refused(string form, string member)
    {
        var refused = await PutAsync("money-definition", form);

        refused.Status.ShouldBe(400);
        refused.Text.ShouldContain("form[0]." + member);
    }

    [Fact]
    public async Task Request_again_never_moves_an_amount_to_another_currency()
    {
        using var rita = await RequesterAsync("money-again");
        using var fay = await ApproverAsync();
        var id = await RejectedAsync(rita, new { amount = 1.249, day = "2027-03-05" });
        var same = await rita.SubmitAsync(await rita.GetAsync($"{Address}?from={id}"), Address);
        same.VisibleText().ShouldContain("Amount: 1.249 EUR Bought on: 5 Mar 2027");
        await PutAsync("money-again", Dollars);

        var again = await rita.GetAsync($"{Address}?from={id}");
        var preview = await rita.SubmitAsync(again, Address, ("input.amount", "$900"));
        var path = PathOf(await rita.SubmitAsync(preview, Address));

        again.Text.ShouldNotContain("1.249");
        (await fay.TextAsync(path)).ShouldContain("Amount from 1.249 EUR to 900 USD");
    }

    [Fact]
    public async Task Export_of_one_policy_ends_with_the_fields_of_all_its_versions()
    {
        using var rita = await RequesterAsync("money-export");
        using var fay = await ApproverAsync();
        using var root = await site.SignedInAsync("root-money@company.com", "operator");
        using var stranger = await site.SignedInAsync("stranger-money@company.com", "approver");
        await RejectedAsync(rita, new { why = "=1+1", amount = -1249.5, day = "2027-03-05" });
        var erased = await RejectedAsync(rita, new { why = "Private", amount = 7 });
        (await root.CallAsync(HttpMethod.Post, $"/api/approvals/{erased}/erase", new { reason = "Asked to" })).Status.ShouldBe(200);
        await PutAsync("money-export", Dollars);
        await RejectedAsync(rita, new { amount = 30 });

        var rows = await ExportAsync(fay, "?policy=money-export");

        string[] expected = ["Amount (USD),Reason (2),Amount (EUR),Bought on,Receipt", "30,,,,", ",,,,", ",'=1+1,-1249.5,2027-03-05,"];
        rows.Select(row => string.Join(',', row.Split(',').TakeLast(5).Select(cell => cell.Trim('"')))).ShouldBe(expected);
        (await ExportAsync(fay, ""))[0].ShouldEndWith("reasonCode");
        (await ExportAsync(stranger, "?policy=money-export")).ShouldHaveSingleItem().ShouldEndWith("reasonCode");
    }

    [Fact]
    public async Task Listed_requester_is_told_why_another_policy_is_unavailable()
    {
        using var rita = await RequesterAsync("money-listed");

        (await rita.TextAsync(Address)).ShouldContain("You are listed as a requester in money-listed");
        (await rita.TextAsync(Address + "?policy=another")).ShouldContain("You are listed as a requester in money-listed");
    }

    private static string PathOf(BrowserResponse created) => created.Header("Location").ShouldNotBeNull(created.Text).Split('?')[0];

    private static async Task<BrowserResponse> FillAsync(BrowserClient user, params (string, string)[] values) =>
        await user.SubmitAsync(await user.GetAsync(Address), Address, [("title", "Laptop"), .. values]);

    private static async Task<string[]> ExportAsync(BrowserClient user, string query) =>
        (await user.SendAsync(HttpMethod.Get, "/api/approvals/history" + query, null, ("Accept", "text/csv"))).Text.TrimEnd().Split("\r\n");

    private async Task<string> RejectedAsync(BrowserClient requester, object context)
    {
        using var fay = await ApproverAsync();
        var created = await requester.CallAsync(HttpMethod.Post, "/api/approvals", new { title = "Laptop", context });
        var id = created.Json.GetProperty("id").GetString()!;
        (await fay.CallAsync(HttpMethod.Post, $"/api/approvals/{id}/reject", new { reason = "No invoice" })).Status.ShouldBe(200);
        return id;
    }

    private Task<BrowserClient> ApproverAsync() => site.SignedInAsync("fay-money@company.com", "approver");

    private async Task<BrowserClient> RequesterAsync(string name)
    {
        var saved = await PutAsync(name, Euros);
        saved.Status.ShouldBeOneOf([200, 201], saved.Text);
        return await site.SignedInAsync($"{name}@company.com", "requester");
    }

    private async Task<BrowserResponse> PutAsync(string name, string form)
    {
        using var root = await site.SignedInAsync("root-money@company.com", "operator");
        return await root.CallAsync(HttpMethod.Put, "/api/policies/" + name, JsonNode.Parse($$"""
            {"requesters":["user:{{name}}@company.com"],"form":{{form}},"enforceForm":true,
             "stages":[{"rules":[{"from":["user:fay-money@company.com"]}]},
                       {"when":{"path":"/amount","op":"gt","value":1000},"rules":[{"from":["user:cfo-money@company.com"]}]}]}
            """));
    }
}
