using System.Net;
using System.Text;
using System.Text.Json;
using Approvals.Api;
using Approvals.Api.Comments;
using Approvals.Api.Delegations;
using Approvals.Api.Keys;
using Approvals.Api.OpenApi;
using Approvals.Api.Reporting;
using Approvals.Api.Requests;
using Approvals.Api.Voting;
using Approvals.Channels;
using Approvals.Domain.Creation;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Api;
using Approvals.Http.Binding;
using Approvals.Testing;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.OpenApi;

/// <summary>The OpenAPI document, its examples and the documentation pages.</summary>
public sealed class DescriptionTests(ApiHost host) : IClassFixture<ApiHost>
{
    public static TheoryData<string, string> Routes => new()
    {
        { "post", "/api/approvals" }, { "get", "/api/approvals/{id}" }, { "get", "/api/approvals/{id}/decision" }, { "get", "/api/approvals/{id}/gate" },
        { "post", "/api/approvals/{id}/approve" }, { "post", "/api/approvals/{id}/reject" }, { "delete", "/api/approvals/{id}/vote" },
        { "post", "/api/approvals/{id}/delegate" }, { "delete", "/api/approvals/{id}/delegate" }, { "post", "/api/approvals/{id}/cancel" }, { "post", "/api/approvals/{id}/collect" },
        { "post", "/api/approvals/{id}/start" }, { "post", "/api/approvals/{id}/release" },
        { "post", "/api/approvals/{id}/override" }, { "post", "/api/approvals/{id}/remind" }, { "post", "/api/approvals/{id}/comments" }, { "post", "/api/approvals/{id}/erase" },
        { "post", "/api/approvals/batch" }, { "get", "/api/approvals/pending" }, { "get", "/api/approvals/history" },
        { "get", "/api/approvals/{id}/audit" }, { "get", "/api/approvals/{id}/events" }, { "get", "/api/approvals/statistics" },
        { "get", "/api/approvals/{id}/notifications" }, { "post", "/api/deliveries/{id}/retry" }, { "get", "/api/preferences" }, { "put", "/api/preferences" },
        { "get", "/api/notifications" }, { "get", "/api/notifications/count" }, { "post", "/api/notifications/{id}/read" }, { "post", "/api/notifications/read-all" },
        { "get", "/api/cluster" }, { "post", "/api/cluster/drain" },
        { "get", "/api/policies" }, { "get", "/api/policies/{name}" }, { "get", "/api/policies/{name}/audit" }, { "put", "/api/policies/{name}" }, { "delete", "/api/policies/{name}" },
    };

    [MatrixTheory(8)]
    [MemberData(nameof(Routes))]
    public async Task OpenApi_document_describes_every_operation_with_its_responses_and_problems(string method, string path)
    {
        var document = await DocumentAsync();
        var call = document.GetProperty("paths").GetProperty(path).GetProperty(method);

        call.GetProperty("summary").GetString().ShouldNotBeNullOrEmpty();
        var responses = call.GetProperty("responses");
        responses.EnumerateObject().ShouldContain(response => response.Name.StartsWith('2'));
        foreach (var status in new[] { "400", "401", "503" })
        {
            var response = responses.GetProperty(status);
            if (response.TryGetProperty("$ref", out var reference))
                response = document.GetProperty("components").GetProperty("responses").GetProperty(reference.GetString()!.Split('/')[^1]);
            var problem = response.GetProperty("content").GetProperty("application/problem+json");
            problem.GetProperty("schema").ValueKind.ShouldBe(JsonValueKind.Object);
        }

        if (path.Contains("{id}", StringComparison.Ordinal))
            Testing.OpenApiParameters.Of(call, document).Count(parameter => parameter.GetProperty("name").GetString() == "id").ShouldBe(1);
    }

    [Fact]
    public async Task OpenApi_document_has_version_3_1_a_bearer_scheme_and_an_example_of_a_create_body()
    {
        var document = await DocumentAsync();

        document.GetProperty("openapi").GetString().ShouldStartWith("3.1.");
        document.GetProperty("components").GetProperty("securitySchemes").GetProperty("bearer").GetProperty("scheme").GetString().ShouldBe("bearer");
        var body = document.GetProperty("paths").GetProperty("/api/approvals").GetProperty("post").GetProperty("requestBody").GetProperty("content").GetProperty("application/json");
        body.GetProperty("example").GetProperty("title").GetString().ShouldNotBeNullOrEmpty();
        var draft = document.GetProperty("components").GetProperty("schemas").GetProperty("CreateApprovalRequest");
        draft.TryGetProperty("required", out _).ShouldBeFalse("a deployment needs no title");
        draft.GetProperty("properties").TryGetProperty("timeoutMs", out _).ShouldBeTrue();
    }

    [Theory]
    [InlineData("CreateApprovalRequest")]
    [InlineData("EscalationSpec")]
    [InlineData("Condition")]
    [InlineData("ApproveBody")]
    public async Task OpenApi_document_allows_no_unknown_field_in_a_body(string name) =>
        (await DocumentAsync()).GetProperty("components").GetProperty("schemas").GetProperty(name).GetProperty("additionalProperties").GetBoolean().ShouldBeFalse();

