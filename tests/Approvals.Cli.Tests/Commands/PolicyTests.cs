using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using Approvals.Cli.Tests.Support;

namespace Approvals.Cli.Tests.Commands;

public sealed class PolicyTests : IDisposable
{
    private const string List = "GET /api/policies";
    private const string Put = "PUT /api/policies/production";
    private const string DryRun = Put + "?dryRun=true";
    private const string Written = """{"approvers":["group:release"],"requireMinApprovers":2}""";
    private const string BlankRequesters = "approvers: ['group:release']\nrequesters:\n  # - service:ci\n";

    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("approvals-cli-");

    public void Dispose() => folder.Delete(recursive: true);

    [Fact]
    public async Task Policy_is_created_changed_and_then_left_as_it_is()
    {
        var file = FileOf("production.json", Written);
        var service = new FakeService().On(List, """{"items":[]}""").On(Put, Stored());
        (await Run.Async(service, "policy", "apply", file))
            .ShouldBe(new Run(0, "production: created\n  requesters: service:ci\n  approvers: group:release\n  requireMinApprovers: 2\n  timeoutMs: 1h\n", ""));
        service.Calls.Select(call => call.Line).ShouldBe([List, DryRun, Put + "?source=production.json"]);
        service.Calls.Skip(1).ShouldAllBe(call => call.Body == Written);

        service = new FakeService().On(List, Items(Stored(approvers: """["group:release","user:eve"]""", min: 1))).On(Put, Stored());
        (await Run.Async(service, "policy", "apply", file)).ShouldBe(new Run(0, "production: changed\n  approvers: user:eve removed\n  requireMinApprovers: 2 (was 1)\n", ""));

        service = new FakeService().On(List, Items(Stored(version: 7))).On(Put, Stored());
        (await Run.Async(service, "policy", "apply", file)).ShouldBe(new Run(0, "production: unchanged\n", ""));
        service.Calls.Select(call => call.Line).ShouldBe([List, DryRun]);
    }

    [Theory]
    [InlineData("approvers:\n  # - user:ann\n", "line 1: approvers has no value")]
    [InlineData("stages:\n- rules:\n  - from:\n    # - user:ann\n    min: 1\n", "line 3: from has no value")]
    [InlineData("{approvers}", "line 1: approvers has no value")]
    [InlineData("requesters:\napprovers:\n", "line 2: approvers has no value")]
    [InlineData("stages:\n- requesters:\n", "line 2: requesters has no value")]
    [InlineData("stages: [{timeoutMs: soon}]", "stages[0].timeoutMs: 'soon' is not a valid duration")]
    [InlineData("timeoutMs: 1 30m", "timeoutMs: '1 30m' is not a valid duration")]
    [InlineData("remindBeforeMs: ['30']", "remindBeforeMs[0]: '30' is not a valid duration")]
    public async Task Mistake_in_a_file_is_reported_before_anything_is_sent(string yaml, string message)
    {
        var service = new FakeService();

        var run = await Run.Async(service, "policy", "apply", FileOf("production.yaml", yaml));

        run.Exit.ShouldNotBe(0);
        run.Error.ShouldContain("production.yaml: " + message);
        service.Calls.ShouldBeEmpty();
    }

    [Theory]
    [InlineData("""{"name":"staging","requesters":["service:ci"]}""")]
    [InlineData("""{"name":"production","requesters":[]}""")]
    [InlineData("""{"name":"production","requesters":null}""")]
    [InlineData("""{"name":"production","requesters":[],"everyone":true}""")]
    public async Task Blank_requesters_only_warn_if_they_remove_no_stored_requester(string stored)
    {
        const string Saved = """{"name":"production","requesters":[],"approvers":["group:release"],"warnings":[]}""";
        var file = FileOf("production.yaml", BlankRequesters);
        var service = new FakeService().On(List, Items(stored)).On(Put, Saved).On("PUT /api/policies", "{}");

        var run = await Run.Async(service, "policy", "apply", file, "--strict");

        (run.Exit, run.Error).ShouldBe((0, $"Warning: {file}: line 2: requesters has no value. Add a value, or remove the key.\n"));
        service.Has(Put + "?source=").ShouldBeTrue();
    }

