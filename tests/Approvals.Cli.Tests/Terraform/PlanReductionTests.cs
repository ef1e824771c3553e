using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;

namespace Approvals.Cli.Tests.Terraform;

public sealed class PlanReductionTests : IDisposable
{
    private readonly string file = Path.GetTempFileName();

    public void Dispose() => File.Delete(file);

    [Fact]
    public async Task Only_changes_and_unrecognized_members_are_kept() => (await Plans.ReduceAsync("""
        {'format_version':'1.2','terraform_version':'1.9.0','errored':true,'complete':false,'applyable':false,'future':{'a':[1.50,null]},
         'variables':{'v':{'value':1}},'prior_state':{},'configuration':{},'planned_values':{},'relevant_attributes':[],
         'resource_changes':[
          {'address':'a.same','change':{'actions':['no-op'],'before':{'id':'1'},'after':{'id':'1'}}},
          {'address':'a.imported','change':{'actions':['no-op'],'importing':{'id':'2'}}},
          {'address':'a.moved','previous_address':'a.old','change':{'actions':['no-op']}},
          {'address':'a.deposed','deposed':'00000001','mode':'managed','type':'a','name':'deposed','provider_name':'p','action_reason':'why','change':{'actions':['delete','create'],
           'before':{'n':null,'arn':null,'size':1},'after':{'n':null,'size':2},'after_unknown':{'arn':true,'size':false,'l':[{},{'x':true,'y':false}],'tags':{}},
           'before_sensitive':{'n':true},'after_sensitive':false,'replace_paths':[['size']]}}],
         'resource_drift':[{'address':'a.drifted','change':{'actions':['delete'],'before':{'id':'3'},'after':null}}],
         'deferred_changes':[{'reason':'provider_config_unknown','resource_change':{'address':'a.later','change':{'actions':['no-op']}}}],
         'output_changes':{'same':{'actions':['no-op']},'host':{'actions':['update'],'before':'a','after':'b','after_unknown':false}},
         'checks':[{'status':'pass'},{'status':'unknown'},{'status':'fail','instances':[{'status':'pass'},{'status':'fail','problems':[{'message':'No.'}]}]}]}
        """)).ShouldBeJson("""
        {'format_version':'1.2','terraform_version':'1.9.0','errored':true,'complete':false,'applyable':false,'future':{'a':[1.50,null]},
         'resource_changes':[
          {'address':'a.imported','change':{'actions':['no-op'],'importing':{'id':'2'}}},
          {'address':'a.moved','previous_address':'a.old','change':{'actions':['no-op']}},
          {'address':'a.deposed','deposed':'00000001','type':'a','action_reason':'why','change':{'actions':['delete','create'],
           'before':{'arn':null,'size':1},'after':{'size':2},'after_unknown':{'arn':true,'l':[false,{'x':true}]},'replace_paths':[['size']]}}],
         'resource_drift':[{'address':'a.drifted','change':{'actions':['delete'],'before':{'id':'3'},'after':null}}],
         'deferred_changes':[{'reason':'provider_config_unknown','resource_change':{'address':'a.later','change':{'actions':['no-op']}}}],
         'output_changes':{'host':{'actions':['update'],'before':'a','after':'b'}},
         'checks':[{'status':'unknown'},{'status':'fail','instances':[{'status':'fail','problems':[{'message':'No.'}]}]}]}
        """);

    [Theory]
    [InlineData("utf-8")]
    [InlineData("utf-16")]
    public async Task Hash_is_that_of_the_bytes_of_the_file_and_an_empty_plan_has_resource_changes(string encoding)
    {
        await File.WriteAllTextAsync(file, "{\"format_version\":\"1.2\",\"planned_values\":{}}\r\n", Encoding.GetEncoding(encoding));
        var (_, body) = await Plans.SubmitAsync("", "--terraform-plan", file, "--context", """{"build":1}""");
        var hash = Convert.ToHexStringLower(SHA256.HashData(await File.ReadAllBytesAsync(file)));
        JsonNode.Parse(body!)!["context"].ShouldBeJson($$"""{'build':1,'plan':{'format_version':'1.2','resource_changes':[]},'planSha256':'{{hash}}'}""");
    }

    [Theory]
    [InlineData("PK\u0003\u0004\0\0", "is a binary plan file. Run 'terraform show -json ")]
    [InlineData("{'version':4,'lineage':'a','resources':[]}", "is a Terraform state, not a plan. Run 'terraform plan -out=tfplan'")]
    [InlineData("{'format_version':'1.0','values':{}}", "is a Terraform state")]
    [InlineData("{'format_version':'1.0'}", "is a Terraform state")]
    [InlineData("{'@level':'info'}\n{'@level':'info'}", "is the log of 'terraform plan -json'")]
    [InlineData("", "is empty")]
    [InlineData("[]", "is not a Terraform plan")]
    [InlineData("{'a':top-secret}", "is not valid JSON (line 1, byte 7)")]
    [InlineData("{'resource_changes':[],'resource_changes':[]}", "has a duplicate JSON key")]
    [InlineData("{'format_version':'2.0','resource_changes':[]}", "has plan format version 2.0")]
    [InlineData("{'resource_changes':[{'after':'top-secret'}]}", "'resource_changes' is malformed")]
    [InlineData("{'output_changes':{'a':'top-secret'}}", "'output_changes' is malformed")]
    public async Task File_that_is_not_a_JSON_plan_is_refused(string text, string cause)
    {
        await File.WriteAllTextAsync(file, text.Replace('\'', '"'));
        var (run, body) = await Plans.SubmitAsync("", "--terraform-plan", file);
        (run.Exit, body).ShouldBe((2, null));
        run.Error.ShouldContain(cause);
        run.Error.ShouldNotContain("top-secret");
    }

