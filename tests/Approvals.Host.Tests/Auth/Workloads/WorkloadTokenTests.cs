using System.Text.Json.Nodes;
using Approvals.Domain.Principals;
using Approvals.Host.Tests.Support;
using Approvals.Testing;

namespace Approvals.Host.Tests.Auth.Workloads;

public sealed class WorkloadTokenTests : IClassFixture<WorkloadIssuers>
{
    private const string NoMatch = "No entry in Auth:Workloads matched this token. An operator can find the reason in the server log.";

    private readonly ManualTime time = new();
    private readonly LocalIssuer gitHub;
    private readonly LocalIssuer gitLab;

    public WorkloadTokenTests(WorkloadIssuers issuers)
    {
        gitHub = issuers.GitHub;
        gitLab = issuers.GitLab;
        gitHub.Time = time;
        gitLab.Time = time;
    }

    [Fact]
    public async Task Token_becomes_a_requester_with_its_claims_and_nothing_else()
    {
        await using var server = Server(("Auth:Roles:operator", "group:ops,user:*"));
        var claims = With("roles", new JsonArray("approver", "operator"));
        claims["groups"] = new JsonArray("ops");
        claims["nested"] = new JsonObject { ["exp"] = "<é>" };

        var caller = await server.AcceptAsync(gitHub.Token(claims));

        caller.Self.ShouldBe(Principal.Service("shop-deploy"));
        caller.Roles.ShouldBe(Roles.Requester);
        caller.Groups.ShouldBeEmpty();
        caller.Person.ShouldBeNull();
        caller.Workload!.Issuer.ShouldBe(LocalIssuer.GitHub);
        caller.Run.ShouldBe(caller.Workload.Run);
        claims["iss"] = LocalIssuer.GitHub;
        JsonNode.DeepEquals(JsonNode.Parse(caller.Workload.Claims.Text), claims).ShouldBeTrue(caller.Workload.Claims.Text);
    }

    [Theory]
    [InlineData("repository_id", "654321")]
    [InlineData("repository_id", "1234567")]
    [InlineData("ref", "refs/heads/MAIN")]
    [InlineData("ref", "refs/heads/main ")]
    [InlineData("aud", "https://vault.example.com")]
    [InlineData("aud", "https://APPROVALS.example.com")]
    [InlineData("aud", LocalIssuer.Audience + "/")]
    [InlineData("iss", LocalIssuer.GitHub + "/")]
    public async Task Only_the_log_names_the_claim_that_differs(string claim, string value)
    {
        await using var server = Server(("Auth:Workloads:0:Claims:ref", "refs/heads/main"));

        var (detail, log) = await server.RefuseAsync(gitHub.Token(With(claim, value)));

        detail.ShouldBe(NoMatch);
        log.ShouldContain($"Auth:Workloads:0 requires {claim} to be");
        log.ShouldEndWith($"but it is '{value}'");
    }

    [Fact]
    public async Task Claim_value_cannot_add_a_line_to_the_log_or_flood_it()
    {
        await using var server = Server();

        var (_, log) = await server.RefuseAsync(gitHub.Token(With("repository_id", "1\nForged" + new string('x', 5000))));

        log.ShouldNotContain("\n");
        log.Length.ShouldBeLessThan(500);
    }

