using System.Text.Json;
using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.Scim;

/// <summary>
/// The request sequences that Microsoft and Okta publish for their provisioning: "Develop and plan provisioning for a SCIM endpoint" of Entra, and "SCIM 2.0 protocol
/// reference" and the specification test of Okta.
/// </summary>
public sealed class ProvisioningTests : IClassFixture<ProvisioningTests.Node>
{
    private readonly Service service;
    private readonly ScimClient directory;
    private readonly string name = $"test_{Guid.NewGuid():N}@example.com";

    public ProvisioningTests(Node node) => (service, directory) = (node.Service, new ScimClient(node.Service.Client));

    [Fact]
    public async Task Entra_creates_changes_disables_and_deletes_a_user()
    {
        var none = (await directory.GetAsync($"/Users?filter=userName eq \"{Guid.NewGuid()}\"")).Expect(200).Json;
        none.GetProperty("schemas")[0].GetString().ShouldBe("urn:ietf:params:scim:api:messages:2.0:ListResponse");
        (none.GetProperty("totalResults").GetInt32(), none.GetProperty("startIndex").GetInt32(), none.GetProperty("Resources").GetArrayLength()).ShouldBe((0, 1, 0));
        var externalId = Guid.NewGuid().ToString();
        var id = await directory.CreateUserAsync(name, externalId);

        foreach (var filter in new[] { $"userName eq \"{name.ToUpperInvariant()}\"", $"externalId eq \"{externalId}\"", $"emails[type eq \"work\"].value eq \"{name}\"", $"id eq \"{id}\"" })
            (await directory.GetAsync("/Users?filter=" + Uri.EscapeDataString(filter))).Expect(200).Json.GetProperty("Resources")[0].GetProperty("id").GetString().ShouldBe(id, filter);

        var changed = (await directory.PatchAsync("/Users/" + id, $$"""
            {"op":"Replace","path":"emails[type eq \"work\"].value","value":"updated-{{name}}"},{"op":"Replace","path":"name.familyName","value":"updatedFamilyName"},
            {"op":"Add","path":"urn:ietf:params:scim:schemas:extension:enterprise:2.0:User:department","value":"Sales"}
            """)).Expect(200).Json;
        changed.GetProperty("name").GetProperty("familyName").GetString().ShouldBe("updatedFamilyName");
        changed.GetProperty("emails")[0].GetProperty("value").GetString().ShouldBe("updated-" + name);
        (await directory.PatchAsync("/Users/" + id, $$"""{"op":"Replace","path":"userName","value":"renamed-{{name}}"}""")).Expect(200).String("userName").ShouldBe("renamed-" + name);

        (await directory.PatchAsync("/Users/" + id, """{"op":"Replace","path":"active","value":"False"}""")).Expect(200).Json.GetProperty("active").GetBoolean().ShouldBeFalse();
        (await directory.GetAsync("/Users/" + id)).Expect(200).Json.GetProperty("active").GetBoolean().ShouldBeFalse("a disabled user is still there");
        (await directory.DeleteAsync("/Users/" + id)).Expect(204);
        var gone = (await directory.GetAsync("/Users/" + id)).Expect(404).Json;
        (gone.GetProperty("schemas")[0].GetString(), gone.GetProperty("status").GetString()).ShouldBe(("urn:ietf:params:scim:api:messages:2.0:Error", "404"));
        (await directory.DeleteAsync("/Users/" + id)).Expect(404);
    }