    [Fact]
    public async Task Value_that_is_nested_too_deeply_for_the_API_is_sent_as_JSON_text()
    {
        var rule = string.Concat(Enumerable.Repeat("{'not':[", 40)) + "'innermost'" + string.Concat(Enumerable.Repeat("]}", 40));
        (await Plans.ReduceAsync(Repeat(1, "'actions':['create'],'after':" + rule))).ToJsonString().ShouldContain("innermost");
    }

    /// <summary>Each case fits only after the step that it tests, and must not lose what a later step omits.</summary>
    [Theory]
    [Trait("Tier", "CI")]
    [InlineData(
        "'actions':['create'],'after':{'tags':{'a':'HALF'},'tags_all':{'a':'HALF'},'labels':{},'effective_labels':{'a':'b'}},'after_unknown':{'arn':true}",
        "'actions':['create'],'after':{'tags':{'a':'HALF'},'labels':{},'effective_labels':{'a':'b'}},'after_unknown':{'arn':true},'omitted_attributes':1")]
    [InlineData(
        "'actions':['create'],'after':{'disk':[{}]},'after_unknown':{'id':true,'policy':true,'LONG':true,'disk':[{'size':true,'iops':true}]}",
        "'actions':['create'],'after':{'disk':[{}]},'after_unknown':{'id':true,'policy':true,'disk':[{'size':true}]},'omitted_attributes':2")]
    [InlineData(
        "'actions':['update'],'before':{'x':'LONG','egress':true,'p':'old-secret','q':'same-secret','ip':'a'},'after':{'x':'LONG','egress':true,'p':'new-secret','q':'same-secret'},'after_unknown':{'ip':true},'before_sensitive':{'p':true,'q':true},'after_sensitive':{'p':true,'q':true}",
        "'actions':['update'],'before':{'egress':true,'p':'(sensitive)','ip':'a'},'after':{'egress':true,'p':'(sensitive, changed)'},'after_unknown':{'ip':true},'before_sensitive':{'p':true},'after_sensitive':{'p':true},'omitted_attributes':2")]
    [InlineData(
        "'actions':['no-op'],'importing':{'id':'1'},'before':{'id':'1','x':'LONG'},'after':{'id':'1','x':'LONG'}",
        "'actions':['no-op'],'importing':{'id':'1'},'before':{'id':'1'},'after':{'id':'1'},'omitted_attributes':1")]
    [InlineData(
        "'actions':['delete'],'before':{'name':'orders','x':'LONG','y':1,'z':null},'after':null",
        "'actions':['delete'],'before':{'name':'orders'},'after':null,'omitted_attributes':2")]
    [InlineData(
        "'actions':['delete','create'],'before':{'x':'LONG','arn':'a'},'after':{'x':'LONG'},'after_unknown':{'arn':true}",
        "'actions':['delete','create'],'before':{'arn':'a'},'after':{},'after_unknown':{'arn':true},'omitted_attributes':1")]
    [InlineData(
        "'actions':['create','delete'],'before':{'arn':'LONG','policy':'p','zone':'z','disk':[{'iops':1}]},'after':{'disk':[{}]},'after_unknown':{'arn':true,'policy':true,'zone':true,'disk':[{'iops':true}]},'replace_paths':[['zone']]",
        "'actions':['create','delete'],'before':{'policy':'p','zone':'z','disk':[{}]},'after':{'disk':[{}]},'after_unknown':{'policy':true,'zone':true},'replace_paths':[['zone']],'omitted_attributes':2")]
    public async Task Plan_of_300_resources_fits_and_counts_what_it_omits(string change, string expected)
    {
        var plan = await Plans.ReduceAsync(Repeat(300, Expand(change)));
        plan["resource_changes"]!.AsArray().Count.ShouldBe(300);
        foreach (var resource in plan["resource_changes"]!.AsArray())
            resource!["change"].ShouldBeJson($"{{{Expand(expected)}}}");
    }

    [Fact]
    public async Task Plan_is_reduced_only_as_far_as_the_rest_of_the_request_requires()
    {
        var plan = Repeat(100, Expand("'actions':['delete'],'before':{'x':'LONG'}"));
        (await Plans.ReduceAsync(plan)).FirstChange()["omitted_attributes"].ShouldBeNull();
        (await Plans.ReduceAsync(plan, "--description", new string('d', 200_000))).FirstChange()["omitted_attributes"].ShouldBeJson("1");
    }

    [Theory]
    [InlineData("'actions':['create'],'after':{'x':'LONG'}")]
    [InlineData("'actions':['update'],'before':{'x':'LONG'},'after':{'x':null}")]
    public async Task Changed_values_that_do_not_fit_are_an_error(string change)
    {
        var (run, body) = await Plans.SubmitAsync(Repeat(300, Expand(change)).Replace('\'', '"'), "--terraform-plan", "-");
        (run.Exit, body).ShouldBe((2, null));
        run.Error.ShouldStartWith("Standard input is too large: its changes need ");
        run.Error.ShouldContain("The largest resource is vm.a[100]");
    }

    private static string Expand(string change) => change.Replace("LONG", new string('x', 1000), StringComparison.Ordinal).Replace("HALF", new string('x', 500), StringComparison.Ordinal);

    private static string Repeat(int count, string change) => $$"""
        {'format_version':'1.2','resource_changes':[{{string.Join(',', Enumerable.Range(0, count).Select(index => $"{{'address':'vm.a[{index}]','type':'vm','change':{{{change}}}}}"))}}],
         'configuration':{'root_module':{'module_calls':{'m':{'module':{'resources':[{'type':'vm','expressions':{'policy':{'references':['a.b']},'disk':[{'size':{} }] } }] } } } } } }
        """;
}