    [Theory]
    [InlineData("a", "refs/heads/*", """{"a":"refs/heads/x/y"}""", true)]
    [InlineData("a", "refs/heads/*", """{"a":"refs/Heads/x"}""", false)]
    [InlineData("a", "v1.?", """{"a":"v1.2"}""", false)]
    [InlineData("a", "*", """{"a":""}""", true)]
    [InlineData("a", "*", "{}", false)]
    [InlineData("a", "*", """{"a":null}""", false)]
    [InlineData("a", "", """{"a":""}""", true)]
    [InlineData("a", "", """{"a":"x"}""", false)]
    [InlineData("a", "x", """{"A":"x"}""", false)]
    [InlineData("a", "x", """{"a":["x"]}""", false)]
    [InlineData("a", "9007199254740993", """{"a":9007199254740993}""", true)]
    [InlineData("a", "9007199254740993", """{"a":9007199254740992}""", false)]
    [InlineData("a", "true", """{"a":true}""", true)]
    [InlineData("a", "True", """{"a":true}""", true)]
    [InlineData("a", "True", """{"a":"true"}""", true)]
    [InlineData("a", "False", """{"a":true}""", false)]
    [InlineData("a", "true", """{"a":"True"}""", false)]
    [InlineData("/kubernetes.io/pod/name", "x", """{"kubernetes.io":{"pod":{"name":"x"}}}""", true)]
    [InlineData("kubernetes.io:pod:name", "x", """{"kubernetes.io":{"pod":{"name":"x"}}}""", true)]
    [InlineData("kubernetes.io.pod.name", "x", """{"kubernetes.io":{"pod":{"name":"x"}}}""", true)]
    [InlineData("kubernetes.io:pod:name", "x", """{"kubernetes.io":{"pod":"x"}}""", false)]
    [InlineData("/a/b", "x", """{"/a/b":"x"}""", false)]
    [InlineData("https://example.com/team", "x", """{"https://example.com/team":"x"}""", true)]
    [InlineData("0", "Team=a=b", """{"Team":"a=b"}""", true)]
    public async Task Claims_are_compared_exactly(string name, string pattern, string json, bool matches)
    {
        await using var server = Server(("Auth:Workloads:0:Claims:" + name, pattern));
        var claims = JsonNode.Parse(json)!.AsObject();
        claims["repository_id"] = PlatformClaims.RepositoryId;
        claims["run_id"] = 1;

        if (matches)
            (await server.AcceptAsync(gitHub.Token(claims))).Self.Name.ShouldBe("shop-deploy");
        else
            (await server.RefuseAsync(gitHub.Token(claims))).Detail.ShouldBe(NoMatch);
    }

    [Fact]
    public async Task First_entry_with_the_audience_and_the_claims_decides()
    {
        var other = gitHub.Settings("other-audience", "repository_id", "123456");
        other["Auth:Workloads:0:Audience"] = "other";
        var main = gitHub.Settings("main", "ref", "refs/heads/main", index: 2);
        main["Auth:Workloads:2:Claims:repository_id"] = "123456";
        await using var server = new WorkloadPipeline(time, other, main, gitHub.Settings("any", "repository_id", "123456", index: 10));

        (await server.AcceptAsync(gitHub.Token(PlatformClaims.GitHub()))).Self.Name.ShouldBe("main");
        (await server.AcceptAsync(gitHub.Token(PlatformClaims.GitHub(gitRef: "refs/tags/v1")))).Self.Name.ShouldBe("any");
        (await server.AcceptAsync(gitHub.Token(With("aud", new JsonArray("x", "other"))))).Self.Name.ShouldBe("other-audience");
    }

    [Fact]
    public async Task Token_is_refused_from_the_moment_it_expires_even_if_it_was_accepted()
    {
        await using var server = Server();
        var token = gitHub.Token(PlatformClaims.GitHub(), lifetime: TimeSpan.FromSeconds(10));
        await server.AcceptAsync(token);

        time.Advance(TimeSpan.FromSeconds(10));

        (await server.RefuseAsync(token)).Detail.ShouldContain("has expired");
    }

    [Fact]
    public async Task Token_needs_an_expiry_and_may_start_slightly_ahead()
    {
        await using var server = Server();
        var now = time.GetUtcNow().ToUnixTimeSeconds();
        var endless = With("iss", gitHub.Issuer);
        endless["aud"] = LocalIssuer.Audience;

        await server.RefuseAsync(gitHub.Sign(endless.ToJsonString()));
        await server.RefuseAsync(gitHub.Token(With("nbf", now + 60)));
        await server.AcceptAsync(gitHub.Token(With("nbf", now + 20)));
        await server.AcceptAsync(gitHub.Token(With("exp", 253_402_300_799)));
    }