    [Fact]
    public async Task Entra_creates_renames_fills_and_deletes_a_group()
    {
        var (ann, bob) = (await directory.CreateUserAsync("ann-" + name), await directory.CreateUserAsync("bob-" + name));
        var group = await directory.CreateGroupAsync("Team " + name);
        (await directory.GetAsync($"/Groups/{group}?excludedAttributes=members")).Expect(200).Json.TryGetProperty("members", out _).ShouldBeFalse();
        (await directory.GetAsync($"/Groups?excludedAttributes=members&filter=displayName eq \"team {name}\"")).Expect(200).Json.GetProperty("totalResults").GetInt32().ShouldBe(1);

        (await directory.PatchAsync("/Groups/" + group, $$"""{"op":"Replace","path":"displayName","value":"Crew {{name}}"}""")).Expect(204);
        await directory.AddAsync(group, ann, bob);
        await directory.AddAsync(group, ann);
        (await MembersAsync(group)).ShouldBe([ann, bob], ignoreOrder: true);
        (await directory.GetAsync($"/Groups?excludedAttributes=members&filter=id eq \"{group}\" and members eq \"{ann}\"")).Expect(200).Json.GetProperty("totalResults").GetInt32().ShouldBe(1);
        (await directory.GetAsync("/Users/" + ann)).Expect(200).Json.GetProperty("groups")[0].GetProperty("value").GetString().ShouldBe(group);

        (await directory.PatchAsync("/Groups/" + group, $$"""{"op":"Remove","path":"members","value":[{"$ref":null,"value":"{{ann}}"}]}""")).Expect(204);
        (await MembersAsync(group)).ShouldBe([bob]);
        (await directory.GetAsync($"/Groups?filter=id eq \"{group}\" and members eq \"{ann}\"")).Expect(200).Json.GetProperty("totalResults").GetInt32().ShouldBe(0);
        (await directory.DeleteAsync("/Groups/" + group)).Expect(204);
        (await directory.GetAsync("/Groups/" + group)).Expect(404);
        (await directory.GetAsync("/Users/" + bob)).Expect(200).Json.GetProperty("groups").GetArrayLength().ShouldBe(0);
    }

    [Fact]
    public async Task Okta_test_of_the_specification_passes()
    {
        await directory.CreateUserAsync("first-" + name);
        var page = (await directory.GetAsync("/Users?count=1&startIndex=1")).Expect(200).Json;
        var first = page.GetProperty("Resources")[0];
        (page.GetProperty("itemsPerPage").GetInt32(), page.GetProperty("startIndex").GetInt32()).ShouldBe((1, 1));
        page.GetProperty("totalResults").GetInt32().ShouldBeGreaterThan(0);
        foreach (var attribute in new[] { "id", "userName", "active", "emails", "name", "schemas", "meta" })
            first.TryGetProperty(attribute, out _).ShouldBeTrue(attribute);
        (await directory.GetAsync("/Users/" + first.GetProperty("id").GetString())).Expect(200);
        (await directory.GetAsync("/Users?filter=userName eq \"nobody\"")).Expect(200).Json.GetProperty("totalResults").GetInt32().ShouldBe(0);
        (await directory.GetAsync("/Users/010101001010101011001010101011")).Expect(404).String("detail").ShouldNotBeEmpty();

        var user = $$"""
            {"schemas":["urn:ietf:params:scim:schemas:core:2.0:User"],"userName":"{{name}}","name":{"givenName":"Test","familyName":"User"},
             "emails":[{"primary":true,"value":"{{name}}","type":"work"}],"displayName":"Test User","locale":"en-US","externalId":"{{Guid.NewGuid():N}}","groups":[],"password":"1mz050nq","active":true}
            """;
        var created = (await directory.PostAsync("/Users", user)).Expect(201);
        created.Text.ShouldNotContain("1mz050nq");
        (await directory.GetAsync("/Users/" + created.String("id"))).Expect(200).String("userName").ShouldBe(name);
        (await directory.PostAsync("/Users", user)).Expect(409).String("scimType").ShouldBe("uniqueness");
        (await directory.GetAsync($"/Users?filter=userName eq \"{name.ToUpperInvariant()}\"&startIndex=1&count=100")).Expect(200).Json.GetProperty("totalResults").GetInt32().ShouldBe(1);
        (await directory.GetAsync("/Groups?startIndex=1&count=100")).Expect(200).Json.GetProperty("Resources").ValueKind.ShouldBe(JsonValueKind.Array);
        (await new ScimClient(service.Client, "another-token-that-is-as-long-as-the-one").GetAsync("/Users")).Expect(401).String("status").ShouldBe("401");
    }

