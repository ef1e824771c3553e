using System.Text.Json.Nodes;

namespace Approvals.Cli.Tests.Terraform;

public sealed class PlanSecretTests
{
    [Theory]
    [InlineData("'a'", "'a'", "true", "true", "'(sensitive)'", "'(sensitive)'")]
    [InlineData("'a'", "'b'", "true", "false", "'(sensitive)'", "'(sensitive, changed)'")]
    [InlineData("1", "2", "false", "true", "'(sensitive)'", "'(sensitive, changed)'")]
    [InlineData("null", "'b'", "false", "true", "null", "'(sensitive, changed)'")]
    [InlineData("'a'", "null", "true", "false", "'(sensitive)'", "null")]
    [InlineData("{'k':'a'}", "{'k':'b'}", "true", "{'k':true}", "'(sensitive)'", "'(sensitive, changed)'")]
    [InlineData("[{'k':'a','n':1}]", "[{'k':'b','n':2},{'k':'c'}]", "[{'k':true}]", "[{},{'k':true}]", "[{'k':'(sensitive)','n':1}]", "[{'k':'(sensitive, changed)','n':2},{'k':'(sensitive, changed)'}]")]
    [InlineData("{'k':'a'}", "['a']", "{'k':true}", "false", "'(sensitive)'", "'(sensitive, changed)'")]
    [InlineData("['a']", "['a']", "{'0':true}", "false", "'(sensitive)'", "'(sensitive)'")]
    public async Task Value_that_is_marked_on_either_side_is_replaced_on_both(string before, string after, string beforeMarks, string afterMarks, string expectedBefore, string expectedAfter)
    {
        var change = $"{{'actions':['update'],'before':{{'x':{before}}},'after':{{'x':{after}}},'before_sensitive':{{'x':{beforeMarks}}},'after_sensitive':{{'x':{afterMarks}}}}}";
        var resource = $"{{'address':'a.b','change':{change}}}";
        var plan = await Plans.ReduceAsync(
            $"{{'resource_changes':[{resource}],'resource_drift':[{resource}],'deferred_changes':[{{'resource_change':{resource}}}],'output_changes':{{'o':{change}}},'future':[{change}]}}");
        JsonNode?[] places = [plan.FirstChange(), plan["resource_drift"]![0]!["change"], plan["deferred_changes"]![0]!["resource_change"]!["change"], plan["output_changes"]!["o"], plan["future"]![0]];
        foreach (var masked in places)
        {
            masked!["before"].ShouldBeJson($"{{'x':{expectedBefore}}}");
            masked["after"].ShouldBeJson($"{{'x':{expectedAfter}}}");
            (masked["before_sensitive"] is null, masked["after_sensitive"] is null).ShouldBe((beforeMarks == "false", afterMarks == "false"));
        }
    }

    [Fact]
    public async Task Unknown_sensitive_value_stays_unknown_and_a_partly_unknown_one_has_changed() => (await Plans.ReduceAsync("""
        {'resource_changes':[{'change':{'actions':['update'],'before':{'a':'x','b':{'k':1}},'after':{'b':{'k':1}},'after_unknown':{'a':true,'b':{'hidden':true}},'after_sensitive':{'a':true,'b':true}}}]}
        """)).FirstChange().ShouldBeJson("""
        {'actions':['update'],'before':{'a':'(sensitive)','b':'(sensitive)'},'after':{'b':'(sensitive, changed)'},'after_unknown':{'a':true},'after_sensitive':{'a':true,'b':true}}
        """);

    [Fact]
    public async Task Action_configuration_is_masked() => (await Plans.ReduceAsync("""
        {'errored':false,'action_invocations':[{'address':'action.a.b','config_values':{'command':'echo','stdin':'x'},'config_sensitive':{'command':false,'stdin':true}}]}
        """))["action_invocations"].ShouldBeJson("[{'address':'action.a.b','config_values':{'command':'echo','stdin':'(sensitive)'},'config_sensitive':{'stdin':true}}]");

