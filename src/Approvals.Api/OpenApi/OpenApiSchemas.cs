using System.Collections.Frozen;
using System.ComponentModel.DataAnnotations;
using System.Reflection;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Approvals.Api.Audit;
using Approvals.Api.Deliveries;
using Approvals.Api.Keys;
using Approvals.Api.NamedPolicies;
using Approvals.Api.Reporting;
using Approvals.Api.Requests;
using Approvals.Api.Voting;
using Approvals.Application.Cluster;
using Approvals.Application.Deliveries;
using Approvals.Application.Keys;
using Approvals.Channels;
using Approvals.Domain;
using Approvals.Domain.Audit;
using Approvals.Domain.Conditions;
using Approvals.Domain.Creation;
using Approvals.Domain.Holds;
using Approvals.Domain.Inputs;
using Approvals.Domain.Json;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.NamedPolicies.Examples;
using Approvals.Domain.Participants;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Approvals.Domain.Reporting;
using Approvals.Domain.Requests;
using Approvals.Http.Cluster;
using Approvals.Http.Errors;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;

namespace Approvals.Api.OpenApi;

/// <summary>Completes the schemas of types with a JSON converter, because the generator cannot see what a converter reads and writes.</summary>
internal static class OpenApiSchemas
{
    public static async Task Describe(OpenApiSchema schema, OpenApiSchemaTransformerContext context, CancellationToken cancellationToken)
    {
        var type = Nullable.GetUnderlyingType(context.JsonTypeInfo.Type) ?? context.JsonTypeInfo.Type;
        if (type.IsEnum)
            DescribeEnum(schema);
        else if (type == typeof(Principal))
            schema.Type = JsonSchemaType.String;
        else if (context.JsonTypeInfo.Type == typeof(long) || context.JsonTypeInfo.Type == typeof(int))
            schema.Type = JsonSchemaType.Integer;
        else if (type == typeof(long) || type == typeof(int))
            schema.Type = JsonSchemaType.Integer | JsonSchemaType.Null;
        else if (context.JsonTypeInfo.ElementType == typeof(Principal))
            schema.Items ??= await context.GetOrCreateSchemaAsync(typeof(Principal), null, cancellationToken);
        // The ids of a batch are texts in the code, because each id is validated by itself and returned as it was sent.
        if (context.JsonPropertyInfo is { Name: "id" } id && (id.DeclaringType == typeof(BatchEntry) || id.DeclaringType == typeof(BatchResult)))
            schema.Format = "uuid";
        if (context.JsonPropertyInfo is { } text && OpenApiFields.MaxLengthOf(text.DeclaringType, text.Name) is { } length)
            TextOf(schema).MaxLength ??= length;
        if (schema.Properties is { } properties)
        {
            foreach (var json in context.JsonTypeInfo.Properties.Where(one => one.PropertyType == typeof(RawJson)))
                properties[json.Name] = OpenApiFields.JsonIn(type);
            if (OpenApiFields.IsSentWhole(type))
                schema.Required = context.JsonTypeInfo.Properties.Where(field => field.AttributeProvider?.IsDefined(typeof(JsonIgnoreAttribute), inherit: true) != true).Select(field => field.Name).ToHashSet(StringComparer.Ordinal);
        }

        var required = context.JsonTypeInfo.Properties.Where(field => field.AttributeProvider?.IsDefined(typeof(RequiredAttribute), inherit: true) == true).Select(field => field.Name).ToList();
        if (required.Count > 0 || OpenApiFields.IsBody(type))
            Require(schema, required);
        if (type == typeof(CreateApprovalRequest))
            schema.Not = WithoutAnyOf("title", "service", "concurrency");
        // Clients made from the document learn from it that a body with an unknown field is refused.
        if (OpenApiFields.IsBody(type))
            schema.AdditionalPropertiesAllowed = false;
        foreach (var (name, limit) in schema.Properties is null ? [] : OpenApiFields.LimitsOf(type))
            schema.Properties![name] = limit(schema.Properties[name]);
        if (context.JsonPropertyInfo is { } property && OpenApiFields.Of(property.DeclaringType, property.Name) is { } words)
            Limit(schema, words);
    }

