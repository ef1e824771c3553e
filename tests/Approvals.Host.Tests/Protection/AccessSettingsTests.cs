using Approvals.Host.Health;
using Approvals.Host.Tests.Health;
using Xunit.Abstractions;

namespace Approvals.Host.Tests.Protection;

[Trait("Tier", "CI")]
public sealed class AccessSettingsTests(ITestOutputHelper output)
{
    private const string Entries =
        "SELECT group_concat(payload, ' ' ORDER BY position) FROM admin_log WHERE type = 'settings.changed' AND subject LIKE '%Auth'";

    [Fact]
    public async Task Changed_secret_is_logged_without_its_value()
    {
        var (first, second) = (new string('q', 40), new string('z', 40));
        await using var server = new CheckedSite(ServerChecks.All[0], output);
        await server.StartAsync(("Auth:Scim:Token", first));
        var before = await server.Site.SqlAsync(Entries);
        await server.StartAsync();
        (await server.Site.SqlAsync(Entries)).ShouldBe(before);

        await server.StartAsync(("Auth:Scim:Token", second));

        var logged = (string)(await server.Site.SqlAsync(Entries))!;
        logged.ShouldContain("\"auth:scim:token\":\"(secret, version 2)\"");
        foreach (var secret in new[] { first, second, CheckedSite.Key, Testing.Tokens.SigningKey })
            logged.ShouldNotContain(secret);
    }
}