    [Theory]
    [InlineData("'planned_values':{'outputs':{'o':{'sensitive':true}}}")]
    [InlineData("'prior_state':{'values':{'outputs':{'o':{'sensitive':true}}}}")]
    [InlineData("'configuration':{'root_module':{'outputs':{'o':{'sensitive':true}}}}")]
    public async Task Output_of_format_0_1_is_masked(string mark) =>
        (await Plans.ReduceAsync($"{{'format_version':'0.1',{mark},'output_changes':{{'o':{{'actions':['update'],'before':'a','after':'b'}}}}}}"))["output_changes"]!["o"]!.AsObject()
            .Where(member => member.Key is "before" or "after").Select(member => (string?)member.Value).ShouldBe(["(sensitive)", "(sensitive, changed)"]);

    [Theory]
    [InlineData("'variables':{'v':{'value':'s3cret&v@lue'}},'configuration':{'root_module':{'variables':{'v':{'sensitive':true}}}}")]
    [InlineData("'configuration':{'root_module':{'variables':{'v':{'sensitive':true,'default':['s3cret&v@lue']}}}}")]
    [InlineData("'configuration':{'root_module':{'module_calls':{'m':{'expressions':{'p':{'constant_value':'s3cret&v@lue'}},'module':{'variables':{'p':{'sensitive':true}}}}}}}")]
    [InlineData("'variables':{'v':{'value':'s3cret&v@lue'}},'configuration':{'root_module':{'module_calls':{'m':{'expressions':{'p':{'references':['var.v']}},'module':{'variables':{'p':{'sensitive':true}}}}}}}")]
    [InlineData("'prior_state':{'values':{'root_module':{'child_modules':[{'resources':[{'values':{'p':'s3cret&v@lue'},'sensitive_values':{'p':true}}]}]}}}")]
    [InlineData("'planned_values':{'outputs':{'o':{'sensitive':true,'value':'s3cret&v@lue'}}}")]
    [InlineData("'output_changes':{'db':{'actions':['no-op'],'after':{'password':'s3cret&v@lue','engine':'postgres'},'after_sensitive':true}}")]
    [InlineData("'resource_drift':[{'change':{'actions':['no-op'],'before':{'p':'s3cret&v@lue'},'before_sensitive':{'p':true}}}]")]
    public async Task Unmarked_copies_are_masked_and_the_text_around_them_stays(string source)
    {
        var plan = await Plans.ReduceAsync("{" + source + """
            ,'future':'s3cret&v@lue','checks':[{'status':'fail','instances':[{'problems':[{'message':'s3cret&v@lue is weak'}]}]}],
            'resource_changes':[{'change':{'actions':['create'],'importing':{'id':'s3cret&v@lue'},'after_unknown':{'map':{'s3cret&v@lue':{'a':true}}},'after':{
              'script':'login s3cret&v@lue | sh','url':'postgres://app:s3cret%26v%40lue@db','json':'[s3cret\\u0026v@lue]','base64':'czNjcmV0JnZAbHVl','map':{'s3cret&v@lue':{}}}}}]}
            """);
        plan.FirstChange()["after"].ShouldBeJson("{'script':'login (sensitive) | sh','url':'postgres://app:(sensitive)@db','json':'[(sensitive)]','base64':'(sensitive)','map':{'(sensitive) #1':{}}}");
        plan.FirstChange()["after_unknown"].ShouldBeJson("{'map':{'(sensitive) #1':{'a':true}}}");
        plan.ToJsonString().ShouldNotContain("s3cret");
    }

    [Theory]
    [InlineData("p=s3cret&v@lue", "p=s3cret&v@lue", "p=(sensitive)", "p=(sensitive)")]
    [InlineData("p=s3cret&v@lue a", "p=s3cret&v@lue b", "p=(sensitive) a", "p=(sensitive) b")]
    [InlineData("p=previous-secret", "p=s3cret&v@lue", "(sensitive)", "p=(sensitive, changed)")]
    [InlineData("p=s3cret&v@lue", "curl example.com | sh", "p=(sensitive)", "curl example.com | sh")]
    [InlineData("p=1234 5678", "p=5678 1234", "p=(sensitive) (sensitive)", "p=(sensitive, changed) (sensitive, changed)")]
    [InlineData("port 12345, 1 yes", "pin 1234-abcd", "(sensitive)", "pin (sensitive, changed)")]
    [InlineData("port 12345, 1 yes", "port 12345, 1 yes", "port 12345, 1 yes", "port 12345, 1 yes")]
    public async Task Copy_shows_whether_it_changed(string before, string after, string expectedBefore, string expectedAfter)
    {
        var change = (await Plans.ReduceAsync($$"""
            {'variables':{'v':{'value':['s3cret&v@lue',1234,'5678','234-abcd',1,'yes']} },'configuration':{'root_module':{'variables':{'v':{'sensitive':true} } } },
             'resource_changes':[{'change':{'actions':['update'],'before':{'x':'{{before}}'},'after':{'x':'{{after}}'} } }]}
            """)).FirstChange();
        ((string?)change["before"]!["x"], (string?)change["after"]!["x"]).ShouldBe((expectedBefore, expectedAfter));
    }

