using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Domain.Audit;
using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.NamedPolicies;

/// <summary>Named policies, which operators write over HTTP.</summary>
public abstract class PolicyApiTests(SharedServices services)
{
    private static readonly User Root = User.Of("root@company.com", ["operator"]);
    private static readonly User Audrey = User.Of("audrey@company.com", ["auditor"]);
    private static readonly User Sam = User.Of("sam@company.com", ["requester", "approver"]);

    private readonly string name = "policy-" + Guid.NewGuid().ToString("N");

    private string Path => "/api/policies/" + name;

    /// <summary>Asks under the policy of the test, and in no other test.</summary>
    private User Requester => User.Of(name + "@company.com", ["requester"]);

    [Fact]
    public async Task Each_put_makes_a_version_that_every_node_reads_at_once()
    {
        var first = await PutAsync(new { description = "Deployments", requesters = new[] { $"User:{name}@Company.com" }, approvers = new[] { "group:Security" }, requireMinApprovers = 2, timeoutMs = 1_800_000 });
        first.Expect(201);
        (first.String("name"), first.Json.GetProperty("version").GetInt32(), first.String("updatedBy"), first.ETag).ShouldBe((name, 1, "user:root@company.com", "\"1\""));
        first.Json.GetProperty("approvers")[0].GetString().ShouldBe("group:security");
        first.String("timeoutAction").ShouldBe("reject");

        var second = (await PutAsync(first.Json)).Expect(200);
        second.Json.GetProperty("version").GetInt32().ShouldBe(2, "what GET answers can be sent back");
        (await services.Two.GetAsync(Audrey, Path)).Expect(200).Text.ShouldBe(WithoutWarnings(second));
        (await services.Two.GetAsync(Audrey, Path + "?version=1")).Expect(200).Text.ShouldBe(WithoutWarnings(first));
        (await services.Two.GetAsync(Audrey, Path + "?version=3")).ExpectProblem(404, "not-found");
        (await services.Two.SendAsync(Audrey, HttpMethod.Get, Path, headers: ("If-None-Match", "\"2\""))).Status.ShouldBe(304);
        (await services.Two.GetAsync(Audrey, "/api/policies")).Expect(200).Json.GetProperty("items").EnumerateArray()
            .Select(item => WithoutWarnings(item.GetRawText())).ShouldContain(WithoutWarnings(second));
    }

    [Fact]
    public async Task Deleted_policy_is_gone_and_its_versions_go_on_counting()
    {
        (await DeleteAsync()).ExpectProblem(404, "not-found");
        (await PutAsync(new { })).Expect(201);
        (await DeleteAsync()).Expect(204);
        (await DeleteAsync()).Expect(204);
        (await services.Two.GetAsync(Root, Path)).ExpectProblem(404, "not-found");
        (await services.Two.GetAsync(Root, Path + "?version=1")).Expect(200);
        var again = (await PutAsync(new { })).Expect(201);
        (again.Json.GetProperty("version").GetInt32(), again.ETag).ShouldBe((2, "\"2\""));
    }

    [Fact]
    public async Task Repeated_delete_with_its_idempotency_key_leaves_what_was_written_since()
    {
        var key = ("Idempotency-Key", name);
        (await PutAsync(new { })).Expect(201);
        (await DeleteAsync(key)).Expect(204);
        (await PutAsync(new { })).Expect(201);
        (await DeleteAsync(key)).Expect(204);
        (await services.One.GetAsync(Root, Path)).Expect(200);
        (await services.One.SendAsync(Root, HttpMethod.Delete, Path, new { other = true }, key)).ExpectProblem(422, "idempotency-key-reused");
    }

    [Fact]
    public async Task Dry_run_answers_what_would_be_stored_and_stores_nothing()
    {
        var judged = (await services.One.SendAsync(Root, HttpMethod.Put, Path + "?dryRun=true", new { approvers = new[] { "User:Ann" } })).Expect(200);
        judged.Json.GetProperty("approvers")[0].GetString().ShouldBe("user:ann");
        judged.Json.GetProperty("version").GetInt32().ShouldBe(1);
        (await services.One.GetAsync(Root, Path)).ExpectProblem(404, "not-found");
        (await services.One.SendAsync(Root, HttpMethod.Put, Path + "?dryRun=true", new { approvers = new[] { "ann" } })).ExpectProblem(400, "invalid-request");
        (await services.One.SendAsync(Root, HttpMethod.Put, Path + "?dryrn=true", new { })).Expect(400).Text.ShouldContain("did you mean dryRun?");
    }