    /// <summary>Lets optional fields refer to the schema with their words, once all schemas are there.</summary>
    public static void ReferToWords(OpenApiDocument document)
    {
        var operators = new OpenApiSchema { Type = JsonSchemaType.String };
        Limit(operators, ConditionValidator.Operators);
        document.AddComponent<IOpenApiSchema>(OpenApiFields.ConditionOperator, operators);
        foreach (var (type, fields) in OpenApiFields.Components)
        {
            var members = ((OpenApiSchema)document.Components!.Schemas![type.Name]).Properties!;
            // With null, because typed clients send the first word for a field that their caller did not set if it cannot be null.
            foreach (var (name, component) in fields)
                members[name] = new OpenApiSchema { OneOf = [new OpenApiSchema { Type = JsonSchemaType.Null }, new OpenApiSchemaReference(component, document)] };
        }
    }

    /// <summary>Marks these fields as required and not null. All others may be absent.</summary>
    private static void Require(OpenApiSchema schema, List<string> required)
    {
        schema.Required = required.Count == 0 ? null : new HashSet<string>(required, StringComparer.Ordinal);
        foreach (var name in required)
        {
            if (schema.Properties?[name] is OpenApiSchema { Type: { } type } property)
                property.Type = type & ~JsonSchemaType.Null;
        }
    }

    /// <summary>Matches an object in which all these fields are absent or null. Unlike a union, its negation generates no types.</summary>
    private static OpenApiSchema WithoutAnyOf(params string[] fields) => new()
    {
        Properties = fields.ToDictionary(
            field => field, IOpenApiSchema (_) => new OpenApiSchema { Type = JsonSchemaType.Null }, StringComparer.Ordinal),
    };

    /// <summary>The schema of the items of a list or of the values of a dictionary; otherwise the schema itself.</summary>
    private static OpenApiSchema TextOf(OpenApiSchema schema) => (schema.Items ?? schema.AdditionalProperties) as OpenApiSchema ?? schema;

    /// <summary>The generator lists null among the values of a nullable enum, and generated clients would make a name of it.</summary>
    private static void DescribeEnum(OpenApiSchema schema)
    {
        schema.Type = (schema.Type ?? default) | JsonSchemaType.String;
        schema.Enum = schema.Enum?.Where(value => value is not null).ToList();
    }

    private static void Limit(OpenApiSchema schema, IEnumerable<string> words)
    {
        var target = schema.Type is { } type && type.HasFlag(JsonSchemaType.Array) ? schema.Items as OpenApiSchema : schema;
        if (target is null)
            return;
        // Null is left out: only requests have such fields, where it says no more than an absent field, and generators of typed clients make a name or a union of it.
        target.Type &= ~JsonSchemaType.Null;
        target.Enum = [.. words.Select(word => (JsonNode)JsonValue.Create(word))];
    }
}

/// <summary>
/// The allowed values of request and answer types. The generator cannot see them, because bodies are read as plain text and validated afterwards, so that
/// the answer names the field with the error.
/// </summary>
internal static class OpenApiFields
{
    public const string ConditionOperator = "ConditionOperator";

    private static readonly FrozenDictionary<(Type, string), IReadOnlyList<string>> Words = new Dictionary<(Type, string), IReadOnlyList<string>>
    {
        [(typeof(RequestTerms), "notifyChannels")] = ChannelTypes.Names,
        [(typeof(PolicyDocument), "redeemCauses")] = [.. EnumParser.ApprovingCauses.Keys],
        [(typeof(ExpectationSpec), "status")] = ExpectationSpec.Statuses,
        [(typeof(BatchEntry), "verdict")] = Of<Verdict>(),
        [(typeof(OverrideBody), "outcome")] = ["approved", "rejected"],
        [(typeof(ResultBody), "outcome")] = Of<ResultOutcome>(),
        [(typeof(AuditEntry), "type")] = [.. EventTypes.Names, PolicyChange.Put, PolicyChange.Delete],
        [(typeof(NodeView), "state")] = Of<NodeState>(),
        [(typeof(KeyBody), "roles")] = ["requester", "approver", "auditor", "operator"],
        [(typeof(WebhookTestView), "status")] = ["sent", "failed"],
    }.ToFrozenDictionary();

