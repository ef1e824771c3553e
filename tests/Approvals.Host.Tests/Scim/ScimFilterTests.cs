using System.Text.Json.Nodes;
using Approvals.Api.Scim;

namespace Approvals.Host.Tests.Scim;

public sealed class ScimFilterTests
{
    private static readonly JsonObject Ann = JsonNode.Parse(
        """
        {"id":"7A","userName":"Ann@example.com","externalId":"x1","active":true,"name":{"familyName":"O'Neil","givenName":"Zoe\u0301"},
         "emails":[{"type":"work","value":"ann@example.com","primary":true},{"type":"home","value":"ann@home.example"}],
         "meta":{"lastModified":"2026-05-04T03:02:01.000Z"}}
        """,
        ScimSchema.AnyCase)!.AsObject();

    [Theory]
    [InlineData("userName eq \"ann@example.com\"", true)]
    [InlineData("USERNAME Eq \"ANN@EXAMPLE.COM\"", true)]
    [InlineData("urn:ietf:params:scim:schemas:core:2.0:User:userName sw \"ann\"", true)]
    [InlineData("externalId eq x1", true)]
    [InlineData("externalId eq \"X1\"", false)]
    [InlineData("id eq \"7a\"", false)]
    [InlineData("active eq true and userName co \"@example\"", true)]
    [InlineData("active eq false or userName ew \".com\"", true)]
    [InlineData("not (active eq true)", false)]
    [InlineData("not (active eq false) and (userName eq \"bob\" or emails pr)", true)]
    [InlineData("userName eq \"bob\" or userName eq \"ann@example.com\" and active eq false", false)]
    [InlineData("title pr", false)]
    [InlineData("title eq null", true)]
    [InlineData("title ne \"Chief\"", true)]
    [InlineData("emails[type eq \"work\"].value eq \"ann@example.com\"", true)]
    [InlineData("emails[type eq \"work\"].value eq \"ann@home.example\"", false)]
    [InlineData("emails[type eq \"home\" and value co \"home\"]", true)]
    [InlineData("emails eq \"ann@home.example\"", true)]
    [InlineData("emails.type eq \"fax\"", false)]
    [InlineData("name.familyName eq \"o'neil\"", true)]
    [InlineData("name.givenName eq \"ZO\u00c9\"", true)]
    [InlineData("meta.lastModified gt \"2026-05-04T02:00:00Z\"", true)]
    [InlineData("meta.lastModified lt \"2026-05-04T02:00:00+02:00\"", false)]
    [InlineData("urn:ietf:params:scim:schemas:extension:enterprise:2.0:User:department eq \"Sales\"", false)]
    public void Filter_selects_as_the_standard_says(string filter, bool matches) => ScimFilter.Parse(filter).Matches(Ann).ShouldBe(matches);

    [Theory]
    [InlineData("")]
    [InlineData("userName")]
    [InlineData("userName is \"ann\"")]
    [InlineData("userName eq")]
    [InlineData("userName eq \"ann")]
    [InlineData("userName eq \"ann\" and")]
    [InlineData("(userName eq \"ann\"")]
    [InlineData("userName eq \"ann\")")]
    [InlineData("emails[type eq \"work\"")]
    [InlineData("userName eq \"\\x\"")]
    [InlineData("not userName eq \"ann\"")]
    public void What_is_no_filter_is_refused(string text) => Should.Throw<ScimException>(() => ScimFilter.Parse(text)).Type.ShouldBe("invalidFilter");

    [Fact]
    public void Nested_and_long_filters_are_refused_before_they_cost_anything()
    {
        Should.Throw<ScimException>(() => ScimFilter.Parse(new string('(', 1_000))).Message.ShouldContain("levels");
        Should.Throw<ScimException>(() => ScimFilter.Parse("userName eq \"" + new string('a', 10_000))).Message.ShouldContain("characters");
    }
}
