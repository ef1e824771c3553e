using System.Text;
using Approvals.Domain.Principals;
using Approvals.Host.Tests.Support;
using Approvals.Http.Authentication;
using Approvals.Http.Authentication.Tokens;
using Microsoft.IdentityModel.Tokens;

namespace Approvals.Host.Tests.Auth;

public sealed class SigningKeyTokenTests
{
    private readonly ManualTime time = new();
    private readonly Tokens tokens;

    public SigningKeyTokenTests() => tokens = new(time);

    [Fact]
    public async Task Token_signed_with_the_key_identifies_its_subject_with_groups_and_roles()
    {
        var identity = await Validate(tokens.Signed(
            "Ann@Example.com", claims: [("groups", new[] { "Security", "legal" }), ("roles", new[] { "approver", "requester", "emperor" })]));
        identity!.Self.ShouldBe(Principal.User("ann@example.com"));
        identity.Groups.ShouldBe([Principal.Group("security"), Principal.Group("legal")], ignoreOrder: true);
        identity.Roles.ShouldBe(Roles.Approver | Roles.Requester);
    }

    [Fact]
    public async Task Groups_and_roles_may_be_single_strings()
    {
        var identity = await Validate(tokens.Signed(claims: [("groups", "security"), ("roles", "operator")]));
        identity!.Groups.ShouldBe([Principal.Group("security")]);
        identity.Roles.ShouldBe(Roles.Operator);
    }

    [Fact]
    public async Task Invalid_group_name_is_ignored_and_the_other_groups_are_kept()
    {
        var identity = await Validate(tokens.Signed(claims: [("groups", new[] { "two  words", "", "legal" })]));
        identity!.Groups.ShouldBe([Principal.Group("legal")]);
    }

    [Fact]
    public async Task Token_without_groups_and_roles_has_none()
    {
        var identity = await Validate(tokens.Signed());
        identity!.Groups.ShouldBeEmpty();
        identity.ShowsGroups.ShouldBeFalse("the token says nothing about groups");
        identity.Roles.ShouldBe(Roles.None);
    }

    [Theory]
    [InlineData("two  words")]
    [InlineData("")]
    [InlineData("line\nbreak")]
    [InlineData(42)]
    public async Task Token_with_an_invalid_subject_is_invalid(object name) => (await Validate(tokens.Signed(name))).ShouldBeNull();

    [Fact]
    public async Task Subject_is_normalized_to_one_spelling() =>
        (await Validate(tokens.Signed("Jose\u0301@example.com")))!.Self.ShouldBe(Principal.User("jos\u00e9@example.com"));

    [Fact]
    public async Task Name_may_come_from_the_configured_claim()
    {
        var options = new JwtOptions { SigningKey = Tokens.SecretBytes, NameClaim = "email" };
        (await Validate(tokens.Signed("4711", claims: [("email", "bob@example.com")]), options))!.Self.ShouldBe(Principal.User("bob@example.com"));
        (await Validate(tokens.Signed("4711"), options)).ShouldBeNull();
    }

    [Fact]
    public async Task Token_with_an_unverified_email_is_invalid()
    {
        var options = new JwtOptions { SigningKey = Tokens.SecretBytes, NameClaim = "email" };
        var token = tokens.Signed("4711", claims: [("email", "bob@example.com"), ("email_verified", false)]);
        (await Validate(token, options)).ShouldBeNull();
    }

    [Fact]
    public async Task Token_signed_with_another_key_is_invalid() =>
        (await Validate(tokens.Signed(by: Tokens.Hs256(Encoding.UTF8.GetBytes("another key that is also long enough"))))).ShouldBeNull();

    [Fact]
    public async Task Token_with_a_changed_payload_is_invalid()
    {
        var parts = tokens.Signed("ann").Split('.');
        var forged = Base64UrlEncoder.Decode(parts[1]).Replace("\"ann\"", "\"bob\"", StringComparison.Ordinal);
        (await Validate($"{parts[0]}.{Base64UrlEncoder.Encode(forged)}.{parts[2]}")).ShouldBeNull();
    }

    [Fact]
    public async Task Token_with_algorithm_none_is_invalid() =>
        (await Validate(Tokens.Unsigned($$"""{"sub":"ann","exp":{{Unix(TimeSpan.FromHours(1))}}}"""))).ShouldBeNull();

    [Fact]
    public async Task Token_with_an_algorithm_that_is_not_allowed_is_invalid()
    {
        var key = new SymmetricSecurityKey(Encoding.UTF8.GetBytes(new string('k', 64)));
        var options = new JwtOptions { SigningKey = key.Key };
        (await Validate(tokens.Signed(by: new(key, SecurityAlgorithms.HmacSha512)), options)).ShouldBeNull();
        (await Validate(tokens.Signed(by: new(key, SecurityAlgorithms.HmacSha256)), options)).ShouldNotBeNull();
    }