    [Fact]
    public async Task Warnings_are_computed_for_each_write_and_never_stored()
    {
        var policy = new
        {
            requesters = new[] { "user:" + Requester.Name },
            approvers = new[] { "service:bot" },
            form = new[] { new { name = "system" } },
            warnings = new[] { new { code = "forged", path = "", message = "Forged" } },
        };

        var warning = (await PutAsync(policy)).Expect(201).Json.GetProperty("warnings").EnumerateArray().ShouldHaveSingleItem();

        warning.EnumerateObject().Select(member => member.Name).ShouldBe(["code", "path", "message"]);
        warning.GetProperty("code").GetString().ShouldBe("form-not-enforced");
        warning.GetProperty("path").GetString().ShouldBe("enforceForm");
        warning.GetProperty("message").GetString().ShouldEndWith("Set enforceForm to true.");
        foreach (var (user, path) in new[] { (Root, Path), (Root, Path + "/audit"), (Requester, "/api/policies") })
            (await services.Two.GetAsync(user, path)).Expect(200).Text.ShouldNotContain("warnings");
    }

    /// <summary>The CLI of version 0.2.0 reports a change if these responses differ in any other member.</summary>
    [Theory]
    [InlineData("service:bot", 0)]
    [InlineData("group:without-members", 1)]
    public async Task Dry_run_of_an_unchanged_policy_equals_its_list_item_except_for_the_version(string approver, int warnings)
    {
        var policy = new { approvers = new[] { approver } };
        (await PutAsync(policy)).Expect(201);

        var judged = (await services.One.SendAsync(Root, HttpMethod.Put, Path + "?dryRun=true", policy)).Expect(200).Json;
        var listed = (await services.Two.GetAsync(Root, "/api/policies")).Json.GetProperty("items").EnumerateArray()
            .Single(item => item.GetProperty("name").ValueEquals(name));

        judged.GetProperty("warnings").GetArrayLength().ShouldBe(warnings);
        Members(judged).ShouldBe(Members(listed));

        static IEnumerable<string> Members(JsonElement json) =>
            json.EnumerateObject().Where(member => member.Name is not ("version" or "updatedAt")).Select(member => member.ToString());
    }

    [Fact]
    public async Task Change_of_another_version_than_the_expected_one_is_refused()
    {
        (await PutAsync(new { }, ("If-Match", "\"1\""))).ExpectProblem(412, "version-mismatch");
        (await PutAsync(new { }, ("If-None-Match", "*"))).Expect(201);
        (await PutAsync(new { }, ("If-None-Match", "*"))).ExpectProblem(412, "version-mismatch");
        (await PutAsync(new { }, ("If-Match", "\"1\""))).Expect(200);
        (await PutAsync(new { }, ("If-Match", "\"1\""))).ExpectProblem(412, "version-mismatch");
        (await DeleteAsync(("If-Match", "\"1\""))).ExpectProblem(412, "version-mismatch");
        (await DeleteAsync(("If-Match", "\"2\""))).Expect(204);
        (await PutAsync(new { }, ("If-Match", "\"2\""))).ExpectProblem(412, "version-mismatch");
    }

    [Fact]
    public async Task Only_those_who_may_ask_under_a_policy_and_auditors_know_of_it()
    {
        (await PutAsync(new { requesters = new[] { $"user:{name}@*" } })).Expect(201);
        foreach (var user in new[] { Root, Audrey, Requester })
        {
            (await services.One.GetAsync(user, Path)).Expect(200);
            (await services.One.GetAsync(user, Path + "/audit")).Expect(200);
            Names(await services.One.GetAsync(user, "/api/policies")).ShouldContain(name);
        }

        foreach (var path in new[] { Path, Path + "?version=1", Path + "/audit" })
            (await services.One.GetAsync(Sam, path)).ExpectProblem(404, "not-found");
        Names(await services.One.GetAsync(Sam, "/api/policies")).ShouldNotContain(name);
        foreach (var user in new[] { Audrey, Requester, Sam })
        {
            (await services.One.SendAsync(user, HttpMethod.Put, Path, new { })).ExpectProblem(403, "forbidden");
            (await services.One.SendAsync(user, HttpMethod.Delete, Path)).ExpectProblem(403, "forbidden");
        }

        (await services.One.GetAsync(new User("nobody", "invalid"), Path)).ExpectProblem(401, "unauthenticated");
    }

