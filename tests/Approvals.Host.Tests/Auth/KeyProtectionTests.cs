using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Approvals.Application.Signing;
using Approvals.Host.Auth.Sessions;
using Approvals.Host.Tests.Support.Services;
using Approvals.Storage;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Auth;

/// <summary>The keys of sessions and receipts in the database, encrypted with a key file or a certificate.</summary>
public sealed class KeyProtectionTests : IDisposable
{
    private readonly string directory = Directory.CreateTempSubdirectory("approvals-keys-").FullName;

    public void Dispose() => Directory.Delete(directory, recursive: true);

    [Theory]
    [Trait("Tier", "CI")]
    [InlineData("KeyFile")]
    [InlineData("Certificate")]
    public async Task Session_keys_are_encrypted_in_the_database_and_readable_after_a_restart(string setting)
    {
        (string, string)[] settings = setting == "KeyFile"
            ? [("DataProtection:KeyFile", Written("key", RandomNumberGenerator.GetBytes(48)))]
            : [("DataProtection:Certificate", Written("keys.pfx", NewCertificate("secret"))), ("DataProtection:CertificatePassword", "secret")];
        var database = $"Data Source={Path.Combine(directory, "approvals.db")}";
        string protectedText;
        await using (var first = new Service("sqlite", database, settings))
        {
            _ = first.Client;
            protectedText = ProtectorOf(first.Services).Protect("session");
            var keys = await first.Services.GetRequiredService<IProtectionKeys>().AllAsync(CancellationToken.None);
            keys.ShouldNotBeEmpty();
            keys.ShouldAllBe(key => key.Contains("encryptedSecret") && !key.Contains("<masterKey"));
        }

        await using (var second = SessionsWith(database, settings))
            ProtectorOf(second).Unprotect(protectedText).ShouldBe("session");

        await using var other = SessionsWith(database, ("DataProtection:KeyFile", Written("other", RandomNumberGenerator.GetBytes(48))));
        Should.Throw<CryptographicException>(() => ProtectorOf(other).Unprotect(protectedText));
    }

    [Fact]
    public void Invalid_key_file_or_certificate_is_a_configuration_error()
    {
        var brief = Written("brief", [1, 2, 3]);
        Support.Settings.Faults(("DataProtection:KeyFile", brief)).ShouldHaveSingleItem().ShouldStartWith($"DataProtection:KeyFile points to '{brief}', which is shorter than 32 bytes");
        Support.Settings.Faults(("DataProtection:KeyFile", "/nowhere")).ShouldBe(["DataProtection:KeyFile points to '/nowhere', which cannot be read. Check the path and the file permissions."]);
        Support.Settings.Faults(("DataProtection:Certificate", brief)).ShouldHaveSingleItem().ShouldStartWith($"DataProtection:Certificate points to '{brief}', which cannot be read");
        var certificate = Written("keys.pfx", NewCertificate("secret"));
        Support.Settings.Faults(("DataProtection:Certificate", certificate), ("DataProtection:CertificatePassword", "wrong")).ShouldHaveSingleItem().ShouldNotContain("wrong");
    }

    private static IDataProtector ProtectorOf(IServiceProvider services) => services.GetRequiredService<IDataProtectionProvider>().CreateProtector("test");

    /// <summary>What a service that starts with these settings registers for its sessions, without the rest of it.</summary>
    private static ServiceProvider SessionsWith(string database, params (string Key, string Value)[] settings)
    {
        var read = Support.Settings.Read([("Database:ConnectionString", database), .. settings]);
        return new ServiceCollection().AddLogging().AddStorage(read.Database).AddKeyProtection(read).BuildServiceProvider();
    }

    private string Written(string name, byte[] content)
    {
        var path = Path.Combine(directory, name);
        File.WriteAllBytes(path, content);
        return path;
    }

    private static byte[] NewCertificate(string password)
    {
        using var key = RSA.Create(2048);
        using var certificate = new CertificateRequest("CN=approvals", key, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1)
            .CreateSelfSigned(TimeProvider.System.GetUtcNow().AddDays(-1), TimeProvider.System.GetUtcNow().AddDays(30));
        return certificate.Export(X509ContentType.Pkcs12, password);
    }
}