    [Fact]
    public async Task Expired_token_is_invalid_after_the_allowed_clock_skew()
    {
        var token = tokens.Signed(lifetime: TimeSpan.FromMinutes(1));
        time.Advance(TimeSpan.FromSeconds(85));
        (await Validate(token)).ShouldNotBeNull();
        time.Advance(TimeSpan.FromSeconds(6));
        (await Validate(token)).ShouldBeNull();
    }

    [Fact]
    public async Task Token_without_exp_is_invalid() => (await Validate(Tokens.Exactly("""{"sub":"ann"}"""))).ShouldBeNull();

    [Fact]
    public async Task Token_is_invalid_before_nbf()
    {
        var token = Tokens.Exactly($$"""{"sub":"ann","nbf":{{Unix(TimeSpan.FromHours(24))}},"exp":{{Unix(TimeSpan.FromHours(48))}}}""");
        (await Validate(token)).ShouldBeNull();
    }

    [Fact]
    public async Task Issuer_and_audience_are_checked_when_they_are_configured()
    {
        var options = new JwtOptions { SigningKey = Tokens.SecretBytes, Issuer = "us", Audience = "approvals" };
        (await Validate(tokens.Signed(issuer: "us", audience: "approvals"), options)).ShouldNotBeNull();
        (await Validate(tokens.Signed(issuer: "them", audience: "approvals"), options)).ShouldBeNull();
        (await Validate(tokens.Signed(issuer: "us", audience: "payroll"), options)).ShouldBeNull();
        (await Validate(tokens.Signed(), options)).ShouldBeNull();
    }

    [Theory]
    [InlineData("""{"alg":"HS256"}""", true)]
    [InlineData("""{"alg":"HS256","typ":"JWT"}""", true)]
    [InlineData("""{"alg":"HS256","typ":"jwt"}""", true)]
    [InlineData("""{"alg":"HS256","typ":"at+jwt"}""", true)]
    [InlineData("""{"alg":"HS256","typ":"application/at+jwt"}""", true)]
    [InlineData("""{"alg":"HS256","typ":"JWT","x-ours":"1"}""", true)]
    [InlineData("""{"alg":"HS256","typ":"JWT","crit":["exp"],"exp":1}""", false)]
    [InlineData("""{"alg":"HS256","typ":"JWT","crit":["b64"],"b64":true}""", false)]
    [InlineData("""{"alg":"HS256","typ":"JWT","crit":["b64"],"b64":false}""", false)]
    [InlineData("""{"alg":"HS256","typ":"JWT","crit":["http://example.com/UNDEFINED"],"http://example.com/UNDEFINED":true}""", false)]
    [InlineData("""{"alg":"HS256","typ":"JWT","crit":["alg"]}""", false)]
    [InlineData("""{"alg":"HS256","typ":"JWT","crit":[]}""", false)]
    [InlineData("""{"alg":"HS256","typ":"JWT","crit":"b64"}""", false)]
    [InlineData("""{"alg":"HS256","typ":"JWT","crit":null}""", false)]
    [InlineData("""{"alg":"HS256","typ":"JWT","crit":{}}""", false)]
    [InlineData("""{"alg":"HS256","typ":"logout+jwt"}""", false)]
    [InlineData("""{"alg":"HS256","typ":"secevent+jwt"}""", false)]
    [InlineData("""{"alg":"HS256","typ":"dpop+jwt"}""", false)]
    [InlineData("""{"alg":"HS256","typ":"JOSE"}""", false)]
    [InlineData("""{"alg":"HS256","typ":""}""", false)]
    [InlineData("""{"alg":"HS256","typ":1}""", false)]
    [InlineData("""{"alg":"none","typ":"JWT"}""", false)]
    [InlineData("""{"alg":"None"}""", false)]
    [InlineData("""{"alg":""}""", false)]
    [InlineData("""{"typ":"JWT"}""", false)]
    [InlineData("""{"alg":"hs256"}""", false)]
    [InlineData("""{"alg":"HS384"}""", false)]
    [InlineData("""{"alg":"RS256"}""", false)]
    [InlineData("""{"alg":["HS256"]}""", false)]
    public async Task Token_with_an_unsupported_alg_typ_or_crit_header_is_invalid(string header, bool valid)
    {
        var token = Tokens.Exactly(header, $$"""{"sub":"ann","exp":{{Unix(TimeSpan.FromHours(1))}}}""");
        (await Validate(token) is not null).ShouldBe(valid, header);
    }

    [Theory]
    [InlineData("iat", -86_400, true)]
    [InlineData("iat", 0, true)]
    [InlineData("iat", 29, true)]
    [InlineData("iat", 32, false)]
    [InlineData("iat", 300, false)]
    [InlineData("iat", 3_000, false)]
    [InlineData("nbf", 29, true)]
    [InlineData("nbf", 32, false)]
    [InlineData("nbf", 3_000, false)]
    public async Task Token_with_iat_or_nbf_in_the_future_is_invalid_beyond_the_clock_skew(string claim, int ahead, bool valid)
    {
        var token = Tokens.Exactly($$"""{"sub":"ann","{{claim}}":{{Unix(TimeSpan.FromSeconds(ahead))}},"exp":{{Unix(TimeSpan.FromHours(24))}}}""");
        (await Validate(token) is not null).ShouldBe(valid);
    }

