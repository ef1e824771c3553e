using System.Text.Json.Nodes;
using Approvals.Api.Scim;

namespace Approvals.Host.Tests.Scim;

/// <summary>The operations that Entra and Okta document, in their spelling.</summary>
public sealed class ScimPatchTests
{
    private const string Work = """{"value":"ann@example.com","type":"work","primary":true}""";

    [Theory]
    // Entra, without the flag aadOptscim062020.
    [InlineData("""{"op":"Replace","path":"active","value":"False"}""", "active", "false")]
    [InlineData("""{"op":"Add","path":"displayName","value":"Babs"}""", "displayName", "\"Babs\"")]
    [InlineData("""{"op":"Replace","path":"emails[type eq \"work\"].value","value":"new@example.com"}""", "emails", """[{"value":"new@example.com","type":"work","primary":true}]""")]
    [InlineData("""{"op":"Add","path":"emails[type eq \"other\"].value","value":"b@example.com"}""", "emails", $$"""[{{Work}},{"type":"other","value":"b@example.com"}]""")]
    [InlineData("""{"op":"Replace","path":"name.givenName","value":"Eve"}""", "name", """{"familyName":"Lee","givenName":"Eve"}""")]
    [InlineData("""{"op":"Remove","path":"name.familyName"}""", "name", """{"givenName":"Ann"}""")]
    // Entra, with the flag.
    [InlineData("""{"op":"replace","value":{"displayName":"Bjfe","name.givenName":"Kkom","urn:ietf:params:scim:schemas:extension:enterprise:2.0:User:employeeNumber":"7"}}""", "name", """{"familyName":"Lee","givenName":"Kkom"}""")]
    // Okta.
    [InlineData("""{"op":"replace","value":{"active":false}}""", "active", "false")]
    [InlineData("""{"op":"replace","value":{"id":"7","displayName":"Ann Lee"}}""", "displayName", "\"Ann Lee\"")]
    // Others.
    [InlineData("""{"op":"replace","path":"urn:ietf:params:scim:schemas:core:2.0:User:userName","value":"eve"}""", "userName", "\"eve\"")]
    [InlineData("""{"op":"add","path":"emails","value":[{"value":"b@example.com","primary":true}]}""", "emails", """[{"value":"ann@example.com","type":"work","primary":false},{"value":"b@example.com","primary":true}]""")]
    [InlineData("""{"op":"add","path":"emails","value":{"value":"ann@example.com","type":"work","primary":true}}""", "emails", $"[{Work}]")]
    [InlineData("""{"op":"replace","path":"emails","value":[{"value":"b@example.com"}]}""", "emails", """[{"value":"b@example.com"}]""")]
    [InlineData("""{"op":"remove","path":"emails[type eq \"work\"]"}""", "emails", null)]
    [InlineData("""{"op":"remove","path":"emails[type eq \"fax\"]"}""", "emails", $"[{Work}]")]
    [InlineData("""{"op":"remove","path":"emails","value":[{"value":"ann@example.com"}]}""", "emails", null)]
    [InlineData("""{"op":"add","path":"name","value":{"middleName":"B"}}""", "name", """{"familyName":"Lee","givenName":"Ann","middleName":"B"}""")]
    [InlineData("""{"op":"replace","path":"displayName","value":null}""", "displayName", null)]
    [InlineData("""{"op":"add","path":"phoneNumbers[type eq \"work\"].value","value":"5555"}""", "phoneNumbers", null)]
    [InlineData("""{"op":"replace","path":"id","value":"8"}""", "id", null)]
    public void Operation_changes_the_attribute(string operation, string attribute, string? expected)
    {
        var user = Patched(operation);
        user[attribute]?.ToJsonString().ShouldBe(expected is null ? null : JsonNode.Parse(expected)!.ToJsonString());
    }

    [Fact]
    public void Operations_apply_in_their_order() => Patched(
        """{"op":"replace","path":"displayName","value":"One"},{"op":"remove","path":"displayName"},{"op":"add","path":"displayName","value":"Two"}""")["displayName"]!.GetValue<string>().ShouldBe("Two");

    [Theory]
    [InlineData("""{"op":"move","path":"displayName","value":"x"}""", "invalidSyntax")]
    [InlineData("""{"path":"displayName","value":"x"}""", "invalidSyntax")]
    [InlineData("""{"op":"remove"}""", "noTarget")]
    [InlineData("""{"op":"replace","value":"x"}""", "invalidValue")]
    [InlineData("""{"op":"replace","path":"emails[type","value":"x"}""", "invalidPath")]
    [InlineData("""{"op":"replace","path":"displayName[type eq \"x\"]","value":"x"}""", "invalidPath")]
    [InlineData("""{"op":"replace","path":"active","value":"perhaps"}""", "invalidValue")]
    [InlineData("""{"op":"replace","path":"userName","value":7}""", "invalidValue")]
    [InlineData("""{"op":"replace","path":"emails[type sw \"h\" and type eq \"fax\"].value","value":"x"}""", "noTarget")]
    public void Operation_that_cannot_be_applied_is_refused(string operation, string type) => Should.Throw<ScimException>(() => Patched(operation)).Type.ShouldBe(type);

    private static JsonObject Patched(string operations)
    {
        var user = ScimSchema.User.Clean(Parse($$"""{"userName":"ann","active":true,"name":{"familyName":"Lee","givenName":"Ann"},"emails":[{{Work}}]}"""));
        ScimPatch.Apply(user, ScimSchema.User, ScimOperation.ReadAll(Parse($$"""{"Operations":[{{operations}}]}""")));
        return user;
    }

    private static JsonObject Parse(string json) => JsonNode.Parse(json, ScimSchema.AnyCase)!.AsObject();
}
