using Approvals.Host.Tests.Support.Browsers;

namespace Approvals.Host.Tests.PolicyEditor;

/// <summary>Stages, conditions and form fields in the policy editor.</summary>
[Collection(WithBrowserTestHost.Name)]
[Trait("Tier", "CI")]
public sealed class PolicyEditorFormTests(SharedBrowserTestHost shared)
{
    private const string Support = "{'name':'Support','rules':[{'from':['group:support']}]}";
    private const string Cfo = "{'name':'CFO','when':{'path':'/amount','op':'gt','value':10000},'rules':[{'from':['user:cfo']}]}";

    private const string Legal = "{'when':{'any':[{'path':'/a','op':'exists'},{'path':'/b','op':'in','value':[1,'x']}]},'mandatory':true,"
        + "'rules':[{'from':['group:legal']},{'from':['group:risk'],'min':2}]}";

    [Fact]
    public async Task Inserting_a_stage_before_a_conditional_one_leaves_the_condition_with_its_stage()
    {
        using var editor = await OpenAsync("form-insert", $"'stages':[{Support},{Cfo}]");
        editor.Text.ShouldMatch("Stage 1 .*Applies to every request.*Stage 2 .*Applies when amount is greater than 10000");

        await editor.ClickAsync("insert-stage:1");

        editor.Focused.ShouldContain("id=\"approvers-1\"");
        editor.Text.ShouldMatch("Stage 2 .*Applies to every request.*Stage 3 .*Applies when amount is greater than 10000");
        await editor.SaveAsync(("approvers-1", "group:finance"));
        await editor.ShouldHaveStoredAsync("stages", $"[{Support},{{'rules':[{{'from':['group:finance']}}]}},{Cfo}]");
    }

    [Fact]
    public async Task Moved_stage_keeps_its_complex_condition_and_further_rules()
    {
        using var editor = await OpenAsync("form-move", $"'stages':[{Support},{Cfo},{Legal}]");
        (editor.ValueOf("approvers-2-0-1"), editor.ValueOf("min-2-0-1")).ShouldBe(("group:risk", "2"));
        editor.Text.ShouldContain("Applies when a is present or b is one of [1,\"x\"]");

        await editor.ClickAsync("up-stage:2");
        editor.Focused.ShouldContain("value=\"up-stage:1\"");
        await editor.ClickAsync("remove-stage:0");
        editor.Focused.ShouldContain("id=\"stage-box-0\"");
        await editor.SaveAsync();

        await editor.ShouldHaveStoredAsync("stages", $"[{Legal},{Cfo}]");
    }

    [Fact]
    public async Task New_condition_makes_its_stage_mandatory_and_other_stages_keep_their_value()
    {
        using var editor = await OpenAsync("form-condition", $"'stages':[{Support},{Cfo}]");

        await editor.ClickAsync("add-condition:0");
        editor.Focused.ShouldContain("id=\"when-field-0\"");
        await editor.ClickAsync("review");
        editor.Page.Status.ShouldBe(422);
        editor.Text.ShouldContain("Condition of stage 1: Enter a field");
        await editor.SaveAsync(("when-field-0", "country"), ("when-value-0", "KP"));

        const string Changed = "{'name':'Support','when':{'path':'/country','op':'eq','value':'KP'},'mandatory':true,"
            + "'rules':[{'from':['group:support']}]}";
        await editor.ShouldHaveStoredAsync("stages", $"[{Changed},{Cfo}]");
    }

    [Fact]
    public async Task Condition_on_a_claim_keeps_its_source_in_every_view()
    {
        using var editor = await OpenAsync("form-claim", $"'stages':[{Cfo}]");
        (string, string)[] typed = [("when-source-0", "claim"), ("when-field-0", "repository_id"), ("when-op-0", "ne")];

        await editor.ClickAsync("json", [.. typed, ("when-value-0", "123"), ("when-type-0", "")]);
        await editor.ClickAsync("form");
        editor.Text.ShouldContain("Applies when verified claim repository_id is not \"123\"");
        editor.ValueOf("when-source-0").ShouldBe("claim");
        await editor.ClickAsync("condition-json:0");
        await editor.SaveAsync();

        await editor.ShouldHaveStoredAsync(
            "stages", "[{'name':'CFO','when':{'claim':'/repository_id','op':'ne','value':'123'},'rules':[{'from':['user:cfo']}]}]");
    }

