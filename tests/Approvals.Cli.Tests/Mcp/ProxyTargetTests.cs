using Approvals.Cli.Mcp;

namespace Approvals.Cli.Tests.Mcp;

public sealed class ProxyTargetTests
{
    private const int DigestLength = 19;

    [Theory]
    [InlineData("npx -y @modelcontextprotocol/server-filesystem /srv", "npx -y @modelcontextprotocol/server-filesystem /srv")]
    [InlineData("db-server postgres://app:hunter2@staging:5432/orders?sslmode=require", "db-server postgres://staging:5432/orders")]
    [InlineData("db-server --dsn=app:hunter2@tcp(staging)/orders", "db-server --dsn=tcp(staging)/orders")]
    [InlineData("db-server --password hunter2 --host staging", "db-server --password *** --host staging")]
    [InlineData("db-server --password \"two words\" staging", "db-server --password *** staging")]
    [InlineData("db-server --api-key=hunter2 -phunter2 staging", "db-server --api-key=*** -p*** staging")]
    [InlineData("db-server \"Host=staging;Password=two words\"", "db-server Host=staging;Password=***")]
    [InlineData("docker run -e PGPASSWORD=hunter2 db-server", "docker run -e PGPASSWORD=*** db-server")]
    [InlineData("sh -c \"db-server --token hunter2 staging\"", "sh -c db-server --token *** staging")]
    [InlineData("mcp-remote https://example.com/mcp -H \"X-Access: hunter2\"", "mcp-remote https://example.com/mcp -H ***")]
    [InlineData("https://example.com/mcp?access=hunter2#part", "https://example.com/mcp")]
    [InlineData("https://example.com:8443/@team/mcp?user=a@b&access=hunter2", "https://example.com:8443/@team/mcp")]
    [InlineData("db-server postgres://app:a/b?c@staging/orders", "db-server postgres://staging/orders")]
    [InlineData("https://example.com/s/a1b2c3d4e5f6a7b8c9d0/mcp", "https://example.com/s/***/mcp")]
    public void Name_is_readable_and_contains_no_credentials(string proxy, string readable)
    {
        var name = ProxyTarget.NameOf(proxy, "hunter2", "/work");
        name[..^DigestLength].ShouldBe(readable);
        name[^DigestLength..].ShouldMatch(@"^ \([0-9a-f]{16}\)$");
    }

    [Fact]
    public void Digest_distinguishes_targets_that_read_the_same()
    {
        ProxyTarget.NameOf("./server --token a", null, "/work").ShouldNotBe(ProxyTarget.NameOf("./server --token b", null, "/work"));
        ProxyTarget.NameOf("./server", null, "/staging").ShouldNotBe(ProxyTarget.NameOf("./server", null, "/production"));
        ProxyTarget.NameOf("https://example.com/mcp?db=a", null, "/work").ShouldNotBe(ProxyTarget.NameOf("https://example.com/mcp?db=b", null, "/work"));
        ProxyTarget.NameOf("https://example.com/mcp", "a", "/work").ShouldNotBe(ProxyTarget.NameOf("https://example.com/mcp", "b", "/work"));
    }

    [Fact]
    public void Restarted_proxy_has_the_same_name()
    {
        ProxyTarget.NameOf("./server", null, "/work").ShouldBe(ProxyTarget.NameOf("./server", null, "/work"));
        ProxyTarget.NameOf("https://example.com/mcp", "a", "/one").ShouldBe(ProxyTarget.NameOf("https://example.com/mcp", "a", "/two"));
    }

    [Fact]
    public void Long_command_keeps_its_program_and_its_last_arguments()
    {
        var name = ProxyTarget.NameOf($"db-server {string.Concat(Enumerable.Repeat("--verbose ", 40))}staging", null, "/work");
        name.Length.ShouldBeLessThanOrEqualTo(160);
        name.ShouldMatch(@"^db-server .*….* staging \(");
    }
}
