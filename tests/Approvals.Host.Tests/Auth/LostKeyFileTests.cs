using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Approvals.Application.Health;
using Approvals.Application.Signing;
using Approvals.Host.Health;
using Approvals.Host.Operations.Commands;
using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Browsers;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Auth;

[Trait("Tier", "CI")]
public sealed class LostKeyFileTests : IDisposable
{
    private readonly string directory = Directory.CreateTempSubdirectory("approvals-lost-key-").FullName;
    private (string, string)[] database = [];

    public void Dispose() => Directory.Delete(directory, recursive: true);

    [Theory]
    [InlineData("sqlite", "KeyFile")]
    [InlineData("sqlite", "Certificate")]
    [InlineData("postgres", "KeyFile")]
    public async Task Server_logs_one_line_and_works_after_the_keys_are_discarded(string provider, string setting)
    {
        await UseDatabaseAsync(provider);
        string invitation, earlierKey;
        await using (var site = Start(NewSecret(setting)))
        {
            invitation = await site.InviteAsync("ann@example.com", ["approver"]);
            earlierKey = (await site.Host.Services.GetRequiredService<ReceiptKeys>().SignerAsync(default)).Public.Kid;
        }

        var replacement = NewSecret(setting);
        await using var restarted = Start(replacement);
        (await CheckAsync(restarted)).ShouldBe(CheckStatus.Failing);
        (await RunAsync(replacement, ExitCodes.Ok)).ShouldContain("users must sign in again");
        (await CheckAsync(restarted)).ShouldBe(CheckStatus.Ok);
        (await RunAsync(replacement, ExitCodes.Ok)).ShouldStartWith("Nothing to do.");

        using var ann = restarted.Host.Visitor();
        (await LocalSite.SubmitAsync(ann, invitation, ("password", LocalSite.Password))).Status.ShouldBe(303);
        (await ann.GetAsync("/settings")).Status.ShouldBe(200);
        var keys = restarted.Host.Services.GetRequiredService<ReceiptKeys>();
        (await keys.SignerAsync(default)).Public.Kid.ShouldNotBe(earlierKey);
        (await keys.PublicAsync(default)).Keys.ShouldContain(key => key.Kid == earlierKey);
        var log = await restarted.CallAsync(LocalSite.Operator, HttpMethod.Get, "/api/audit/admin?type=session-key.discarded");
        log.Json.GetProperty("items").GetArrayLength().ShouldBe(1);
        restarted.Host.Log.Where(line => line.Contains("key", StringComparison.OrdinalIgnoreCase))
            .Where(line => !line.Contains("The health check", StringComparison.Ordinal))
            .ShouldHaveSingleItem().ShouldContain("db discard-keys");
    }

    [Fact]
    public async Task Discarding_with_the_wrong_key_file_destroys_nothing_and_hides_no_later_loss()
    {
        await UseDatabaseAsync("sqlite");
        var original = NewSecret("KeyFile");
        string session;
        await using (var site = Start(original))
            session = ProtectorOf(site).Protect("session");

        (await RunAsync(NewSecret("KeyFile"), ExitCodes.Ok)).ShouldStartWith("Discarded session key");
        await using (var site = Start(original))
        {
            ProtectorOf(site).Unprotect(session).ShouldBe("session");
            (await CheckAsync(site)).ShouldBe(CheckStatus.Ok);
        }

        await using var afterLoss = Start(NewSecret("KeyFile"));
        (await CheckAsync(afterLoss)).ShouldBe(CheckStatus.Failing);
    }

    [Fact]
    public async Task Command_refuses_without_a_key_file_or_a_database()
    {
        var file = Path.Combine(directory, "missing.db");
        database = [("Database:ConnectionString", file)];
        (await RunAsync(("DataProtection:KeyFile", ""), ExitCodes.Failed)).ShouldContain("The database is empty");
        (await RunAsync(NewSecret("KeyFile"), ExitCodes.Failed)).ShouldContain("The database is empty");
        File.Exists(file).ShouldBeFalse();
        await UseDatabaseAsync("postgres");
        (await RunAsync(("DataProtection:KeyFile", ""), ExitCodes.Failed)).ShouldContain("nothing was discarded");
    }

    private static IDataProtector ProtectorOf(LocalSite site) => site.Host.Services.GetDataProtector("test");

    private async Task<CheckStatus> CheckAsync(LocalSite site)
    {
        var check = ServerChecks.For(Settings.Read(database)).Single(one => one.Code == "key-decryption");
        return (await site.Host.Services.GetRequiredService<HealthMonitor>().RefreshAsync(check, default)).Status;
    }

    private async Task UseDatabaseAsync(string provider)
    {
        var connection = provider == "sqlite" ? PreparedDatabase.OnSqlite(directory) : await PreparedDatabase.OnPostgresAsync();
        database = [("Database:Provider", provider), ("Database:ConnectionString", connection)];
    }

    private LocalSite Start((string, string) secret) =>
        new(BrowserTestHost.StartIn("Production", [.. database, secret, ("PublicUrl", LocalSite.PublicUrl)]));

    private async Task<string> RunAsync((string, string) secret, int exitCode)
    {
        using var output = new StringWriter();
        var code = await OperatorCommands.RunAsync(["db", "discard-keys"], () => Settings.Read([.. database, secret]), output, output);
        code.ShouldBe(exitCode, output.ToString());
        return output.ToString();
    }

    private (string, string) NewSecret(string setting)
    {
        var path = Path.Combine(directory, Path.GetRandomFileName());
        File.WriteAllBytes(path, setting == "KeyFile" ? RandomNumberGenerator.GetBytes(48) : NewCertificate());
        return ("DataProtection:" + setting, path);
    }

    private static byte[] NewCertificate()
    {
        using var key = RSA.Create(2048);
        var now = TimeProvider.System.GetUtcNow();
        using var certificate = new CertificateRequest("CN=approvals", key, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1)
            .CreateSelfSigned(now.AddDays(-1), now.AddDays(30));
        return certificate.Export(X509ContentType.Pkcs12);
    }
}
