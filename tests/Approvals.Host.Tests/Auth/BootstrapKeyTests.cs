using Approvals.Application;
using Approvals.Application.Keys;
using Approvals.Application.Lifecycle;
using Approvals.Host.Auth;
using Approvals.Host.Tests.Support;
using Approvals.Http.Authentication;
using Approvals.Http.Authentication.ApiKeys;
using Microsoft.Extensions.Hosting.Internal;
using Microsoft.Extensions.Logging.Abstractions;

namespace Approvals.Host.Tests.Auth;

public sealed class BootstrapKeyTests : IDisposable
{
    private readonly FakeApiKeyStore store = new(new Testing.MemoryAccessStore());
    private readonly ManualTime time = new();
    private readonly StringWriter output = new();
    private readonly DrainState drain = new();

    public void Dispose()
    {
        output.Dispose();
        drain.Dispose();
    }

    [Fact]
    public async Task First_start_without_any_api_key_prints_one_operator_key()
    {
        await StartAsync("Production");
        var secret = output.ToString().Trim().Split(' ')[^1];
        var key = store.Keys[TokenDigest.Of(secret).ToHex()];
        key.Roles.ShouldBe(["operator"]);
        key.ExpiresAt.ShouldBe(time.GetUtcNow() + BootstrapKey.Lifetime);
        await StartAsync("Production");
        output.ToString().Split("ak_").Length.ShouldBe(2);
    }

    [Fact]
    public async Task Development_or_a_configured_api_key_prevents_the_bootstrap_key()
    {
        await StartAsync("Development");
        await StartAsync("Production", new ApiKeyOptions { Digest = new byte[32], Self = Domain.Principals.Principal.Service("ci"), Groups = [], Roles = Domain.Principals.Roles.Operator });
        output.ToString().ShouldBeEmpty();
        store.Keys.ShouldBeEmpty();
    }

    private async Task StartAsync(string environment, params ApiKeyOptions[] configured)
    {
        var readiness = new Readiness(new FakeReader(), drain);
        readiness.MarkSchemaPrepared();
        using var bootstrap = new BootstrapKey(
            new AuthOptions { ApiKeys = configured }, store, readiness, new HostingEnvironment { EnvironmentName = environment },
            new BackgroundLoop(time, NullLogger<BackgroundLoop>.Instance), time, output, NullLogger<BootstrapKey>.Instance);
        await bootstrap.StartAsync(default);
        await bootstrap.ExecuteTask!;
    }
}