    [Theory]
    [InlineData("--strict")]
    [InlineData("--check")]
    [InlineData("--prune")]
    public async Task Blank_requesters_that_would_remove_a_stored_requester_stop_every_change(string option)
    {
        FileOf("other.json", Written);
        FileOf("production.yaml", BlankRequesters);
        var service = new FakeService().On(List, Items(Stored()));

        var run = await Run.Async(service, "policy", "apply", folder.FullName, option);

        run.Exit.ShouldBe(2);
        run.Error.ShouldContain("production.yaml: line 2: requesters has no value. This would remove the stored requesters.");
        service.Calls.Select(call => call.Line).ShouldBe([List]);
    }

    [Fact]
    public async Task Blank_requesters_only_warn_in_a_replay()
    {
        const string Replay = "POST /api/policies/production/replay";
        var service = new FakeService().On(Replay, """{"examined":0,"skipped":0,"items":[],"changedFields":[],"notSimulated":[]}""");

        var run = await Run.Async(service, "policy", "replay", FileOf("production.yaml", BlankRequesters));

        run.Exit.ShouldBe(0, run.Error);
        run.Error.ShouldMatch("^Warning: .*production.yaml: line 2: requesters has no value");
    }

    [Theory]
    [InlineData("description:\napprovers: null\ntimeoutMs: never", "{'description':null,'approvers':null,'timeoutMs':null}")]
    [InlineData("timeoutMs: 1h 30m\nremindBeforeMs: [1m, 500]", "{'timeoutMs':5400000,'remindBeforeMs':[60000,500]}")]
    [InlineData("escalation: [{afterMs: 1s}]\nallowance: {forMs: 2s}", "{'escalation':[{'afterMs':1000}],'allowance':{'forMs':2000}}")]
    [InlineData("stages: [{timeoutMs: 1s, when: {value: {forMs: 1s}}}]", "{'stages':[{'timeoutMs':1000,'when':{'value':{'forMs':'1s'}}}]}")]
    public async Task Durations_are_sent_as_milliseconds(string yaml, string json)
    {
        var service = new FakeService().On(List, """{"items":[]}""").On(Put, Stored());

        (await Run.Async(service, "policy", "apply", FileOf("production.yaml", yaml))).Exit.ShouldBe(0);

        service.Calls.Select(call => call.Body).Last().ShouldBe(json.Replace('\'', '"'));
    }

    [Theory]
    [InlineData("apply", Put)]
    [InlineData("replay", "POST /api/policies/production/replay")]
    public async Task Server_error_names_the_file_and_the_field_but_no_option(string command, string route)
    {
        const string Refusal = """{"status":400,"code":"invalid-request","errors":{"timeoutMs":["Too short."]}}""";
        var service = new FakeService().On(List, Items(Stored())).On(route, Refusal, HttpStatusCode.BadRequest, "application/problem+json");

        var run = await Run.Async(service, "policy", command, FileOf("production.json", Written));

        run.Exit.ShouldBe(1);
        run.Error.ShouldEndWith("production.json: invalid-request: timeoutMs: Too short.\n");
    }

    [Theory]
    [InlineData(2, 0, "production: unchanged")]
    [InlineData(1, 1, "production: would be changed")]
    public async Task Check_changes_nothing_and_fails_where_something_would_change(int stored, int exit, string output)
    {
        var service = new FakeService().On(List, Items(Stored(min: stored))).On(Put, Stored());
        var run = await Run.Async(service, "policy", "apply", FileOf("production.json", Written), "--check");
        run.Exit.ShouldBe(exit, run.Error);
        run.Output.ShouldStartWith(output);
        service.Calls.Select(call => call.Line).ShouldBe([List, DryRun]);
    }

