using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Domain;
using Approvals.Domain.Json;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Domain.Routing;
using Approvals.Host.Tests.Completeness;

namespace Approvals.Host.Tests.Routing;

/// <summary>Routes raw and reduced plans under <c>samples/policies/terraform.json</c>. Each case changes a harmless plan.</summary>
public sealed class TerraformExampleTests
{
    private const string Create = "{'type':'terraform_data','change':{'actions':['create']}}";
    private const string Raw = "'configuration':{'root_module':{'resources':[{'address':'terraform_data.a'}]}}";
    private const string Reduced = "'provisioners':[],'action_invocations':[]";

    private static readonly NamedPolicy Policy = PolicyExample.Named(PolicyExample.Validate(JsonSerializer.Deserialize(
        File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "../../../../../samples/policies/terraform.json")),
        DomainJson.Compact.PolicyDocument)!));

    [Theory]
    [InlineData("'complete':true", "approved")]
    [InlineData("'checks':[{'status':'unknown'}]", "approved")]
    [InlineData("'checks':[{'status':'fail'}]", "Platform")]
    [InlineData("'errored':true", "Platform")]
    [InlineData("'complete':false", "Platform")]
    [InlineData("'deferred_changes':[{'reason':'unknown'}]", "Platform")]
    [InlineData("'action_invocations':[{'address':'action.a.b'}]", "Platform")]
    [InlineData("'action_invocations':[{'address':'action.a.b'}],'resource_changes':[]", "Platform")]
    [InlineData("'resource_changes':[]", "Platform")]
    [InlineData("'resource_changes':null", "Platform, Destroy")]
    public void Plan_must_be_complete_and_free_of_errors_and_actions(string members, string expected)
    {
        Route(Raw, members).ShouldBe(expected);
        Route(Reduced, members).ShouldBe(expected);
    }

    [Theory]
    [InlineData("'type':'aws_db_instance','change':{'actions':['no-op']}", "approved")]
    [InlineData("'type':'aws_db_instance','change':{'actions':['create']}", "Platform")]
    [InlineData("'type':'aws_db_instance','change':{'actions':['update'],'after':{'publicly_accessible':true}}", "Platform")]
    [InlineData("'type':'aws_db_instance','change':{'actions':['no-op'],'importing':{'id':'a'}}", "Platform")]
    [InlineData("'type':'aws_db_instance','previous_address':'a.b','change':{'actions':['no-op']}", "Platform")]
    [InlineData("'type':'external','change':{'actions':['read']}", "Platform")]
    [InlineData("'type':'random_id','change':{'actions':['create'],'allows_public_access':true}", "Platform")]
    [InlineData("'type':'aws_db_instance','change':{'actions':['forget']}", "Platform, Destroy")]
    [InlineData("'type':'azurerm_mssql_database','change':{'actions':['delete']}", "Platform, Destroy")]
    [InlineData("'type':'azurerm_cosmosdb_account','change':{'actions':['delete']}", "Platform, Destroy")]
    [InlineData("'type':'aws_redshift_cluster','change':{'actions':['delete','create']}", "Platform, Destroy")]
    [InlineData("'type':'google_spanner_database','change':{'actions':['create','delete']}", "Platform, Destroy")]
    [InlineData("'type':'random_id','change':{'actions':['a-future-action']}", "Platform, Destroy")]
    public void Only_listed_types_are_created_automatically_and_every_destroy_has_a_second_stage(string resource, string expected)
    {
        var members = $"'resource_changes':[{Create},{{{resource}}}]";

        Route(Raw, members).ShouldBe(expected);
        Route(Reduced, members).ShouldBe(expected);
    }

    [Theory]
    [InlineData("'provisioners':[{'type':'local-exec'}]")]
    [InlineData("'configuration':{'root_module':{'resources':[{'provisioners':[{'type':'local-exec'}]}]}}")]
    [InlineData("'configuration':{'root_module':{'resources':[{}],'module_calls':{'a':{}}}},'provisioners':[]")]
    [InlineData("'action_invocations':[]")]
    public void People_decide_if_a_provisioner_cannot_be_ruled_out(string members) => Route("", members).ShouldBe("Platform");

    private static string Route(string form, string members)
    {
        var plan = Parse($"'errored':false,'resource_changes':[{Create}]");
        foreach (var (name, value) in Parse(form).Concat(Parse(members)))
            plan[name] = value?.DeepClone();
        var draft = new CreateApprovalRequest { Title = "Apply", Context = new RawJson(new JsonObject { ["plan"] = plan }.ToJsonString()) };
        var caller = new Caller(Principal.Service("terraform"), [], Roles.Requester);
        var request = Admission.Of(draft, caller, new PolicySet([Policy]), new RequestDefaults()).Request.ShouldNotBeNull();
        return AutomaticDecision.Of(request)?.Outcome == Outcome.Approved
            ? "approved"
            : string.Join(", ", request.Stages.Select(stage => stage.Name));
    }

    private static JsonObject Parse(string members) => JsonNode.Parse($"{{{members.Replace('\'', '"')}}}")!.AsObject();
}
