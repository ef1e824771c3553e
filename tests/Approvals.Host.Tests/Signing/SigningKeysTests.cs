using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Approvals.Api.Redeeming;
using Approvals.Application.Journal;
using Approvals.Application.Signing;
using Approvals.Host.Auth.Sessions;
using Approvals.Host.Tests.Support;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.DataProtection.KeyManagement;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;

namespace Approvals.Host.Tests.Signing;

[Trait("Tier", "CI")]
public sealed class SigningKeysTests : IDisposable
{
    private readonly ManualTime time = new();
    private readonly FakeSigningKeyStore store = new();
    private readonly EphemeralDataProtectionProvider protection = new();
    private readonly ReceiptKeys one;
    private readonly ReceiptKeys two;

    public SigningKeysTests() => (one, two) = (KeysWith(protection), KeysWith(protection));

    public void Dispose()
    {
        one.Dispose();
        two.Dispose();
    }

    [Fact]
    public async Task Nodes_that_start_at_the_same_time_share_one_signing_key()
    {
        await Task.WhenAll(one.RenewAsync(default), two.RenewAsync(default));
        var key = (await one.SignerAsync(default)).Public;
        (await two.SignerAsync(default)).Public.ShouldBe(key);
        (await two.PublicAsync(default)).Keys.ShouldHaveSingleItem().ShouldBe(key);
        store.Rows.ShouldHaveSingleItem().PrivateKey.ShouldNotContain(key.X!);
    }

    [Fact]
    public async Task Signing_key_id_is_its_JWK_thumbprint()
    {
        await one.RenewAsync(default);
        var key = (await one.SignerAsync(default)).Public;
        var members = JsonSerializer.SerializeToUtf8Bytes(new { crv = key.Crv, kty = key.Kty, x = key.X, y = key.Y });
        key.Kid.ShouldBe(System.Buffers.Text.Base64Url.EncodeToString(SHA256.HashData(members)));
    }

    [Fact]
    public async Task New_signing_key_is_published_one_day_before_its_use_and_old_keys_stay_published()
    {
        await one.RenewAsync(default);
        var first = (await one.SignerAsync(default)).Public.Kid;
        time.Advance(SigningKeys.Lifetime - SigningKeys.Overlap - TimeSpan.FromSeconds(1));
        await one.RenewAsync(default);
        store.Rows.ShouldHaveSingleItem();
        time.Advance(TimeSpan.FromSeconds(1));
        await one.RenewAsync(default);
        await two.RenewAsync(default);
        var keys = (await two.PublicAsync(default)).Keys;
        keys.Select(key => key.Kid).ShouldBe([first, keys[1].Kid]);
        (await one.SignerAsync(default)).Public.Kid.ShouldBe(first);
        time.Advance(SigningKeys.Overlap);
        (await one.SignerAsync(default)).Public.Kid.ShouldBe(keys[1].Kid);
        (await two.SignerAsync(default)).Public.Kid.ShouldBe(keys[1].Kid);
        (await two.PublicAsync(default)).Keys.ShouldBe(keys);
    }

    [Fact]
    public async Task Lost_private_key_is_replaced_and_the_old_public_key_stays_published()
    {
        await one.RenewAsync(default);
        using var other = KeysWith(new EphemeralDataProtectionProvider());
        await Should.ThrowAsync<JournalUnavailableException>(other.SignerAsync(default));
        await other.RenewAsync(default);
        (await other.SignerAsync(default)).Generation.ShouldBe(2);
        (await other.PublicAsync(default)).Keys.Count.ShouldBe(2);
    }

    [Fact]
    public async Task Signing_keys_that_were_read_stay_usable_during_a_database_outage()
    {
        await one.RenewAsync(default);
        time.Advance(TimeSpan.FromHours(1));
        store.Failure = new JournalUnavailableException("away");
        (await one.SignerAsync(default)).CanSign.ShouldBeTrue();
        (await one.PublicAsync(default)).Keys.ShouldHaveSingleItem();
        await Should.ThrowAsync<JournalUnavailableException>(two.PublicAsync(default));
    }

