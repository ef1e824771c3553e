using Approvals.Host.Tests.Support;
using Approvals.Http.Addresses;

namespace Approvals.Host.Tests.Addresses;

public sealed class LinksTests
{
    private static readonly string[] Routes =
    [
        "/", "/approvals/{id}", "/approvals/{id}/{action}", "/approvals/batch", "/api/approvals", "/api/approvals/{id}", "/history", "/cluster", "/cluster/drain",
        "/r/{token}", "/docs", "/docs/errors", "/sign-in", "/sign-in/callback", "/assets/{name}", "/health/live", "/metrics",
    ];

    [Theory]
    [InlineData("https://corp.example/approvals/", "/approvals")]
    [InlineData("https://corp.example/approvals", "/approvals")]
    [InlineData("https://corp.example/tools/gate/", "/tools/gate")]
    [InlineData("https://corp.example/", "")]
    [InlineData("https://corp.example", "")]
    [InlineData(null, "")]
    public void PublicUrl_path_is_the_prefix_of_every_link(string? publicUrl, string expected)
    {
        var links = Of(publicUrl);
        links.Base.ShouldBe(expected);
        links.To("/history?q=a").ShouldBe(expected + "/history?q=a");
    }

    [Theory]
    // The proxy keeps the base path.
    [InlineData("/gate", "/gate/history", "/history")]
    [InlineData("/gate", "/gate/", "/")]
    [InlineData("/gate", "/gate", "/")]
    [InlineData("/gate", "/gate?tab=all", "/?tab=all")]
    [InlineData("/gate", "/GATE/history", "/history")]
    [InlineData("/gate", "/gate/unknown", "/unknown")]
    [InlineData("/tools/gate", "/tools/gate/api/approvals", "/api/approvals")]
    // The proxy removes the base path.
    [InlineData("/gate", "/history", "/history")]
    [InlineData("/gate", "/", "/")]
    [InlineData("/gate", "/gateway", "/gateway")]
    [InlineData("/tools/gate", "/api/approvals", "/api/approvals")]
    // The base path equals the beginning of a route of the service.
    [InlineData("/approvals", "/approvals", "/")]
    [InlineData("/approvals", "/approvals/", "/")]
    [InlineData("/approvals", "/approvals/history", "/history")]
    [InlineData("/approvals", "/approvals/approvals/0199a0a0-0000-7000-8000-000000000000", "/approvals/0199a0a0-0000-7000-8000-000000000000")]
    [InlineData("/approvals", "/approvals/0199a0a0-0000-7000-8000-000000000000", "/approvals/0199a0a0-0000-7000-8000-000000000000")]
    [InlineData("/approvals", "/approvals/0199a0a0-0000-7000-8000-000000000000/card?select", "/approvals/0199a0a0-0000-7000-8000-000000000000/card?select")]
    [InlineData("/approvals", "/approvals/batch", "/approvals/batch")]
    [InlineData("/approvals", "/approvals/approvals/batch", "/approvals/batch")]
    [InlineData("/approvals", "/approvals/api/approvals", "/api/approvals")]
    [InlineData("/approvals", "/api/approvals", "/api/approvals")]
    [InlineData("/approvals/prod", "/approvals/prod", "/")]
    [InlineData("/approvals/prod", "/approvals/prod/approvals/0199", "/approvals/0199")]
    [InlineData("/approvals/prod", "/approvals/0199", "/approvals/0199")]
    [InlineData("/cluster", "/cluster", "/cluster")]
    [InlineData("/cluster", "/cluster/", "/")]
    [InlineData("/cluster", "/cluster/cluster", "/cluster")]
    [InlineData("/cluster", "/cluster/drain", "/cluster/drain")]
    [InlineData("/cluster", "/cluster/cluster/drain", "/cluster/drain")]
    [InlineData("/r", "/r/abc", "/r/abc")]
    [InlineData("/r", "/r/r/abc", "/r/abc")]
    [InlineData("/docs", "/docs/errors", "/docs/errors")]
    [InlineData("/docs", "/docs/docs/errors", "/docs/errors")]
    [InlineData("/assets", "/assets/app.js", "/assets/app.js")]
    [InlineData("/assets", "/assets/assets/app.js", "/assets/app.js")]
    public void Request_path_is_resolved_whether_or_not_the_proxy_removes_the_base_path(string at, string asked, string expected) =>
        Of("https://corp.example" + at).RemoveBase(asked).ShouldBe(expected);

    [Theory]
    [InlineData("https://corp.example/?a=b", "PublicUrl must not include a query string, fragment, or user name.")]
    [InlineData("https://corp.example/approvals#x", "PublicUrl must not include a query string, fragment, or user name.")]
    [InlineData("https://ann:secret@corp.example/", "PublicUrl must not include a query string, fragment, or user name.")]
    [InlineData("https://corp.example/a//b", "PublicUrl must have a path that contains only letters, digits, '-', '.', '_', and '~', separated by single slashes.")]
    [InlineData("https://corp.example/a;b", "PublicUrl must have a path that contains only letters, digits, '-', '.', '_', and '~', separated by single slashes.")]
    [InlineData("https://corp.example/größe", "PublicUrl must have a path that contains only letters, digits, '-', '.', '_', and '~', separated by single slashes.")]
    [InlineData("https://corp.example/a%2Fb", "PublicUrl must have a path that contains only letters, digits, '-', '.', '_', and '~', separated by single slashes.")]
    [InlineData("https://corp.example/API/", "PublicUrl must not use the path /api, which is reserved for the API.")]
    [InlineData("ftp://corp.example/", "PublicUrl is not an absolute http or https URL.")]
    [InlineData("/approvals", "PublicUrl is not an absolute http or https URL.")]
    [InlineData("corp.example/approvals", "PublicUrl is not an absolute http or https URL.")]
    public void Configuration_error_names_an_invalid_PublicUrl(string publicUrl, string fault) =>
        Settings.Faults(("PublicUrl", publicUrl)).ShouldBe([fault]);

    private static Links Of(string? publicUrl) => new(publicUrl is null ? null : new Uri(publicUrl), () => Routes);
}