    [Fact]
    public async Task Differences_are_there_for_programs_too()
    {
        var service = new FakeService().On(List, Items(Stored(min: 1))).On(Put, Stored());
        var run = await Run.Async(service, "policy", "apply", FileOf("production.json", Written), "-o", "json");
        run.ShouldBe(new Run(0, """[{"name":"production","result":"changed","differences":[{"field":"requireMinApprovers","before":1,"after":2}],"warnings":[]}]""" + "\n", ""));
    }

    [Fact]
    public async Task Policies_without_a_file_are_deleted_only_when_asked_for()
    {
        var file = FileOf("production.json", Written);
        FakeService Service() => new FakeService().On(List, Items(Stored(), Stored(name: "old"))).On(Put, Stored()).On("DELETE /api/policies/old", "", HttpStatusCode.NoContent);
        (await Run.Async(Service(), "policy", "apply", file)).Output.ShouldBe("production: unchanged\n");
        var check = Service();
        (await Run.Async(check, "policy", "apply", file, "--prune", "--check")).ShouldBe(new Run(1, "production: unchanged\nold: would be deleted\n", ""));
        check.Has("DELETE").ShouldBeFalse();
        var service = Service();
        (await Run.Async(service, "policy", "apply", file, "--prune")).Output.ShouldBe("production: unchanged\nold: deleted\n");
        service.Has("DELETE /api/policies/old").ShouldBeTrue();
    }

    [Theory]
    [InlineData("production.json", "utf-8", "{\r\n  \"approvers\": [\"group:release\"],\r\n  \"requireMinApprovers\": 2\r\n}\r\n")]
    [InlineData("production.json", "utf-16", Written)]
    [InlineData("production.JSON", "utf-8", Written)]
    [InlineData("production.jsonc", "utf-8", "// Two of release.\n{\"approvers\": [\"group:release\"], /* both */ \"requireMinApprovers\": 2,}")]
    [InlineData("Production Deploy.Json", "utf-8", """{"name":"production","approvers":["group:release"],"requireMinApprovers":2}""")]
    [InlineData("production.yaml", "utf-8", "# Two of release.\r\napprovers:\r\n  - group:release\r\nrequireMinApprovers: 2\r\n")]
    [InlineData("production.YML", "utf-16", "approvers: ['group:release']\nrequireMinApprovers: 2\n")]
    public async Task File_means_the_same_however_it_was_saved(string name, string encoding, string text)
    {
        await File.WriteAllTextAsync(Path.Combine(folder.FullName, name), text, Encoding.GetEncoding(encoding));
        var service = new FakeService().On(List, """{"items":[]}""").On(Put, Stored());
        (await Run.Async(service, "policy", "apply", folder.FullName)).Exit.ShouldBe(0);
        var sent = JsonNode.Parse(service.Calls[^1].Body)!.AsObject();
        sent.Remove("name");
        JsonNode.DeepEquals(sent, JsonNode.Parse(Written)).ShouldBeTrue(service.Calls[^1].Body);
    }

    [Theory]
    [InlineData("production.json", "", "production.json is not valid JSON: the input is empty.")]
    [InlineData("production.json", " \r\n", "production.json is not valid JSON: the input is empty.")]
    [InlineData("production.json", "// later", "production.json is not valid JSON: the input is empty.")]
    [InlineData("production.json", "[]", "production.json is not a valid policy: expected a JSON object.")]
    [InlineData("production.json", "{\n \"approvers\": group:release}", "production.json is not valid JSON: line 2: ")]
    [InlineData("Production.json", "{}", "Production.json: 'Production' is not a valid policy name. Set 'name' to 1 to 100 characters (a-z, 0-9, '.', '_' and '-').")]
    [InlineData("production.txt", "{}", " contains no .json, .jsonc, .yaml or .yml files.")]
    [InlineData("production.yaml", "# later\n", "production.yaml is not valid YAML: line 1: The file is empty.")]
    [InlineData("production.yaml", "- group:release\n", "production.yaml is not a valid policy: expected a YAML mapping.")]
    [InlineData("production.yaml", "approvers: [a\nrequireMinApprovers: 2\n", "production.yaml is not valid YAML: line ")]
    [InlineData("production.yaml", "timeoutMs: 1\ntimeoutMs: 2\n", "production.yaml is not valid YAML: line 2: ")]
    [InlineData("production.yaml", "name: a\n---\nname: b\n", "line 3: A file can contain only one document.")]
    [InlineData("production.yaml", "description: !!str 5\n", "line 1: Tags are not supported.")]
    [InlineData("production.yaml", "name: a\ntimeoutMs: 10_000\n", "production.yaml is not valid YAML: line 2: 10_000 is ambiguous")]
    [InlineData("production.yaml", "[a]: 1\n", "line 1: A key must be a string.")]
    [InlineData("production.yaml", "autoApprove: &self\n  not: *self\n", "The document is nested too deeply.")]
    public async Task File_that_is_no_policy_is_named_with_the_cause_before_anything_is_sent(string name, string text, string message)
    {
        FileOf(name, text);
        var service = new FakeService();
        var run = await Run.Async(service, "policy", "apply", folder.FullName);
        run.Exit.ShouldBe(2);
        run.Error.ShouldContain(message);
        service.Calls.ShouldBeEmpty();
    }