    /// <summary>Optional fields with one of the words of a schema that has a name.</summary>
    public static readonly FrozenDictionary<Type, (string Name, string Component)[]> Components = new Dictionary<Type, (string, string)[]>
    {
        [typeof(CreateApprovalRequest)] = [("priority", nameof(Priority)), ("timeoutAction", nameof(TimeoutAction))],
        [typeof(PolicyDocument)] = [("timeoutAction", nameof(TimeoutAction))],
        [typeof(Condition)] = [("op", ConditionOperator)],
        [typeof(InputSpec)] = [("type", nameof(InputType))],
    }.ToFrozenDictionary();

    private static readonly FrozenDictionary<Type, Dictionary<string, Func<IOpenApiSchema, IOpenApiSchema>>> Limits =
        new Dictionary<Type, Dictionary<string, Func<IOpenApiSchema, IOpenApiSchema>>>
        {
            [typeof(CreateApprovalRequest)] = new(StringComparer.Ordinal)
            {
                ["title"] = title => Change(title, text => (text.MinLength, text.MaxLength) = (1, TextRules.MaxTitle)),
                ["timeoutMs"] = _ => new OpenApiSchema
                {
                    // Without null, because some generated clients send null for what their caller did not set, and these approvals would never time out.
                    Type = JsonSchemaType.Integer,
                    Format = "int64",
                    Minimum = "0",
                },
                ["requireMinApprovers"] = AtLeastOne,
                ["requireMinRejections"] = AtLeastOne,
            },
            [typeof(PolicyDocument)] = new(StringComparer.Ordinal)
            {
                // Any JSON, because a response can have true here, and generated clients cannot read a union with an object.
                ["autoApprove"] = _ => new OpenApiSchema(),
                ["timeoutMs"] = _ => new OpenApiSchema
                {
                    Type = JsonSchemaType.Integer | JsonSchemaType.Null,
                    Format = "int64",
                    Minimum = "0",
                },
                ["requireMinApprovers"] = AtLeastOne,
                ["requireMinRejections"] = AtLeastOne,
            },
            [typeof(PolicyBatchBody)] = new(StringComparer.Ordinal) { ["policies"] = map => Change(map, AllowNullValues) },
            [typeof(RuleSpec)] = new(StringComparer.Ordinal) { ["min"] = AtLeastOne },
            // The extension tells the clients of Kiota which text their exceptions have.
            [typeof(ProblemDocument)] = new(StringComparer.Ordinal)
            {
                ["detail"] = detail => Change(detail, text => text.AddExtension("x-ms-primary-error-message", new JsonNodeExtension(JsonValue.Create(true)))),
            },
        }.ToFrozenDictionary();

    /// <summary>
    /// The schema of JSON of the caller's choice in a property of this type. No schema lists several types, because generated clients then read an
    /// object as the first of the types that they know, or refuse it.
    /// </summary>
    public static OpenApiSchema JsonIn(Type declaring) => declaring == typeof(Condition)
        ? new OpenApiSchema()
        : new OpenApiSchema
        {
            Type = JsonSchemaType.Object | JsonSchemaType.Null,
            // Generators of typed clients take an object without this for an empty one.
            AdditionalProperties = new OpenApiSchema(),
        };

    /// <summary>Whether answers have every field of this type, although its constructor or its initializer needs only some of them.</summary>
    public static bool IsSentWhole(Type type) =>
        type == typeof(InputDefinition) || type == typeof(ChannelStatus) || type == typeof(Domain.Decision) || type == typeof(Application.Deliveries.DeliveryAttempt);

