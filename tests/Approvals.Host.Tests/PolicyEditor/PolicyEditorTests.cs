using System.Text.Json.Nodes;
using Approvals.Host.Tests.Support.Browsers;

namespace Approvals.Host.Tests.PolicyEditor;

/// <summary>The policy editor, without JavaScript.</summary>
[Collection(WithBrowserTestHost.Name)]
public sealed class PolicyEditorTests(SharedBrowserTestHost shared)
{
    private readonly BrowserTestHost site = shared.Site;

    [Fact]
    public async Task Form_keeps_the_settings_that_it_does_not_show()
    {
        var (root, editor) = await OpenAsync("edit-keeps", """
            "autoReject":[{"when":{"path":"/amount","op":"lt","value":0},"reason":"Negative"}],"form":[{"name":"amount","type":"number"}],"timeoutMs":5400000,
            "stages":[{"name":"Support","rules":[{"from":["group:support"]}]},{"name":"CFO","when":{"path":"/amount","op":"gt","value":1e4},"rules":[{"from":["user:cfo"]}]}]
            """);
        using var client = root;
        var before = await PolicyAsync(root, "edit-keeps");

        var review = await root.SubmitAsync(await root.GetAsync(editor), editor, ("description", "Refunds"), ("action", "review"));
        (await root.SubmitAsync(review, editor, ("action", "save"))).Status.ShouldBe(303);

        var after = await PolicyAsync(root, "edit-keeps");
        ((string?)after["description"], (int)after["version"]!).ShouldBe(("Refunds", 2));
        foreach (var setting in (string[])["autoReject", "form", "timeoutMs", "stages", "requesters"])
            after[setting]!.ToJsonString().ShouldBe(before[setting]!.ToJsonString());
    }

    [Fact]
    public async Task Review_shows_the_description_the_changes_and_the_replay_before_anything_is_saved()
    {
        var (root, editor) = await OpenAsync("edit-review", "\"approvers\":[\"user:sue@company.com\"]");
        using var client = root;
        using var rita = await site.SignedInAsync("edit-review@company.com", "requester");
        using var sue = await site.SignedInAsync("sue@company.com", "approver");
        var id = (await rita.CallAsync(HttpMethod.Post, "/api/approvals", new { title = "Refund 40", context = new { amount = 40 } })).Json.GetProperty("id").GetString();
        (await sue.CallAsync(HttpMethod.Post, $"/api/approvals/{id}/reject", new { reason = "Fraud" })).Status.ShouldBe(200);
        var json = await root.SubmitAsync(await root.GetAsync(editor), editor, ("action", "json"));

        var review = await root.SubmitAsync(json, editor, ("json", """{"approvers":["user:sue@company.com"],"autoApprove":{"path":"/amount","op":"lt","value":100}}"""), ("action", "review"));

        review.VisibleText().ShouldMatch("Who approves sue@company.com.*Changes.*autoApprove.*would automatically approve 1 request that people rejected.*Refund 40");
        ((int)(await PolicyAsync(root, "edit-review"))["version"]!).ShouldBe(1);
    }

    [Fact]
    public async Task Save_does_not_overwrite_a_change_that_the_operator_has_not_seen()
    {
        var (root, editor) = await OpenAsync("edit-race", "\"description\":\"First\"");
        using var client = root;
        var review = await root.SubmitAsync(await root.GetAsync(editor), editor, ("description", "Mine"), ("action", "review"));
        await root.CallAsync(HttpMethod.Put, "/api/policies/edit-race?source=infra/policies/edit-race.yaml", JsonNode.Parse("""{"requesters":["service:edit-race"],"description":"Theirs"}"""));

        var refused = await root.SubmitAsync(review, editor, ("action", "save"));

        refused.Status.ShouldBe(409);
        refused.VisibleText().ShouldContain("infra/policies/edit-race.yaml");
        FormFields.AllOf(refused.Text, editor).ShouldContain(("description", "Mine"));
        ((string?)(await PolicyAsync(root, "edit-race"))["description"]).ShouldBe("Theirs");
        (string, string)[] namesake = [("name", "edit-race"), ("audience", "everyone"), ("source-0", "anyone"), ("action", "review")];
        (await root.SubmitAsync(await root.GetAsync("/new-policy"), "/new-policy", namesake)).Status.ShouldBe(409);
    }

    [Theory]
    [InlineData("{\"approvers\":", "JSON")]
    [InlineData("{\"aprovers\":[]}", "aprovers")]
    [InlineData("null", "JSON")]
    [InlineData("{\"approvers\":[\"user:a\"],\"requireMinApprovers\":3}", "not enough approvers")]
    [InlineData("{\"form\":[{\"name\":\"a\",\"type\":\"color\"}]}", "form")]
    public async Task Invalid_json_is_explained_and_kept(string json, string named)
    {
        using var root = await site.SignedInAsync("root-edit@company.com", "operator");

        var page = await root.SubmitAsync(await root.GetAsync("/new-policy"), "/new-policy", ("name", "edit-invalid"), ("view", "json"), ("json", json), ("action", "review"));

        page.Status.ShouldBe(422);
        page.Text.ShouldMatch($"role=\"alert\">.*\\s*<div><ul>.*<li>[^<]*{named}");
        FormFields.AllOf(page.Text, "/new-policy").ShouldContain(("json", json));
    }

    [Fact]
    public async Task Json_view_omits_unset_fields_and_keeps_nulls_that_have_a_meaning()
    {
        var (root, editor) = await OpenAsync("edit-nulls", """ "timeoutMs":null,"autoApprove":{"path":"/owner","op":"eq","value":null}""");
        using var client = root;

        var page = await root.SubmitAsync(await root.GetAsync(editor), editor, ("action", "json"));

        var json = JsonNode.Parse(FormFields.AllOf(page.Text, editor).Single(field => field.Name == "json").Value);
        var expected = JsonNode.Parse("""{"requesters":["user:edit-nulls@company.com"],"timeoutMs":null,"timeoutAction":"reject","autoApprove":{"path":"/owner","op":"eq","value":null}}""");
        JsonNode.DeepEquals(json, expected).ShouldBeTrue(json!.ToJsonString());
    }

    [Fact]
    public async Task Policy_that_the_form_cannot_show_opens_as_json()
    {
        var (root, editor) = await OpenAsync("edit-rules", """ "timeoutMs":90000""");
        using var client = root;

        FormFields.AllOf((await root.GetAsync(editor)).Text, editor).ShouldContain(("view", "json"));
    }

    private static async Task<JsonNode> PolicyAsync(BrowserClient root, string name) => JsonNode.Parse((await root.GetAsync("/api/policies/" + name)).Text)!;

    /// <returns>An operator, and the editor's address for a new policy with these JSON members.</returns>
    private async Task<(BrowserClient Operator, string Editor)> OpenAsync(string name, string members)
    {
        var root = await site.SignedInAsync("root-edit@company.com", "operator");
        var saved = await root.CallAsync(HttpMethod.Put, "/api/policies/" + name, JsonNode.Parse($$"""{"requesters":["user:{{name}}@company.com"],{{members}}}"""));
        saved.Status.ShouldBe(201, saved.Text);
        return (root, $"/policies/{name}/edit");
    }
}