    [Fact]
    public async Task Prune_keeps_a_policy_whose_file_is_YAML_and_ignores_other_extensions()
    {
        FileOf("production.json", Written);
        FileOf("refunds.yaml", "approvers: [group:release]\nrequireMinApprovers: 2\n");
        FileOf("README.md", "# Policies");
        var service = new FakeService().On(List, Items(Stored(), Stored(name: "refunds"))).On(Put, Stored()).On("PUT /api/policies/refunds", Stored(name: "refunds"));

        (await Run.Async(service, "policy", "apply", folder.FullName, "--prune")).ShouldBe(new Run(0, "production: unchanged\nrefunds: unchanged\n", ""));
        service.Has("DELETE").ShouldBeFalse();
    }

    [Theory]
    [InlineData("1234567.89", "1234567.89")]
    [InlineData("9007199254740993", "9007199254740993")]
    [InlineData("'1000'", "\"1000\"")]
    [InlineData("'007'", "\"007\"")]
    [InlineData("True", "true")]
    [InlineData("no", "\"no\"")]
    [InlineData("NULL", "null")]
    [InlineData("~", "null")]
    [InlineData("'null'", "\"null\"")]
    [InlineData("[&limit 5, *limit]", "[5,5]")]
    public async Task Yaml_value_keeps_its_type_and_digits(string yaml, string json)
    {
        var service = new FakeService().On(List, """{"items":[]}""").On(Put, Stored());
        var run = await Run.Async(service, "policy", "apply", FileOf("production.yaml", $"autoApprove:\n  value: {yaml}\n"));
        run.Exit.ShouldBe(0, run.Error);
        service.Calls[^1].Body.ShouldBe("""{"autoApprove":{"value":""" + json + "}}");
    }

    [Theory]
    [InlineData("staging.json")]
    [InlineData("staging.yaml")]
    public async Task Exported_policy_under_another_file_name_does_not_overwrite_the_original(string name)
    {
        var service = new FakeService().On(List, Items(Stored())).On(Put, Stored(min: 1));
        var run = await Run.Async(service, "policy", "apply", FileOf(name, Stored(min: 1)));
        run.Exit.ShouldBe(2);
        run.Error.ShouldContain($"{name} was exported from the policy 'production' and would overwrite it.");
        service.Calls.ShouldBeEmpty();
    }

    [Fact]
    public async Task Exported_policy_is_applied_from_a_file_with_its_name_and_from_standard_input()
    {
        static FakeService Service() => new FakeService().On(List, Items(Stored())).On(Put, Stored(min: 1));
        (await Run.Async(Service(), "policy", "apply", FileOf("production.json", Stored(min: 1)))).Output.ShouldStartWith("production: changed");
        (await Run.Async(Service(), Stored(min: 1), CancellationToken.None, "policy", "apply", "-")).Output.ShouldStartWith("production: changed");
    }