    [Fact]
    public async Task Token_signed_by_another_configured_issuer_or_with_the_key_for_people_is_refused()
    {
        await using var server = new WorkloadPipeline(
            time,
            gitHub.Settings("shop-deploy", "repository_id", "123456"),
            gitLab.Settings("lab", "project_id", "123456", index: 1),
            [new("Auth:Jwt:SigningKey", Testing.Tokens.SigningKey)]);
        (await server.AcceptAsync(gitLab.Token(PlatformClaims.GitLab()))).Self.Name.ShouldBe("lab");
        var genuine = gitHub.Token(PlatformClaims.GitHub());
        var payload = JsonNode.Parse(System.Buffers.Text.Base64Url.DecodeFromChars(genuine.Split('.')[1]))!;
        const string NoAlgorithm = "eyJhbGciOiJub25lIn0";

        var (detail, log) = await server.RefuseAsync(gitLab.Sign(payload.ToJsonString()));

        detail.ShouldContain("could not be verified");
        log.ShouldContain("not signed with a known key of " + gitHub.Issuer);
        await server.RefuseAsync(Testing.Tokens.Of(payload));
        await server.RefuseAsync($"{NoAlgorithm}.{genuine.Split('.')[1]}.");
        await server.RefuseAsync("not.a.token");
        await server.AcceptAsync(genuine);
    }

    [Theory]
    [InlineData("\"repository_id\":\"1\"")]
    [InlineData("\"a\":{\"b\":1,\"b\":2}")]
    [InlineData("\"a\":{\"b\":\"\\ud800\"}")]
    [InlineData("\"a\":{\"b\":1e999}")]
    public async Task Claims_that_are_ambiguous_or_cannot_be_signed_are_refused(string member)
    {
        await using var server = Server();
        var valid = $"\"iss\":\"{gitHub.Issuer}\",\"aud\":\"{LocalIssuer.Audience}\",\"exp\":4000000000,\"repository_id\":123456";
        await server.AcceptAsync(gitHub.Sign($"{{\"run_id\":1,{valid}}}"));

        await server.RefuseAsync(gitHub.Sign($"{{{member},\"run_id\":1,{valid}}}"));
    }

    [Theory]
    [InlineData("iss", "7")]
    [InlineData("iss", "{}")]
    [InlineData("iss", "null")]
    [InlineData("aud", "7")]
    [InlineData("aud", "[null,{}]")]
    [InlineData("aud", "null")]
    [InlineData("exp", "\"never\"")]
    [InlineData("exp", "null")]
    [InlineData("nbf", "1e30")]
    public async Task Standard_claim_of_the_wrong_type_is_refused(string claim, string json)
    {
        await using var server = Server();

        await server.RefuseAsync(gitHub.Token(With(claim, JsonNode.Parse(json))));
    }

    [Fact]
    public async Task Claims_can_have_exactly_8_KiB()
    {
        await using var server = Server();
        var free = 8192 - (await server.AcceptAsync(gitHub.Token(With("padding", "é")))).Workload!.Claims.Size;

        (await server.AcceptAsync(gitHub.Token(With("padding", "é" + new string('x', free))))).Workload!.Claims.Size.ShouldBe(8192);
        (await server.RefuseAsync(gitHub.Token(With("padding", "é" + new string('x', free + 1))))).Detail.ShouldContain("8 KiB");
    }

