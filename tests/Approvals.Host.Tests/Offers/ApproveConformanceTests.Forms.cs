using System.Text.Json.Nodes;

namespace Approvals.Host.Tests.Offers;

// Every place with an Approve button shows the values of a form with their labels and formats.
public sealed partial class ApproveConformanceTests
{
    private const string ExpenseForm = """
        [{"name":"amount","label":"Total","type":"money","currency":"EUR"},{"name":"net","label":"Net (EUR)","type":"number"},
         {"name":"day","label":"Bought on","type":"date"},{"name":"url","label":"Receipt","type":"link"},{"name":"why","label":"Purpose"}]
        """;

    [Theory]
    [InlineData("""{"amount":1249.5}""", "null", @"Total\W*1,249\.50 EUR")]
    [InlineData("""{"net":1249.5}""", "null", @"Net \(EUR\)\W*1,249\.5")]
    [InlineData("""{"day":"2027-03-05"}""", "null", @"Bought on\W*5 Mar 2027")]
    [InlineData("""{"url":"https://example.com/r/1"}""", "null", @"Receipt\W*https://example\.com/r/1")]
    [InlineData("""{"why":"Line one\nLine two"}""", "null", "(?s)Purpose.*Line two")]
    [InlineData("""{"amount":"5 EUR"}""", "null", @"Total\W*""5 EUR""\W*text")]
    [InlineData("""{"Total":"5 EUR","amount":900}""", "null", @"Total \(not the form field\)\W*5 EUR")]
    [InlineData("""{"amount":900}""", """[{"path":"/amount","label":"Tip","kind":"money","currency":"JPY"}]""", @"Total\W*900 EUR")]
    [InlineData("""{"net":900}""", """[{"path":"/net","kind":"duration"}]""", @"Net \(EUR\)\W*900(?! ms)")]
    public async Task Form_value_has_its_label_and_format(string context, string highlights, string pattern)
    {
        var id = await CreateExpenseAsync(JsonNode.Parse(context)!, JsonNode.Parse(highlights));

        (await places.ReadPageAsync("/approvals/" + id)).ShouldMatch(pattern);
        (await places.ReadPageAsync($"/approvals/{id}/context")).ShouldMatch(pattern);
        foreach (var place in ApprovePlaces.All)
        {
            var output = await places.ReadAsync(place, id);
            output.OffersApprove.ShouldBeTrue($"{place}: {output.Text}");
            output.Text.ShouldMatch(pattern, place);
        }
    }

    [Fact]
    public async Task Form_values_do_not_stand_in_for_other_values()
    {
        var context = Enumerable.Range(0, 400).ToDictionary(number => $"extra{number}", StringComparer.Ordinal);
        context["amount"] = 5;

        var id = await CreateExpenseAsync(context, highlights: null);

        (await places.ReadAsync(ApprovePlaces.Slack, id)).OffersApprove.ShouldBeFalse();
    }

    private Task<string> CreateExpenseAsync(object context, object? highlights) =>
        places.CreateUnderPolicyAsync(context, new(StringComparer.Ordinal) { ["form"] = JsonNode.Parse(ExpenseForm)! }, highlights);
}