    [Fact]
    public async Task First_token_key_is_created_when_the_key_set_is_read()
    {
        using var keys = TokenKeysWith("a key file of the tests with more than 32 bytes");
        (await keys.KnownAsync(default)).ShouldBeEmpty();
        var published = (await keys.PublicAsync(default)).Keys.ShouldHaveSingleItem();
        (await keys.SignerAsync(default)).Public.ShouldBe(published);
    }

    [Fact]
    public async Task Token_key_leaves_the_key_set_an_hour_after_it_last_signed()
    {
        using var keys = TokenKeysWith("a key file of the tests with more than 32 bytes");
        await keys.RenewAsync(default);
        var first = (await keys.SignerAsync(default)).Public;
        time.Advance(SigningKeys.Lifetime - SigningKeys.Overlap);
        await keys.RenewAsync(default);
        time.Advance(SigningKeys.Overlap);
        (await keys.SignerAsync(default)).Public.ShouldNotBe(first);
        time.Advance(TimeSpan.FromMinutes(59));
        (await keys.PublicAsync(default)).Keys.Count.ShouldBe(2);
        (await keys.SignerAsync(first.Kid, default)).Public.ShouldBe(first);
        time.Advance(TimeSpan.FromMinutes(1));
        (await keys.PublicAsync(default)).Keys.ShouldHaveSingleItem().ShouldNotBe(first);
    }

    [Fact]
    public async Task Token_key_is_encrypted_with_the_key_file_itself_and_replaced_when_that_is_another()
    {
        using var keys = TokenKeysWith("a key file of the tests with more than 32 bytes");
        await keys.RenewAsync(default);
        (await keys.SignerAsync(default)).Public.ShouldSatisfyAllConditions(key => key.Alg.ShouldBe("RS256"), key => key.N!.Length.ShouldBe(342), key => key.X.ShouldBeNull());
        store.Rows.ShouldHaveSingleItem().PrivateKey.ShouldStartWith("<encryptedKey");

        using var same = TokenKeysWith("a key file of the tests with more than 32 bytes");
        (await same.SignerAsync(default)).Generation.ShouldBe(1);
        foreach (var secret in new[] { "another key file of the tests, as long", null })
        {
            using var other = TokenKeysWith(secret);
            await Should.ThrowAsync<JournalUnavailableException>(other.SignerAsync(store.Rows[0].KeyId, default));
            await other.RenewAsync(default);
            (await other.SignerAsync(default)).Generation.ShouldBe(store.Rows.Count);
        }
    }

    private ReceiptKeys KeysWith(IDataProtectionProvider provider) => new(store, provider, time, NullLogger<ReceiptKeys>.Instance);

    /// <param name="secret">The content of the key file; null: none, as in Development.</param>
    private TokenKeys TokenKeysWith(string? secret)
    {
        var encryption = secret is null ? null : new KeyFileEncryption(Encoding.UTF8.GetBytes(secret));
        var services = new ServiceCollection();
        if (encryption is not null)
            services.AddSingleton(encryption);
        return new TokenKeys(
            store, Options.Create(new KeyManagementOptions { XmlEncryptor = encryption }), protection, services.BuildServiceProvider(), time, NullLogger<TokenKeys>.Instance);
    }

    private sealed class FakeSigningKeyStore : ISigningKeyStore
    {
        private readonly Lock gate = new();

        public List<SigningKeyRow> Rows { get; } = [];

        public Exception? Failure { get; set; }

        public Task<IReadOnlyList<SigningKeyRow>> AllAsync(SigningKeyUse use, CancellationToken cancellationToken)
        {
            if (Failure is not null)
                throw Failure;
            lock (gate)
                return Task.FromResult<IReadOnlyList<SigningKeyRow>>([.. Rows]);
        }

        public Task AddAsync(SigningKeyUse use, SigningKeyRow key, CancellationToken cancellationToken)
        {
            lock (gate)
            {
                if (!Rows.Exists(row => row.Generation == key.Generation))
                    Rows.Add(key);
            }

            return Task.CompletedTask;
        }
    }
}