    [Fact]
    public async Task Run_is_the_issuer_with_the_SameRun_claims()
    {
        await using var server = new WorkloadPipeline(
            time,
            gitHub.Settings("shop-deploy", "repository_id", "123456", ["run_id"]),
            gitLab.Settings("shop-deploy", "project_id", "123456", ["run_id"], index: 1));

        var run = (await server.AcceptAsync(gitHub.Token(PlatformClaims.GitHub()))).Run;

        // Stored requests have this digest: the SHA-256 of the issuer, a line break and run_id="1001".
        run.ShouldBe("4218c97a3bd47388821756553b83d9c526410da1986274a5e6d647fedec0d0d8");
        (await server.AcceptAsync(gitHub.Token(With("run_attempt", "2")))).Run.ShouldBe(run);
        (await server.AcceptAsync(gitHub.Token(With("run_id", "1002")))).Run.ShouldNotBe(run);
        (await server.AcceptAsync(gitLab.Token(With("project_id", "123456")))).Run.ShouldNotBe(run);
    }

    [Fact]
    public async Task Run_is_the_subject_by_default()
    {
        await using var server = new WorkloadPipeline(time, gitHub.Settings("shop-deploy", "repository_id", "123456"));

        var run = (await server.AcceptAsync(gitHub.Token(PlatformClaims.GitHub()))).Run;

        (await server.AcceptAsync(gitHub.Token(With("run_id", "1002")))).Run.ShouldBe(run);
        (await server.AcceptAsync(gitHub.Token(With("sub", "other")))).Run.ShouldNotBe(run);
    }

    [Theory]
    [InlineData("""{"repository_id":"123456"}""")]
    [InlineData("""{"repository_id":"123456","run_id":null}""")]
    [InlineData("""{"repository_id":"123456","run_id":""}""")]
    public async Task Token_without_a_SameRun_claim_is_refused(string claims)
    {
        await using var server = Server();

        var (detail, log) = await server.RefuseAsync(gitHub.Token(JsonNode.Parse(claims)!.AsObject()));

        detail.ShouldContain("identifies its run");
        log.ShouldContain("lacks the claim run_id");
    }

    [Theory]
    [InlineData("{actor}@example.com", "Ann", "user:ann@example.com")]
    [InlineData("user:{actor}.{/repository_owner}", "ann", "user:ann.acme")]
    [InlineData("{actor}@example.com", "B-Builder", "user:bob@example.com")]
    [InlineData("", "b-builder", "user:bob@example.com")]
    [InlineData("{actor}", "group:ops", "user:group:ops")]
    [InlineData("{actor}", "{sha}", "user:{sha}")]
    [InlineData("", "ann", null)]
    [InlineData("{actor}@example.com", "", null)]
    [InlineData("{actor}@example.com", "a\u202Eb", null)]
    [InlineData("{missing}@example.com", "ann", null)]
    public async Task Actor_comes_from_the_GitHub_users_or_the_template(string template, string actor, string? expected)
    {
        await using var server = Server(
            ("Auth:Workloads:0:Initiator", template), ("Integrations:GitHub:Users:b-builder", "bob@example.com"));

        var caller = await server.AcceptAsync(gitHub.Token(With("actor", actor)));

        (caller.RunActor?.Text).ShouldBe(expected);
    }

    [Fact]
    public async Task GitHub_users_do_not_apply_to_other_platforms()
    {
        await using var server = new WorkloadPipeline(
            time,
            gitLab.Settings("lab", "project_id", "123456", initiator: "{user_email}"),
            [new("Integrations:GitHub:Users:ann", "bob@example.com")]);
        var claims = PlatformClaims.GitLab(userLogin: "ann");
        claims["actor"] = "ann";

        (await server.AcceptAsync(gitLab.Token(claims))).RunActor.ShouldBe(Principal.User("ann@example.com"));
    }