    [Fact]
    public async Task OpenApi_document_says_what_a_create_body_may_hold()
    {
        var schemas = (await DocumentAsync()).GetProperty("components").GetProperty("schemas");

        var fields = schemas.GetProperty("CreateApprovalRequest").GetProperty("properties");
        fields.GetProperty("title").GetProperty("maxLength").GetInt32().ShouldBe(200);
        fields.GetProperty("jobId").GetProperty("maxLength").GetInt32().ShouldBe(200);
        schemas.GetProperty("RejectBody").GetProperty("properties").GetProperty("reason").GetProperty("maxLength").GetInt32().ShouldBe(4000);
        schemas.GetProperty("InputSpec").GetProperty("properties").GetProperty("choices").GetProperty("items").GetProperty("maxLength").GetInt32().ShouldBe(200);
        fields.GetProperty("context").GetProperty("type").EnumerateArray().Select(type => type.GetString()).ShouldBe(["null", "object"], ignoreOrder: true);
        fields.GetProperty("context").GetProperty("additionalProperties").ValueKind.ShouldBe(JsonValueKind.Object, "typed clients take it for an empty object otherwise");
        fields.GetProperty("requireMinApprovers").GetProperty("minimum").GetInt32().ShouldBe(1);
        schemas.GetProperty("EscalationSpec").GetProperty("required").EnumerateArray().Select(field => field.GetString()).ShouldBe(["to"]);
    }

    [Theory]
    [InlineData("/api/approvals/{id}/gate", "410", "application/problem+json")]
    [InlineData("/api/approvals/{id}/gate", "410", "application/json")]
    [InlineData("/api/approvals/{id}/gate", "default", "application/json")]
    public async Task OpenApi_document_describes_answers_that_have_several_forms(string path, string status, string contentType) =>
        (await DocumentAsync()).GetProperty("paths").GetProperty(path).GetProperty("get").GetProperty("responses").GetProperty(status).GetProperty("content")
            .TryGetProperty(contentType, out _).ShouldBeTrue();

    [Theory]
    [Trait("Tier", "CI")]
    [InlineData("commands")]
    [InlineData("reads")]
    public async Task OpenApi_document_describes_status_headers_and_body_of_every_recorded_answer(string golden)
    {
        var described = new ApiDescription(await host.Anonymous().GetStringAsync("/openapi/v1.json"));
        var answers = RecordedAnswer.ReadGoldenFile(golden).ToLookup(described.CallOf);

        answers.Count.ShouldBeGreaterThan(5);
        answers[null].ShouldAllBe(answer => answer.Status == "404" || answer.Status == "405");
        foreach (var call in answers.Where(call => call.Key is not null))
        {
            foreach (var answer in call)
                described.FaultsOf(call.Key!, answer).ShouldBeEmpty($"{answer.Method} {answer.Path}: {answer.Status} {answer.Body}");
        }
    }

    [Theory]
    [Trait("Tier", "CI")]
    [InlineData("/api/preferences", "put", "413")]
    [InlineData("/api/preferences", "put", "415")]
    [InlineData("/api/preferences", "get", "403")]
    [InlineData("/api/approvals/{id}", "get", "412")]
    public async Task OpenApi_document_describes_refusals_of_reads_and_of_replacements(string path, string method, string status) =>
        (await DocumentAsync()).GetProperty("paths").GetProperty(path).GetProperty(method).GetProperty("responses").TryGetProperty(status, out _).ShouldBeTrue();

    [Fact]
    public async Task OpenApi_document_is_generated_once_for_all_requests()
    {
        for (var i = 0; i < 3; i++)
            await DocumentAsync();

        host.GeneratedDocuments.ShouldBe(1);
    }

    [Fact]
    public void Example_of_a_create_body_is_valid()
    {
        var draft = Read<CreateApprovalRequest>(Examples.Create);

        var (request, errors) = CreateRequestValidator.Validate(draft, Principal.User("ci"), new RequestDefaults());

        errors.ShouldBeEmpty();
        request!.Stages[0].Rules[0].Min.ShouldBe(2);
    }

    [Fact]
    public void Examples_of_the_other_bodies_are_valid()
    {
        var errors = new ValidationErrors();
        Read<ApproveBody>(Examples.Approve).Check(errors);
        Read<RejectBody>(Examples.Reject).Check(errors);
        Read<DelegateBody>(Examples.Delegate).Check(errors);
        Read<CancelBody>(Examples.Cancel).Check(errors);
        Read<OverrideBody>(Examples.Override).Check(errors);
        Read<ResultBody>(Examples.ReportResult).Check(errors);
        Read<CommentBody>(Examples.Comment).Check(errors);
        Read<EraseBody>(Examples.Erase).Check(errors);
        Read<KeyBody>(Examples.CreateKey).Check(errors, new DateTimeOffset(2030, 1, 1, 0, 0, 0, TimeSpan.Zero));
        Read<BatchBody>(Examples.Batch).Check(errors);

        Read<PersonalPreferences>(Examples.Preferences).Check(errors, ChannelTypes.Names, Principal.User("ann"));

        errors.Any.ShouldBeFalse();
    }

    [Theory]
    [InlineData("/docs/index.html")]
    public async Task Documentation_pages_need_no_credentials(string path)
    {
        using var response = await host.Anonymous().GetAsync(path);

        response.StatusCode.ShouldBe(HttpStatusCode.OK);
        (await response.Content.ReadAsStringAsync()).ShouldContain("<html");
    }

    private static T Read<T>(string example)
        where T : class => BodyReader.Parse<T>(
            new DefaultHttpContext { RequestServices = new ServiceCollection().AddSingleton(ApiJson.Types).BuildServiceProvider() }, JsonElement.Parse(example));

    private async Task<JsonElement> DocumentAsync()
    {
        using var response = await host.Anonymous().GetAsync("/openapi/v1.json");
        response.StatusCode.ShouldBe(HttpStatusCode.OK, await response.Content.ReadAsStringAsync());
        return await response.JsonAsync();
    }
}
