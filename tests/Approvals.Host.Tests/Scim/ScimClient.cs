using System.Net.Http.Headers;
using System.Text;
using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.Scim;

/// <summary>Sends the requests that Microsoft Entra and Okta document, in their spelling.</summary>
internal sealed class ScimClient(HttpClient client, string token = ScimClient.Token)
{
    public const string Token = "a-token-for-the-directory-of-the-company";

    private const string PatchSchema = "\"schemas\":[\"urn:ietf:params:scim:api:messages:2.0:PatchOp\"]";

    public Task<Reply> GetAsync(string path, params (string Name, string Value)[] headers) => SendAsync(HttpMethod.Get, path, null, headers);

    public Task<Reply> PostAsync(string path, string body) => SendAsync(HttpMethod.Post, path, body);

    public Task<Reply> PutAsync(string path, string body) => SendAsync(HttpMethod.Put, path, body);

    public Task<Reply> PatchAsync(string path, string operations) => SendAsync(HttpMethod.Patch, path, $$"""{{{PatchSchema}},"Operations":[{{operations}}]}""");

    public Task<Reply> DeleteAsync(string path) => SendAsync(HttpMethod.Delete, path, null);

    public async Task<string> CreateUserAsync(string name, string? externalId = null) => (await PostAsync("/Users", $$"""
        {"schemas":["urn:ietf:params:scim:schemas:core:2.0:User","urn:ietf:params:scim:schemas:extension:enterprise:2.0:User"],"externalId":"{{externalId ?? Guid.NewGuid().ToString()}}",
         "userName":"{{name}}","active":true,"emails":[{"primary":true,"type":"work","value":"{{name}}"}],"meta":{"resourceType":"User"},
         "name":{"formatted":"given family","familyName":"family","givenName":"given"},"roles":[]}
        """)).Expect(201).String("id");

    public async Task<string> CreateGroupAsync(string name) => (await PostAsync("/Groups", $$"""
        {"schemas":["urn:ietf:params:scim:schemas:core:2.0:Group","http://schemas.microsoft.com/2006/11/ResourceManagement/ADSCIM/2.0/Group"],"displayName":"{{name}}","meta":{"resourceType":"Group"} }
        """)).Expect(201).String("id");

    /// <summary>As Entra does.</summary>
    public async Task AddAsync(string group, params IEnumerable<string> users) => (await PatchAsync(
        "/Groups/" + group, $$"""{"op":"Add","path":"members","value":[{{string.Join(',', users.Select(user => $$"""{"$ref":null,"value":"{{user}}"}"""))}}]}""")).Expect(204);

    /// <summary>As Okta does.</summary>
    public async Task RemoveAsync(string group, string user) =>
        (await PatchAsync("/Groups/" + group, $$"""{"op":"remove","path":"members[value eq \"{{user}}\"]"}""")).Expect(204);

    /// <summary>As Okta does.</summary>
    public async Task SetActiveAsync(string user, bool isActive) =>
        (await PatchAsync("/Users/" + user, $$"""{"op":"replace","value":{"active":{{(isActive ? "true" : "false")}} } }""")).Expect(200);

    public async Task<Reply> SendAsync(HttpMethod method, string path, string? body, params (string Name, string Value)[] headers)
    {
        using var request = new HttpRequestMessage(method, "/scim/v2" + path);
        request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", token);
        foreach (var (name, value) in headers)
            request.Headers.TryAddWithoutValidation(name, value);
        if (body is not null)
            request.Content = new StringContent(body, Encoding.UTF8, "application/scim+json");
        using var response = await client.SendAsync(request);
        var text = await response.Content.ReadAsStringAsync();
        if (text.Length > 0)
            response.Content.Headers.ContentType?.MediaType.ShouldBe("application/scim+json");
        return new Reply((int)response.StatusCode, text, response.Headers.RetryAfter?.Delta) { ETag = response.Headers.ETag?.ToString() };
    }
}