    [Theory]
    [Trait("Tier", "CI")]
    [InlineData("people")]
    [InlineData(LocalIssuer.Audience)]
    public async Task Token_for_a_workload_audience_is_never_a_person_of_the_same_issuer(string peopleAudience)
    {
        using var shared = LocalIssuer.WithDiscovery();
        shared.Time = time;
        await using var server = new WorkloadPipeline(
            time,
            shared.Settings("shop-deploy", "repository_id", "123456"),
            [new("Auth:Jwt:Authority", shared.Issuer), new("Auth:Jwt:Audience", peopleAudience)]);
        var person = new JsonObject { ["sub"] = "ann", ["roles"] = "approver" };
        if (peopleAudience != LocalIssuer.Audience)
            (await server.AcceptAsync(shared.Token(person, peopleAudience))).Self.ShouldBe(Principal.User("ann"));
        person["aud"] = new JsonArray(peopleAudience, LocalIssuer.Audience);

        (await server.RefuseAsync(shared.Token(person))).Detail.ShouldBe(NoMatch);

        person["repository_id"] = "123456";
        var caller = await server.AcceptAsync(shared.Token(person));
        caller.Self.ShouldBe(Principal.Service("shop-deploy"));
        caller.Roles.ShouldBe(Roles.Requester);
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Issuer_that_fails_affects_only_its_own_tokens_and_recovers()
    {
        await using var authority = await Authority.StartAsync();
        authority.Broken = true;
        var failing = gitHub.Settings("failing", "sub", "job", index: 1);
        failing["Auth:Workloads:1:Issuer"] = authority.Issuer;
        failing.Remove("Auth:Workloads:1:JwksFile");
        await using var server = new WorkloadPipeline(time, gitHub.Settings("shop-deploy", "repository_id", "123456"), failing);
        var token = new Support.Tokens(time).Signed("job", by: authority.Rs256, issuer: authority.Issuer, audience: LocalIssuer.Audience);

        await server.AcceptAsync(gitHub.Token(PlatformClaims.GitHub()));
        authority.Fetches.ShouldBe(0);
        var (detail, log) = await server.RefuseAsync(token);
        detail.ShouldContain("could not get the signing keys");
        log.ShouldContain("the response was 500");
        await server.RefuseAsync(token);
        await server.AcceptAsync(gitHub.Token(PlatformClaims.GitHub()));
        authority.Fetches.ShouldBe(1);

        authority.Broken = false;
        time.Advance(TimeSpan.FromSeconds(10));
        (await server.AcceptAsync(token)).Self.Name.ShouldBe("failing");
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Key_file_is_read_again_and_a_damaged_file_keeps_the_previous_keys()
    {
        using var issuer = new LocalIssuer { Time = time };
        await using var server = new WorkloadPipeline(time, issuer.Settings("shop-deploy", "repository_id", "123456"));
        await server.AcceptAsync(issuer.Token(PlatformClaims.GitHub()));
        var ofRemovedKey = issuer.Token(PlatformClaims.GitHub());

        issuer.RotateKey();

        await server.RefuseAsync(ofRemovedKey);
        server.Lines.Clear();
        await File.WriteAllTextAsync(issuer.JwksFile, """{"keys":[{"kty""");
        await server.AcceptAsync(issuer.Token(PlatformClaims.GitHub()));
        await server.AcceptAsync(issuer.Token(PlatformClaims.GitHub()));
        server.Lines.ShouldHaveSingleItem().ShouldContain("previous keys stay in use");
        File.Delete(issuer.JwksFile);
        await server.AcceptAsync(issuer.Token(PlatformClaims.GitHub()));
        await File.WriteAllTextAsync(issuer.JwksFile, """{"keys":[]}""");
        await server.RefuseAsync(issuer.Token(PlatformClaims.GitHub()));
    }

    private static JsonObject With(string claim, JsonNode? value)
    {
        var claims = PlatformClaims.GitHub();
        claims[claim] = value;
        return claims;
    }

    private WorkloadPipeline Server(params (string Key, string Value)[] more) => new(
        time,
        gitHub.Settings("shop-deploy", "repository_id", PlatformClaims.RepositoryId, ["run_id"]),
        more.Select(setting => KeyValuePair.Create(setting.Key, (string?)setting.Value)));
}