    [Theory]
    [InlineData("\"yesterday\"")]
    [InlineData("\"1700000000\"")]
    [InlineData("null")]
    [InlineData("true")]
    [InlineData("[1700000000]")]
    [InlineData("{}")]
    [InlineData("-1")]
    [InlineData("1e300")]
    [InlineData("253402300800")]
    public async Task Token_with_a_malformed_iat_is_invalid(string issued) =>
        (await Validate(Tokens.Exactly($$"""{"sub":"ann","iat":{{issued}},"exp":{{Unix(TimeSpan.FromHours(1))}}}"""))).ShouldBeNull();

    [Theory]
    [InlineData("4102444800", true)]
    [InlineData("4102444800.5", true)]
    [InlineData("253402300799", true)]
    [InlineData("253402300800", false)]
    [InlineData("\"4102444800\"", false)]
    [InlineData("null", false)]
    public async Task Token_may_be_valid_until_the_end_of_the_calendar_if_exp_is_a_number(string expires, bool valid) =>
        (await Validate(Tokens.Exactly($$"""{"sub":"ann","exp":{{expires}}}""")) is not null).ShouldBe(valid);

    [Fact]
    public async Task Token_may_have_several_audiences()
    {
        var options = new JwtOptions { SigningKey = Tokens.SecretBytes, Audience = "approvals" };
        (await Validate(WithAudiences("\"payroll\",\"approvals\""), options)).ShouldNotBeNull();
        (await Validate(WithAudiences("\"payroll\",\"approvals-test\""), options)).ShouldBeNull();
        (await Validate(WithAudiences(""), options)).ShouldBeNull();

        string WithAudiences(string names) => Tokens.Exactly($$"""{"sub":"ann","aud":[{{names}}],"exp":{{Unix(TimeSpan.FromHours(1))}}}""");
    }

    [Fact]
    public async Task Issue_time_is_kept_in_whole_seconds_and_is_never_in_the_future()
    {
        var now = time.GetUtcNow();
        (await Validate(IssuedAt("1700000000.9")))!.AsOf.ShouldBe(DateTimeOffset.FromUnixTimeSeconds(1_700_000_000));
        (await Validate(IssuedAt(Unix(TimeSpan.FromSeconds(20)).ToString(System.Globalization.CultureInfo.InvariantCulture))))!.AsOf.ShouldBe(now);
        (await Validate(Tokens.Exactly($$"""{"sub":"ann","exp":{{Unix(TimeSpan.FromHours(1))}}}""")))!.AsOf.ShouldBeNull();

        string IssuedAt(string number) => Tokens.Exactly($$"""{"sub":"ann","iat":{{number}},"exp":{{Unix(TimeSpan.FromHours(1))}}}""");
    }

    [Theory]
    [InlineData("\"security\"", "security", true)]
    [InlineData("[\"security\",\"legal\"]", "legal,security", true)]
    [InlineData("[\"security\",\"SECURITY\"]", "security", true)]
    [InlineData("[\"security\",7,null,true,{},[\"legal\"]]", "security", true)]
    [InlineData("[]", "", true)]
    [InlineData("null", "", false)]
    [InlineData("7", "", false)]
    [InlineData("{\"security\":true}", "", false)]
    [InlineData("[[\"security\"]]", "", true)]
    [InlineData("\"\"", "", true)]
    public async Task Groups_claim_is_a_string_or_a_list_of_strings_and_other_values_are_ignored(string groups, string read, bool shows)
    {
        var identity = await Validate(Tokens.Exactly($$"""{"sub":"ann","groups":{{groups}},"exp":{{Unix(TimeSpan.FromHours(1))}}}"""));
        string.Join(',', identity!.Groups.Select(group => group.Name).Order(StringComparer.Ordinal)).ShouldBe(read);
        identity.ShowsGroups.ShouldBe(shows);
    }

    [Theory]
    [InlineData("[]")]
    [InlineData("\"ann\"")]
    [InlineData("null")]
    [InlineData("")]
    [InlineData("{")]
    public async Task Token_with_a_payload_that_is_not_an_object_is_invalid(string payload) => (await Validate(Tokens.Exactly("""{"alg":"HS256"}""", payload))).ShouldBeNull();

    [Theory]
    [InlineData("")]
    [InlineData("nonsense")]
    [InlineData("a.b.c")]
    [InlineData("....")]
    [InlineData("e30.e30.e30")]
    public async Task Malformed_token_is_invalid(string text) => (await Validate(text)).ShouldBeNull();

    private long Unix(TimeSpan ahead) => (time.GetUtcNow() + ahead).ToUnixTimeSeconds();

    private async Task<Identity?> Validate(string token, JwtOptions? options = null)
    {
        await using var pipeline = new AuthenticationPipeline(time, new() { Jwt = options ?? new() { SigningKey = Tokens.SecretBytes } });
        return await pipeline.IdentifyAsync(token);
    }
}