    /// <summary>Integrations that were made with Okta's wizard send everything with PUT.</summary>
    [Fact]
    public async Task Okta_replaces_users_and_groups_as_a_whole()
    {
        var (ann, bob) = (await directory.CreateUserAsync("ann-" + name), await directory.CreateUserAsync("bob-" + name));
        var user = (await directory.GetAsync("/Users/" + ann)).Expect(200).Text;
        (await directory.PutAsync("/Users/" + ann, user.Replace("\"given\"", "\"Another\"", StringComparison.Ordinal))).Expect(200).Json.GetProperty("name").GetProperty("givenName").GetString().ShouldBe("Another");
        (await directory.PutAsync("/Users/" + ann, user.Replace("\"active\":true", "\"active\":false", StringComparison.Ordinal))).Expect(200).Json.GetProperty("active").GetBoolean().ShouldBeFalse();
        (await directory.PutAsync("/Users/" + ann, user)).Expect(200).Json.GetProperty("active").GetBoolean().ShouldBeTrue();

        var group = (await directory.PostAsync("/Groups", $$"""{"schemas":["urn:ietf:params:scim:schemas:core:2.0:Group"],"displayName":"{{name}}","members":[]}""")).Expect(201).String("id");
        (await directory.PutAsync("/Groups/" + group, $$"""{"displayName":"{{name}}","members":[{"value":"{{ann}}","display":"ann"},{"value":"{{bob}}","display":"bob"}]}""")).Expect(200);
        (await MembersAsync(group)).ShouldBe([ann, bob], ignoreOrder: true);
        (await directory.PatchAsync("/Groups/" + group, $$"""{"op":"remove","path":"members[value eq \"{{ann}}\"]"},{"op":"add","path":"members","value":[{"value":"{{bob}}","display":"bob"}]}""")).Expect(204);
        (await MembersAsync(group)).ShouldBe([bob]);
        (await directory.PatchAsync("/Groups/" + group, $$"""{"op":"replace","path":"members","value":[{"value":"{{ann}}","display":"ann"}]}""")).Expect(204);
        (await directory.PatchAsync("/Groups/" + group, $$"""{"op":"replace","value":{"id":"{{group}}","displayName":"New {{name}}"} }""")).Expect(204);
        (await MembersAsync(group)).ShouldBe([ann]);
        (await directory.PutAsync("/Groups/" + group, $$"""{"displayName":"{{name}}","members":[]}""")).Expect(200);
        (await MembersAsync(group)).ShouldBeEmpty();
    }

    [Fact]
    public async Task Service_describes_itself()
    {
        var abilities = (await directory.GetAsync("/ServiceProviderConfig")).Expect(200).Json;
        abilities.GetProperty("patch").GetProperty("supported").GetBoolean().ShouldBeTrue();
        abilities.GetProperty("bulk").GetProperty("supported").GetBoolean().ShouldBeFalse();
        foreach (var (path, count) in new[] { ("/ResourceTypes", 2), ("/Schemas", 3) })
        {
            var all = (await directory.GetAsync(path)).Expect(200).Json;
            all.GetProperty("totalResults").GetInt32().ShouldBe(count);
            foreach (var one in all.GetProperty("Resources").EnumerateArray())
                (await directory.GetAsync($"{path}/{one.GetProperty("id").GetString()}")).Expect(200).Text.ShouldBe(one.GetRawText());
        }

        (await directory.GetAsync("/Schemas/urn:unknown")).Expect(404);
        (await service.Client.GetAsync("/scim/v2/Schemas")).StatusCode.ShouldBe(System.Net.HttpStatusCode.Unauthorized);
    }

    [Theory]
    [InlineData("/Users", """{"active":true}""", "invalidValue", "userName is required")]
    [InlineData("/Users", """{"userName":"ann\u202E@example.com"}""", "invalidValue", "U+202E")]
    [InlineData("/Users", """{"userName":7}""", "invalidValue", "userName must be a string")]
    [InlineData("/Users", """{"userName":"x","emails":"ann@example.com","active":{}}""", "invalidValue", "true or false")]
    [InlineData("/Users", """{"userName":"x","USERNAME":"y"}""", "invalidSyntax", "no duplicate attributes")]
    [InlineData("/Users", "[]", "invalidSyntax", "JSON object")]
    [InlineData("/Users", "{", "invalidSyntax", "not valid JSON")]
    [InlineData("/Groups", """{"displayName":"Sales  Team"}""", "invalidValue", "consecutive spaces")]
    [InlineData("/Groups", """{"displayName":" "}""", "invalidValue", "Rename the group")]
    [InlineData("/Groups", """{"displayName":"a group of nobody","members":[{"value":"7"}]}""", "invalidValue", "No user with ID '7'")]
    [InlineData("/Groups", """{"displayName":"a group of nobody","members":[{"value":"0199a1b2-c3d4-7e5f-8a9b-0c1d2e3f4a5b"}]}""", "invalidValue", "0199a1b2-c3d4-7e5f-8a9b-0c1d2e3f4a5b")]
    public async Task What_cannot_be_stored_is_refused_with_the_cause(string path, string body, string type, string cause)
    {
        var refused = (await directory.PostAsync(path, body)).Expect(400);
        refused.String("scimType").ShouldBe(type);
        refused.String("detail").ShouldContain(cause);
    }

