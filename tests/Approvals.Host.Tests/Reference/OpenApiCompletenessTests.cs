using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Approvals.Api.OpenApi;
using Approvals.Host.Tests.OpenApi;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.Reference;

/// <summary>A reader of the OpenAPI document needs no other source.</summary>
[Collection(WithApiContract.Name)]
public sealed partial class OpenApiCompletenessTests(SqliteServices services) : IAsyncLifetime
{
    private string text = "";
    private JsonNode document = null!;

    private JsonObject Schemas => document["components"]!["schemas"]!.AsObject();

    private IEnumerable<JsonNode> Fields => Schemas.SelectMany(schema => ValuesOf(schema.Value!["properties"]));

    private IEnumerable<JsonNode> Operations => ValuesOf(document["paths"]).SelectMany(ValuesOf);

    public async Task InitializeAsync()
    {
        text = await services.One.Client.GetStringAsync("/openapi/v1.json");
        document = JsonNode.Parse(text)!;
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public void Every_schema_field_and_parameter_is_described()
    {
        var parameters = Operations.SelectMany(operation => operation["parameters"]?.AsArray() ?? []).OfType<JsonNode>()
            .Where(parameter => parameter["$ref"] is null)
            .Concat(ValuesOf(document["components"]!["parameters"]));

        var undescribed = ValuesOf(Schemas).Concat(Fields).Concat(parameters)
            .Where(node => string.IsNullOrWhiteSpace((string?)node["description"]));

        undescribed.Select(node => node.GetPath()).ShouldBeEmpty("Describe fields in src/Approvals.Api/OpenApi/Descriptions.");
    }

    [Fact]
    public void Every_description_appears_at_its_field()
    {
        foreach (var (name, description) in SchemaDescription.ReadAll())
        {
            var schema = Schemas[name].ShouldNotBeNull(name);
            foreach (var (field, expected) in description.Fields)
            {
                var actual = (string)schema["properties"]![field].ShouldNotBeNull($"{name}.{field}")["description"]!;
                LinkTarget().Replace(actual, "").ShouldBe(LinkTarget().Replace(expected, ""));
            }
        }
    }

    [Fact]
    public async Task Links_lead_to_headings_of_the_manual()
    {
        var links = LinkTarget().Matches(Schemas.ToJsonString()).Select(link => new Uri(services.One.Client.BaseAddress!, link.Value));

        links.ShouldNotBeEmpty();
        foreach (var page in links.GroupBy(link => link.AbsolutePath, StringComparer.Ordinal))
        {
            var html = await services.One.Client.GetStringAsync(page.Key);
            page.Where(link => link.Fragment != "" && !html.Contains($"id=\"{link.Fragment[1..]}\"", StringComparison.Ordinal))
                .ShouldBeEmpty();
        }
    }

    [Fact]
    public void Operations_are_grouped_by_task_with_creating_and_starting_first()
    {
        Operations.Where(operation => operation["tags"]?.AsArray().Count != 1).Select(operation => operation.GetPath())
            .ShouldBeEmpty("Add each operation to OperationGroups.");
        Operations.Select(operation => (string)operation["tags"]![0]!).Distinct(StringComparer.Ordinal)
            .ShouldBe(document["tags"]!.AsArray().Select(tag => (string)tag!["name"]!));
        Operations.Take(3).Select(operation => (string)operation["operationId"]!).ShouldBe(["Create", "Start", "ReportResult"]);
    }

    [Theory]
    [InlineData("", 201)]
    [InlineData("/{id}/approve", 200)]
    [InlineData("/{id}/start", 200)]
    [InlineData("/{id}/start", 408)]
    [InlineData("/{id}/result", 200)]
    public void Main_operations_have_valid_response_examples(string route, int status)
    {
        var path = "/api/approvals" + route;
        var content = ValuesOf(document["paths"]![path]!["post"]!["responses"]![$"{status}"]!["content"]).Single();

        new ApiDescription(text).FaultsOf("POST " + path, status, content["example"].ShouldNotBeNull().ToJsonString()).ShouldBeEmpty();
    }

    private static IEnumerable<JsonNode> ValuesOf(JsonNode? node) => node?.AsObject().Select(member => member.Value!) ?? [];

    [GeneratedRegex(@"(?<=\]\()[^)]+", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex LinkTarget();
}