    [Fact]
    public async Task Two_files_of_one_policy_are_refused()
    {
        FileOf("production.json", "{}");
        FileOf("copy.json", """{"name":"production"}""");
        (await Run.Async(new FakeService(), "policy", "apply", folder.FullName)).Error.ShouldMatch(@"production\.json and .*copy\.json both define the policy production\.");
    }

    [Fact]
    public async Task Standard_input_needs_a_name_in_it()
    {
        (await Run.Async(new FakeService(), Written, CancellationToken.None, "policy", "apply", "-")).Error.ShouldContain("Standard input: '-' is not a valid policy name");
        var service = new FakeService().On(List, """{"items":[]}""").On(Put, Stored());
        (await Run.Async(service, """{"name":"production"}""", CancellationToken.None, "policy", "apply", "-")).Exit.ShouldBe(0);
    }

    [Fact]
    public async Task Policy_that_the_service_refuses_is_named_and_no_other_is_changed()
    {
        FileOf("production.json", Written);
        FileOf("staging.json", """{"aprovers":[]}""");
        var service = new FakeService().On(List, """{"items":[]}""").On(Put, Stored())
            .On("PUT /api/policies/staging", """{"status":400,"code":"invalid-request","detail":"No.","errors":{"aprovers":["There is no such field."]}}""", HttpStatusCode.BadRequest, "application/problem+json");
        var run = await Run.Async(service, "policy", "apply", folder.FullName);
        var path = Path.Combine(folder.FullName, "staging.json");
        run.ShouldBe(new Run(1, "", $"{path}: invalid-request: aprovers: There is no such field.\n"));
        service.Calls.ShouldAllBe(call => call.Line == List || call.Line.EndsWith("?dryRun=true", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Policies_are_listed_shown_and_deleted()
    {
        const string stages = """{"name":"staged","version":1,"updatedAt":"2026-01-31T09:00:00.000Z","updatedBy":"user:olivia","stages":[{"name":"security","rules":[{"from":["group:security"],"min":2}]},{"rules":[{"from":[],"min":1}]}],"timeoutMs":null}""";
        var service = new FakeService().On(List, Items(Stored(), stages)).On("GET /api/policies/production", Stored()).On("GET /api/policies/staged", stages)
            .On("DELETE /api/policies/production", "", HttpStatusCode.NoContent);
        var list = await Run.Async(service, "policy", "list");
        list.Output.ShouldMatch("production +3 +service:ci +2 of group:release +user:olivia\n");
        list.Output.ShouldMatch("staged +1 +security: 2 of group:security, then 1 of all approvers +user:olivia\n");
        var shown = await Run.Async(service, "policy", "show", "production");
        shown.Output.ShouldMatch("Version +3, 2026-01-31 09:00:00Z by user:olivia\n");
        shown.Output.ShouldMatch("timeoutMs +1h\n");
        (await Run.Async(service, "policy", "show", "staged")).Output.ShouldMatch("timeoutMs +never\n");
        (await Run.Async(service, "policy", "show", "production", "-o", "json")).Output.ShouldBe(Stored() + "\n");
        (await Run.Async(service, "policy", "delete", "production")).ShouldBe(new Run(0, "", "Policy deleted.\n"));
        (await Run.Async(service, "policy", "delete", "..")).Exit.ShouldBe(2);
    }

    /// <summary>A policy as the service answers it.</summary>
    private static string Stored(string name = "production", int version = 3, string approvers = """["group:release"]""", int min = 2) =>
        $$"""{"name":"{{name}}","version":{{version}},"updatedAt":"2026-01-31T09:00:00.000Z","updatedBy":"user:olivia","requesters":["service:ci"],"approvers":{{approvers}},"requireMinApprovers":{{min}},"timeoutMs":3600000,"validForMs":null,"warnings":[]}""";

    private static string Items(params string[] policies) => $$"""{"items":[{{string.Join(',', policies)}}]}""";

    private string FileOf(string name, string text)
    {
        var path = Path.Combine(folder.FullName, name);
        File.WriteAllText(path, text);
        return path;
    }
}
