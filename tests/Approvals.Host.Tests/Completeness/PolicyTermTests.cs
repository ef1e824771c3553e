using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Domain;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Requests;

namespace Approvals.Host.Tests.Completeness;

/// <summary>If both a policy and a request can set a field, the policy's value applies and a requester cannot replace it.</summary>
public sealed class PolicyTermTests
{
    private static readonly string[] Terms =
        [.. typeof(RequestTerms).GetProperties().Select(property => JsonNamingPolicy.CamelCase.ConvertName(property.Name))];

    public static TheoryData<string> Fields =>
        [.. PolicyExamples.Fields.Where(path => Terms.Contains(TermOf(path), StringComparer.Ordinal))];

    [Theory]
    [MemberData(nameof(Fields))]
    public void Request_gets_the_value_of_its_policy(string field)
    {
        var example = PolicyExamples.For(field);

        var before = JsonOf(PolicyExample.Admit(example.Before));
        var after = JsonOf(PolicyExample.Admit(example.After));

        after.ShouldNotBe(before, $"Requests ignore {field} in their policy. Give it Apply in PolicyFieldCatalog.");
    }

    [Theory]
    [MemberData(nameof(Fields))]
    public void Requester_can_repeat_the_value_but_cannot_change_it(string field)
    {
        var example = PolicyExamples.For(field);
        var term = TermOf(field);

        var repeated = Send(term, from: example.Before, under: example.Before);
        var changed = Send(term, from: example.After, under: example.Before);

        repeated.Request.ShouldNotBeNull($"A requester cannot repeat {field}.");
        var refusal = changed.Refusal.ShouldNotBeNull($"A requester can send another {field}. Give it Conflicts in PolicyFieldCatalog.");
        refusal.Code.ShouldBe(RefusalCode.PolicyViolation);
        refusal.Errors.ShouldNotBeNull().Keys.ShouldBe([term]);
    }

    private static string TermOf(string field) => field.Split('.')[0];

    private static string JsonOf(ApprovalRequest request) => JsonSerializer.Serialize(request, DomainJson.Compact.ApprovalRequest);

    /// <summary>Admits a request that copies one field from a policy.</summary>
    private static Admission Send(string term, PolicyDocument from, PolicyDocument under)
    {
        var value = JsonSerializer.SerializeToNode(from, DomainJson.Compact.PolicyDocument)![term]!;
        var body = new JsonObject { ["title"] = "Deploy", [term] = value.DeepClone() };
        var draft = body.Deserialize<CreateApprovalRequest>(JsonSerializerOptions.Web)! with
        {
            Policy = PolicyExample.Request.Policy,
            Context = PolicyExample.Request.Context,
        };
        return Admission.Of(draft, PolicyExample.Requester, new PolicySet([PolicyExample.Named(under)]), new RequestDefaults());
    }
}