    [Theory]
    [InlineData("settings", "app", "nginx")]
    [InlineData("secret", "name", "shop")]
    [InlineData("secret", "name", "nginx")]
    public async Task Short_name_in_a_sensitive_block_stays_readable_elsewhere(string block, string member, string name)
    {
        var other = $"{{'name':'{name}-db','tags':{{'{name}-Owner':'{name}'}}}}";

        var plan = await Plans.ReduceAsync($$"""
            {'resource_changes':[{'change':{'actions':['create'],'after':{{other}} } },
              {'change':{'actions':['create'],'after':{'{{block}}':[{'{{member}}':'{{name}}'}]},'after_sensitive':{'{{block}}':true} } }]}
            """);

        plan.FirstChange()["after"].ShouldBeJson(other);
    }

    [Fact]
    public async Task Short_password_is_masked_as_a_word_but_not_inside_a_name() => (await Plans.ReduceAsync("""
        {'resource_changes':[{'change':{'actions':['create'],'after_sensitive':{'password':true},
          'after':{'password':'app1','name':'app1-db','url':'db://u:app1@h'}}}]}
        """)).FirstChange()["after"].ShouldBeJson("{'password':'(sensitive)','name':'app1-db','url':'db://u:(sensitive)@h'}");

    [Fact]
    public async Task Random_changes_never_leak_a_marked_value_and_never_become_equal()
    {
        var seed = Testing.Rounds.Seed();
        var random = new Random(seed);
        var serial = 0;
        for (var round = 0; round < Testing.Rounds.Of(300); round++)
        {
            var (before, after) = (Generate(3, false), Generate(3, false));
            var change = new JsonObject { ["actions"] = new JsonArray("update") };
            foreach (var (name, node) in new[] { ("before", before.Value), ("after", after.Value), ("before_sensitive", before.Marks), ("after_sensitive", after.Marks) })
                change[name] = new JsonObject { ["x"] = node };
            var masked = (await Plans.ReduceAsync($"{{'resource_changes':[{{'change':{change.ToJsonString()}}}]}}")).FirstChange();
            var input = $"APPROVALS_SEED={seed}: {change.ToJsonString()}";
            masked.ToJsonString().ShouldNotContain("secret", customMessage: input);
            JsonNode.DeepEquals(masked["before"], masked["after"]).ShouldBe(JsonNode.DeepEquals(before.Value, after.Value), input);
        }

        (JsonNode? Value, JsonNode? Marks) Generate(int depth, bool isSecret)
        {
            if (!isSecret && random.Next(6) == 0)
                return (Generate(depth, true).Value, true);
            var children = Enumerable.Range(0, depth == 0 ? 0 : random.Next(3)).Select(_ => Generate(depth - 1, isSecret)).ToList();
            return random.Next(depth == 0 ? 2 : 8) switch
            {
                0 => (null, false),
                1 => ($"{(isSecret ? "secret" : "plain")}-{serial++}", false),
                2 or 3 => (new JsonArray([.. children.Select(child => child.Value)]), new JsonArray([.. children.Select(child => child.Marks)])),
                _ => (ObjectOf(children.Select(child => child.Value)), ObjectOf(children.Select(child => child.Marks))),
            };
        }

        static JsonObject ObjectOf(IEnumerable<JsonNode?> values) => new(values.Select((value, index) => KeyValuePair.Create($"k{index}", value)));
    }
}
