using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Client.Ci;
using Approvals.Client.Contracts;
using Approvals.Client.Tests.Support;

namespace Approvals.Client.Tests.Ci;

/// <summary>The cases that the Python and TypeScript clients also run.</summary>
public sealed class StarterTests : IDisposable
{
    private const string RequiredFields = """
        {"id":"0199aaaa-0000-7000-8000-000000000001","version":1,"revision":1,"status":"pending","title":"Deploy","requester":"service:ci"}
        """;

    private static readonly string Table = Path.Combine(ServiceProcess.Metadata("Root"), "tests/ci-starters.json");

    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory();

    public static TheoryData<string> Names => [.. Cases().Select(row => (string)row["name"]!)];

    public void Dispose() => folder.Delete(recursive: true);

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Request_names_the_starters(string name)
    {
        var row = Cases().Single(other => (string?)other["name"] == name);
        var refusals = new Queue<JsonNode?>(row["refusals"]?.AsArray() ?? []);
        var request = Merge("""{"title":"Deploy"}""", row["request"]).Deserialize(ClientJson.Default.CreateApproval)!;
        var facts = new RunFacts(variable => (string?)row["environment"]![variable]) { Directory = folder.FullName };
        if ((string?)row["author"] is { } author)
            Commit(author);
        JsonArray sent = [];
        List<string> keys = [];
        List<string> log = [];
        var sender = new RequestSender(new ApprovalsClient(new Uri("http://127.0.0.1")).Repeater, CreateAsync, log.Add);

        var failure = await Record.ExceptionAsync(() => facts.CreateAsync(request, "key", sender, CancellationToken.None));

        sent.ToJsonString().ShouldBe(row["sent"]!.ToJsonString());
        keys[^1].ShouldBe((string?)row["lastKey"] ?? "key");
        (failure?.ShouldBeOfType<ApprovalsException>().Code).ShouldBe((string?)row["error"]);
        string.Join('\n', log).ShouldBe((string?)row["warning"] ?? "");
        if (row["sentNext"] is { } next)
        {
            sent.Clear();
            await facts.CreateAsync(request, "next", sender, CancellationToken.None);
            sent.ToJsonString().ShouldBe($"[{next.ToJsonString()}]");
        }

        Task<Approval> CreateAsync(CreateApproval body, string key)
        {
            var fields = JsonSerializer.SerializeToNode(body, ClientJson.Default.CreateApproval)!.AsObject();
            fields.Remove("title");
            fields.Remove("timeoutMs");
            sent.Add(fields);
            keys.Add(key);
            if (refusals.TryDequeue(out var problem))
                throw RefusalOf(problem!);
            return Task.FromResult(JsonSerializer.Deserialize(RequiredFields, ClientJson.Default.Approval)!);
        }
    }

    [Fact]
    public void Approval_has_the_starters_that_the_server_found()
    {
        var fields = JsonNode.Parse("""
            {"alsoStartedBy":["user:alee"],"starters":{"excluded":["user:ann"],"unmatched":["user:alee"],"summary":"Ann cannot vote."}}
            """);

        var approval = Merge(RequiredFields, fields).Deserialize(ClientJson.Default.Approval)!;

        approval.AlsoStartedBy.ShouldBe(["user:alee"]);
        var starters = approval.Starters.ShouldNotBeNull();
        (starters.Excluded.Single(), starters.Unmatched.Single(), starters.Summary).ShouldBe(("user:ann", "user:alee", "Ann cannot vote."));
    }

    private void Commit(string author)
    {
        var git = new Git(RunFacts.ProcessVariable("PATH"), trustsOwner: false);
        git.Read(folder.FullName, ["init", "-q"], CancellationToken.None);
        string[] committer = ["-c", "user.name=Committer", "-c", "user.email=committer@example.com"];
        string[] commit = ["commit", "-q", "--no-gpg-sign", "--allow-empty", "-m", "Change", $"--author=Author <{author}>"];
        git.Read(folder.FullName, [.. committer, .. commit], CancellationToken.None);
    }

    private static IEnumerable<JsonNode> Cases() => JsonNode.Parse(File.ReadAllText(Table))!["cases"]!.AsArray().OfType<JsonNode>();

    private static ApprovalsException RefusalOf(JsonNode problem)
    {
        if (problem["approval"] is { } earlier)
            problem["approval"] = Merge(RequiredFields, earlier);
        var status = (HttpStatusCode)(int)problem["status"]!;
        return new ApprovalsException("No.", status, problem.Deserialize(ClientJson.Default.Problem), null);
    }

    private static JsonNode Merge(string defaults, JsonNode? fields)
    {
        var merged = JsonNode.Parse(defaults)!;
        foreach (var (name, value) in fields?.AsObject() ?? [])
            merged[name] = value?.DeepClone();
        return merged;
    }
}