    [Fact]
    public async Task Changes_have_a_hash_chain_that_shows_client_addresses_to_auditors_only()
    {
        (await PutAsync(new { requesters = new[] { $"user:{name}@company.com" }, approvers = new[] { "group:security" } })).Expect(201);
        (await PutAsync(new { requesters = new[] { $"user:{name}@company.com" } })).Expect(200);
        (await DeleteAsync()).Expect(204);
        var rows = (await services.Two.GetAsync(Audrey, Path + "/audit")).Expect(200).Json.GetProperty("items").EnumerateArray().ToList();
        rows.Select(row => row.GetProperty("type").GetString()).ShouldBe(["policy-put", "policy-put", "policy-deleted"]);
        rows.Select(row => row.GetProperty("actor").GetString()).ShouldAllBe(actor => actor == "user:root@company.com");
        var previous = HashChain.Genesis;
        foreach (var row in rows)
        {
            row.GetProperty("prevHash").GetString().ShouldBe(previous);
            previous = HashChain.Sha256(previous + row.GetProperty("record").GetString());
            row.GetProperty("hash").GetString().ShouldBe(previous);
            JsonElement.Parse(row.GetProperty("record").GetString()!).GetProperty("payloadHash").GetString().ShouldBe(HashChain.Sha256(row.GetProperty("payload").GetString()!));
        }
    }

    [Theory]
    [InlineData("""{"requester":["service:ci"]}""", "requester", "did you mean requesters?")]
    [InlineData("""{"requesters":["ci"]}""", "requesters[0]", "service:NAME")]
    [InlineData("""{"approvers":["user:ann"],"requireMinApprovers":2}""", "approvers", "")]
    [InlineData("""{"approvers":"user:ann"}""", "approvers", "Must be an array")]
    [InlineData("""{"stages":[{"rules":[{"from":["group:a"],"mn":2}]}]}""", "stages[0].rules[0].mn", "did you mean min?")]
    [InlineData("""{"validForMs":0}""", "validForMs", "")]
    [InlineData("""{"title":"Deploy"}""", "title", "Unknown field")]
    public async Task Policy_with_an_error_is_refused_with_the_name_of_the_field(string body, string field, string message)
    {
        var refused = await PutAsync(JsonNode.Parse(body)!);
        refused.ExpectProblem(400, "invalid-request");
        refused.Json.GetProperty("errors").GetProperty(field)[0].GetString().ShouldNotBeNull().ShouldContain(message);
        (await services.One.GetAsync(Root, Path)).ExpectProblem(404, "not-found");
    }

    [Theory]
    [InlineData("Deploy")]
    [InlineData("a%20b")]
    [InlineData("a%2Fb")]
    public async Task Name_that_no_policy_can_have_is_refused(string wrong)
    {
        (await services.One.SendAsync(Root, HttpMethod.Put, "/api/policies/" + wrong, new { })).ExpectProblem(400, "invalid-request");
        (await services.One.GetAsync(Root, "/api/policies/" + wrong)).ExpectProblem(400, "invalid-request");
    }

    [Fact]
    public async Task Concurrent_puts_on_two_nodes_each_make_a_version_of_their_own()
    {
        const int Writers = 20;
        var answers = await Task.WhenAll(Enumerable.Range(1, Writers).Select(i =>
            (i % 2 == 0 ? services.One : services.Two).SendAsync(Root, HttpMethod.Put, Path, new { description = $"{i}" })));
        answers.Count(answer => answer.Status == 201).ShouldBe(1);
        answers.Select(answer => answer.Json.GetProperty("version").GetInt32()).Order().ShouldBe(Enumerable.Range(1, Writers));
        foreach (var answer in answers)
            (await services.One.GetAsync(Root, $"{Path}?version={answer.Json.GetProperty("version")}")).Text
                .ShouldBe(WithoutWarnings(answer));
    }

    [Fact]
    public async Task Of_concurrent_puts_that_expect_the_same_version_one_succeeds()
    {
        (await PutAsync(new { })).Expect(201);
        var answers = await Task.WhenAll(Enumerable.Range(1, 10).Select(i =>
            (i % 2 == 0 ? services.One : services.Two).SendAsync(Root, HttpMethod.Put, Path, new { description = $"{i}" }, ("If-Match", "\"1\""))));
        answers.Select(answer => answer.Status).Order().ShouldBe([200, .. Enumerable.Repeat(412, 9)]);
        (await services.Two.GetAsync(Root, Path)).Text.ShouldBe(WithoutWarnings(answers.Single(answer => answer.Status == 200)));
    }

    private static IEnumerable<string?> Names(Reply list) => list.Expect(200).Json.GetProperty("items").EnumerateArray().Select(item => item.GetProperty("name").GetString());

    private static string WithoutWarnings(Reply saved) => WithoutWarnings(saved.Text);

    private static string WithoutWarnings(string policy) =>
        policy[..policy.LastIndexOf(",\"warnings\":", StringComparison.Ordinal)] + "}";

    private Task<Reply> PutAsync(object document, params (string Name, string Value)[] headers) => services.One.SendAsync(Root, HttpMethod.Put, Path, document, headers);

    private Task<Reply> DeleteAsync(params (string Name, string Value)[] headers) => services.One.SendAsync(Root, HttpMethod.Delete, Path, headers: headers);
}
