using Approvals.Domain.Principals;
using Approvals.Host.Tests.Support;
using Approvals.Http.Authentication;
using Approvals.Http.Authentication.Tokens;
using Microsoft.IdentityModel.Tokens;

namespace Approvals.Host.Tests.Auth;

[Trait("Tier", "CI")]
public sealed class AuthorityTokenTests : IAsyncLifetime
{
    private readonly ManualTime time = new();
    private readonly Tokens tokens;
    private Authority authority = null!;
    private AuthenticationPipeline pipeline = null!;

    public AuthorityTokenTests() => tokens = new(time);

    public async Task InitializeAsync()
    {
        authority = await Authority.StartAsync();
        pipeline = new(time, new() { Jwt = new() { Authority = authority.Url } });
    }

    public async Task DisposeAsync()
    {
        await pipeline.DisposeAsync();
        await authority.DisposeAsync();
    }

    [Fact]
    public async Task Token_of_the_authority_identifies_its_subject() =>
        (await Validate(tokens.Signed("ann", by: authority.Rs256, issuer: authority.Issuer)))!.Self.ShouldBe(Principal.User("ann"));

    [Fact]
    public async Task Authority_keys_are_fetched_once_with_the_first_token()
    {
        authority.Fetches.ShouldBe(0);
        await Validate(tokens.Signed("ann", by: authority.Rs256, issuer: authority.Issuer));
        await Validate(tokens.Signed("bob", by: authority.Rs256, issuer: authority.Issuer));
        authority.Fetches.ShouldBe(1);
    }

    [Fact]
    public async Task Token_of_another_issuer_is_invalid() =>
        (await Validate(tokens.Signed(by: authority.Rs256, issuer: "https://elsewhere.example.com"))).ShouldBeNull();

    [Fact]
    public async Task Token_signed_with_the_public_key_as_HMAC_secret_is_invalid()
    {
        var forged = tokens.Signed(by: Tokens.Hs256(authority.PublicKeyPem()), issuer: authority.Issuer);
        (await Validate(forged)).ShouldBeNull();
    }

    [Fact]
    public async Task Signing_key_and_authority_key_each_validate_only_their_own_tokens()
    {
        await using var both = new AuthenticationPipeline(time, new() { Jwt = new() { Authority = authority.Url, SigningKey = Tokens.SecretBytes } });
        (await both.IdentifyAsync(tokens.Signed(by: authority.Rs256, issuer: authority.Issuer))).ShouldNotBeNull();
        (await both.IdentifyAsync(tokens.Signed())).ShouldNotBeNull();
        (await both.IdentifyAsync(tokens.Signed(by: Tokens.Hs256(authority.PublicKeyPem()), issuer: authority.Issuer))).ShouldBeNull();
    }

    [Fact]
    public async Task Token_signed_by_another_key_with_the_same_key_id_is_invalid()
    {
        using var rsa = System.Security.Cryptography.RSA.Create(2048);
        var stranger = new RsaSecurityKey(rsa) { KeyId = authority.Key.KeyId };
        (await Validate(tokens.Signed(by: new(stranger, SecurityAlgorithms.RsaSha256), issuer: authority.Issuer))).ShouldBeNull();
    }

    [Fact]
    public async Task New_authority_key_is_fetched_with_the_first_token_that_names_it()
    {
        (await Validate(tokens.Signed(by: authority.Rs256, issuer: authority.Issuer))).ShouldNotBeNull();
        authority.RotateKey();
        time.Advance(AuthorityKeys.Pause);
        (await Validate(tokens.Signed(by: authority.Rs256, issuer: authority.Issuer))).ShouldNotBeNull();
        authority.Fetches.ShouldBe(2);
    }

    [Fact]
    public async Task Unknown_key_ids_cause_only_one_fetch_from_the_authority()
    {
        using var rsa = System.Security.Cryptography.RSA.Create(2048);
        for (var i = 0; i < 20; i++)
        {
            var key = new RsaSecurityKey(rsa) { KeyId = $"made-up-{i}" };
            (await Validate(tokens.Signed(by: new(key, SecurityAlgorithms.RsaSha256), issuer: authority.Issuer))).ShouldBeNull();
        }

        authority.Fetches.ShouldBe(1);
    }

    [Fact]
    public async Task Authority_outage_makes_tokens_invalid_and_the_fetch_is_retried_after_a_pause()
    {
        authority.Broken = true;
        var token = tokens.Signed(by: authority.Rs256, issuer: authority.Issuer);
        (await Validate(token)).ShouldBeNull();
        authority.Broken = false;
        (await Validate(token)).ShouldBeNull("it is not asked again within the pause");
        time.Advance(AuthorityKeys.Pause);
        (await Validate(token)).ShouldNotBeNull();
    }

    [Fact]
    public async Task Known_authority_keys_stay_valid_during_an_outage()
    {
        await Validate(tokens.Signed(by: authority.Rs256, issuer: authority.Issuer));
        authority.Broken = true;
        time.Advance(AuthorityKeys.MaxAge + TimeSpan.FromMinutes(1));
        (await Validate(tokens.Signed(by: authority.Rs256, issuer: authority.Issuer))).ShouldNotBeNull();
    }

    private Task<Identity?> Validate(string token) => pipeline.IdentifyAsync(token);
}