    [Fact]
    public async Task Condition_can_be_edited_as_json_and_removed()
    {
        using var editor = await OpenAsync("form-json", $"'stages':[{Cfo},{Legal}]");

        await editor.ClickAsync("condition-json:0");
        editor.ValueOf("when-0")!.ShouldContain("\"value\": 10000");
        await editor.ClickAsync("review", ("when-0", """{"path":"/a","op":"exists","vaule":false}"""));
        editor.Text.ShouldContain("Condition of stage 1: Must be a condition in JSON");
        await editor.ClickAsync("review", ("when-0", """{"all":[]}"""));
        editor.Text.ShouldContain("Stage 1, when: all and any require at least one condition.");
        await editor.ClickAsync("remove-condition:1");
        await editor.SaveAsync(("when-0", """{"not":{"path":"/a","op":"exists"}}"""));

        await editor.ShouldHaveStoredAsync(
            "stages",
            "[{'name':'CFO','when':{'not':{'path':'/a','op':'exists'}},'rules':[{'from':['user:cfo']}]},"
            + "{'mandatory':true,'rules':[{'from':['group:legal']},{'from':['group:risk'],'min':2}]}]");
    }

    [Fact]
    public async Task New_request_form_is_enforced_and_its_fields_can_be_moved_and_removed()
    {
        using var editor = await OpenAsync("form-fields", "'approvers':['group:dba']");

        await editor.ClickAsync("insert-field:0");
        editor.Focused.ShouldContain("id=\"field-name-0\"");
        await editor.ClickAsync("insert-field:1", ("field-name-0", "hours"), ("field-type-0", "number"), ("field-default-0", "8"));
        await editor.ClickAsync("insert-field:2", ("field-name-1", "db"), ("field-type-1", "choice"), ("field-choices-1", "a, b\r\nc"));
        await editor.ClickAsync("down-field:0", ("field-required-1", "true"), ("field-label-1", "Database"));
        await editor.ClickAsync("remove-field:2");
        await editor.SaveAsync();

        await editor.ShouldHaveStoredAsync("enforceForm", "true");
        await editor.ShouldHaveStoredAsync(
            "form",
            "[{'name':'db','label':'Database','type':'choice','choices':['a, b','c'],'required':true},"
            + "{'name':'hours','type':'number','default':'8'}]");
    }

    [Fact]
    public async Task Existing_request_form_is_not_enforced_by_an_edit_and_keeps_its_exact_values()
    {
        const string Ticket = "{'name':'ticket','type':'string','pattern':'^OPS ','required':false}";
        using var editor = await OpenAsync("form-existing", $"'form':[{Ticket}]");

        await editor.ClickAsync("insert-field:1");
        await editor.SaveAsync(("field-name-1", "why"));

        await editor.ShouldHaveStoredAsync("form", $"[{Ticket},{{'name':'why'}}]");
        await editor.ShouldHaveStoredAsync("enforceForm", "null");
    }

    [Fact]
    public async Task Warning_appears_in_its_stage()
    {
        using var editor = await OpenAsync("form-warning", $"'autoApprove':{{'path':'/a','op':'eq','value':1}},'stages':[{Support},{Cfo}]");

        var stages = editor.Page.Text.Split("<summary id=\"stage-box-")[1..].Select(stage => stage.Split("</fieldset>")[0]).ToList();

        stages[0].ShouldNotMatch("Warning:.*mandatory");
        stages[1].ShouldMatch("Warning:.*mandatory");
    }

    [Fact]
    public async Task Enter_in_a_text_field_reviews_the_draft()
    {
        using var editor = await OpenAsync("form-enter", $"'stages':[{Support},{Cfo}]");

        var form = editor.Page.Text.Split("action=\"/policies/form-enter/edit\"")[1];

        form.Split("<button")[1].ShouldContain("name=\"action\" value=\"review\"");
    }

    private Task<EditorSession> OpenAsync(string name, string members) => EditorSession.OpenAsync(shared.Site, name, members);
}
