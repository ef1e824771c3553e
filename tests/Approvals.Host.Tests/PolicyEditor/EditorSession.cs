using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Approvals.Host.Tests.Support.Browsers;

namespace Approvals.Host.Tests.PolicyEditor;

/// <summary>An operator who edits one policy without JavaScript.</summary>
internal sealed partial class EditorSession(BrowserClient root, string name) : IDisposable
{
    public BrowserResponse Page { get; private set; } = null!;

    public string Text => Page.VisibleText();

    /// <summary>The start tag of the only element that gets the focus.</summary>
    public string Focused => Autofocus().Matches(Page.Text).ShouldHaveSingleItem().Value;

    private string Address => $"/policies/{name}/edit";

    /// <param name="members">The policy's JSON members, with single quotes. The policy binds the user <c>NAME@company.com</c>.</param>
    public static async Task<EditorSession> OpenAsync(BrowserTestHost site, string name, string members, string query = "")
    {
        var session = new EditorSession(await site.SignedInAsync("root-edit@company.com", "operator"), name);
        await session.PutAsync(members, query);
        await session.ReloadAsync();
        return session;
    }

    public async Task PutAsync(string members, string query = "")
    {
        var policy = Json($"{{'requesters':['user:{name}@company.com'],{members}}}");
        var saved = await root.CallAsync(HttpMethod.Put, $"/api/policies/{name}{query}", policy);
        saved.Status.ShouldBeInRange(200, 201, saved.Text);
    }

    public async Task ReloadAsync() => Page = await root.GetAsync(Address);

    public async Task ClickAsync(string action, params (string Name, string Value)[] typed) =>
        Page = await root.SubmitAsync(Page, Address, [.. typed, ("action", action)]);

    public async Task SaveAsync(params (string Name, string Value)[] typed)
    {
        await ClickAsync("review", typed);
        ShouldHaveStatus(200);
        await ClickAsync("save");
        ShouldHaveStatus(303);
    }

    /// <returns>Null if the browser would not send the field.</returns>
    public string? ValueOf(string field) => FormFields.AllOf(Page.Text, Address).Find(posted => posted.Name == field).Value;

    public async Task ShouldHaveStoredAsync(string field, string expected)
    {
        var stored = JsonNode.Parse((await root.GetAsync($"/api/policies/{name}")).Text)![field];
        JsonNode.DeepEquals(WithoutNulls(stored), Json(expected)).ShouldBeTrue($"{field} is {stored?.ToJsonString()}");
    }

    public void Dispose() => root.Dispose();

    private static JsonNode? Json(string text) => JsonNode.Parse(text.Replace('\'', '"'));

    private static JsonNode? WithoutNulls(JsonNode? node) => node switch
    {
        JsonArray list => new JsonArray([.. list.Select(WithoutNulls)]),
        JsonObject members => new JsonObject(members
            .Where(member => member.Value is not null)
            .Select(member => KeyValuePair.Create(member.Key, WithoutNulls(member.Value)))),
        _ => node?.DeepClone(),
    };

    /// <summary>Extracts the text only for a failure, because the page is large.</summary>
    private void ShouldHaveStatus(int expected)
    {
        if (Page.Status != expected)
            Page.Status.ShouldBe(expected, Text);
    }

    [GeneratedRegex(@"<[^>]*\sautofocus[^>]*>", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Autofocus();
}
