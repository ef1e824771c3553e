using System.Buffers.Binary;
using Approvals.Http.Authentication.Passwords;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Accounts;

/// <summary>Tests the hasher that the server registers. The other in-process tests replace it with a cheap one.</summary>
[Trait("Tier", "CI")]
public sealed class PasswordHashTests
{
    /// <summary>An ASP.NET Core Identity hash starts with a format byte, the ID of the hash function and the iteration count.</summary>
    private const int FunctionOffset = 1, IterationsOffset = 5;

    private const int Sha512 = 2;

    [Fact]
    public void Password_is_hashed_with_the_recommended_work_factor_and_only_that_password_verifies()
    {
        using var services = new ServiceCollection().AddLocalAccounts().BuildServiceProvider();
        var hashes = services.GetRequiredService<PasswordHashes>();

        var stored = hashes.Hash(LocalSite.Password);

        var bytes = Convert.FromBase64String(stored.Hash);
        BinaryPrimitives.ReadInt32BigEndian(bytes.AsSpan(FunctionOffset)).ShouldBe(Sha512);
        BinaryPrimitives.ReadInt32BigEndian(bytes.AsSpan(IterationsOffset)).ShouldBeGreaterThanOrEqualTo(210_000);
        hashes.Verify(LocalSite.Password, stored).ShouldBeTrue();
        hashes.Verify(LocalSite.OtherPassword, stored).ShouldBeFalse();
    }
}