    /// <summary>Whether clients only send this type, so that a field that it does not have is refused. Answers may get more fields.</summary>
    public static bool IsBody(Type type) =>
        type.Name.EndsWith("Body", StringComparison.Ordinal) || type.Name.EndsWith("Spec", StringComparison.Ordinal)
        || type == typeof(CreateApprovalRequest) || type == typeof(RequestTerms) || type == typeof(Condition) || type == typeof(BatchEntry);

    /// <summary>How many characters the text in a field may have, or each of its texts; null if it has no such limit.</summary>
    public static int? MaxLengthOf(Type declaring, string field) => field switch
    {
        "sources" when declaring == typeof(PolicyBatchBody) => TextRules.MaxRemark,
        "description" when declaring == typeof(PolicyDocument) => TextRules.MaxRemark,
        "audiences" when declaring == typeof(PolicyDocument) => TextRules.MaxId,
        "run" or "host" when declaring == typeof(AgentProfile) => TextRules.MaxId,
        "services" when declaring == typeof(PolicyDocument) => Deployment.MaxService,
        _ when !IsBody(declaring) => null,
        "reason" when declaring == typeof(FreezeSpec) || declaring == typeof(FreezeScheduleSpec) => FreezeSpec.MaxReason,
        "policies" or "except" when declaring == typeof(FreezeSpec) || declaring == typeof(FreezeScheduleSpec) => TextRules.MaxId,
        "services" when declaring == typeof(FreezeSpec) || declaring == typeof(FreezeScheduleSpec) => Deployment.MaxService,
        "reason" or "comment" or "text" => TextRules.MaxRemark,
        "workflowId" or "jobId" or "concurrency" or "callback" or "label" or "tags" or "choices" or "audience" or "contextHash" => TextRules.MaxId,
        "service" when declaring == typeof(CreateApprovalRequest) || declaring == typeof(ExampleSpec) => Deployment.MaxService,
        "name" when declaring == typeof(StageSpec) || declaring == typeof(InputSpec) || declaring == typeof(ExampleSpec) =>
            TextRules.MaxId,
        "stages" when declaring == typeof(ExpectationSpec) => TextRules.MaxId,
        "message" when declaring == typeof(ResultBody) => ReportedResult.MaxMessage,
        "link" => CreateRequestValidator.MaxLink,
        "repository" when declaring == typeof(SourceSpec) => Source.MaxRepository,
        "ref" when declaring == typeof(SourceSpec) => Source.MaxRef,
        "paths" when declaring == typeof(SourceSpec) => Source.MaxPath,
        "subject" when declaring == typeof(CommitSpec) => Source.MaxSubject,
        "path" when declaring == typeof(HighlightSpec) => TextRules.MaxPointer,
        "before" or "after" or "sameAs" => TextRules.MaxPointer,
        "currency" => TextRules.MaxCurrency,
        "pattern" => SafePattern.MaxLength,
        "default" => InputValidator.MaxTextLength,
        _ => null,
    };

    public static IEnumerable<KeyValuePair<string, Func<IOpenApiSchema, IOpenApiSchema>>> LimitsOf(Type type) => Limits.GetValueOrDefault(type) ?? [];

    public static IReadOnlyList<string>? Of(Type declaring, string property) => Words.GetValueOrDefault((declaring, property));

    private static void AllowNullValues(OpenApiSchema map) => map.AdditionalProperties =
        new OpenApiSchema { OneOf = [new OpenApiSchema { Type = JsonSchemaType.Null }, map.AdditionalProperties!] };

    private static IOpenApiSchema AtLeastOne(IOpenApiSchema schema) => Change(schema, number => number.Minimum = "1");

    private static IOpenApiSchema Change(IOpenApiSchema schema, Action<OpenApiSchema> change)
    {
        change((OpenApiSchema)schema);
        return schema;
    }

    private static string[] Of<T>()
        where T : struct, Enum =>
        [.. Enum.GetNames<T>().Select(name => typeof(T).GetField(name)!.GetCustomAttribute<JsonStringEnumMemberNameAttribute>()?.Name ?? name.ToLowerInvariant())];
}