    [Fact]
    public async Task Two_people_cannot_share_the_id_of_the_directory()
    {
        await directory.CreateUserAsync("ann-" + name, "ann" + name);
        var refused = (await directory.PostAsync("/Users", $$"""{"userName":"bob-{{name}}","externalId":"ann{{name}}"}""")).Expect(409);
        refused.String("detail").ShouldContain("objectId");
        (await directory.GetAsync($"/Users?filter=userName eq \"bob-{name}\"")).Json.GetProperty("totalResults").GetInt32().ShouldBe(0);
    }

    [Fact]
    public async Task Versions_protect_what_was_changed_meanwhile()
    {
        var id = await directory.CreateUserAsync(name);
        var read = (await directory.GetAsync("/Users/" + id)).Expect(200);
        read.ETag.ShouldBe(read.Json.GetProperty("meta").GetProperty("version").GetString());
        (await directory.GetAsync("/Users/" + id, ("If-None-Match", read.ETag!))).Expect(304);
        (await directory.PatchAsync("/Users/" + id, """{"op":"replace","path":"displayName","value":"New"}""")).Expect(200).ETag.ShouldNotBe(read.ETag);
        (await directory.SendAsync(HttpMethod.Delete, "/Users/" + id, null, ("If-Match", read.ETag!))).Expect(412);
        (await directory.GetAsync("/Users/" + id)).Expect(200);
    }

    [Fact]
    public async Task Lists_are_read_page_by_page()
    {
        for (var i = 0; i < 5; i++)
            await directory.CreateUserAsync($"{i}-{name}");
        var filter = Uri.EscapeDataString($"userName ew \"-{name}\"");
        var pages = new List<string>();
        for (var start = 1; start <= 5; start += 2)
        {
            var page = (await directory.GetAsync($"/Users?filter={filter}&startIndex={start}&count=2&attributes=userName")).Expect(200).Json;
            page.GetProperty("totalResults").GetInt32().ShouldBe(5);
            pages.AddRange(page.GetProperty("Resources").EnumerateArray().Select(user => user.GetProperty("userName").GetString()!));
            page.GetProperty("Resources")[0].EnumerateObject().Select(property => property.Name).ShouldBe(["schemas", "id", "userName"], ignoreOrder: true);
        }

        pages.ShouldBe(Enumerable.Range(0, 5).Select(i => $"{i}-{name}"));
        (await directory.GetAsync("/Users?count=0")).Expect(200).Json.GetProperty("Resources").GetArrayLength().ShouldBe(0);
        (await directory.GetAsync("/Users?count=100000")).Expect(200).Json.GetProperty("itemsPerPage").GetInt32().ShouldBeLessThanOrEqualTo(200);
        (await directory.GetAsync("/Users?count=many")).Expect(400);
        (await directory.GetAsync("/Users?filter=userName")).Expect(400).String("scimType").ShouldBe("invalidFilter");
    }

    private async Task<IEnumerable<string?>> MembersAsync(string group) =>
        (await directory.GetAsync("/Groups/" + group)).Expect(200).Json.GetProperty("members").EnumerateArray().Select(member => member.GetProperty("value").GetString());

    public sealed class Node : IAsyncLifetime
    {
        public Service Service { get; } = new("sqlite", null, ("Auth:Scim:Token", ScimClient.Token));

        public Task InitializeAsync() => Task.CompletedTask;

        public async Task DisposeAsync() => await Service.DisposeAsync();
    }
}
