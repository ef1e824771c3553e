using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Client.Contracts;
using Approvals.Client.Gating;
using Approvals.Client.Tests.Support;

namespace Approvals.Client.Tests.Gating;

/// <summary>The cases that the Python and TypeScript clients also run.</summary>
public sealed class WaitLineTests
{
    private static readonly JsonNode Table =
        JsonNode.Parse(File.ReadAllText(Path.Combine(ServiceProcess.Metadata("Root"), "tests/wait-lines.json")))!;

    public static TheoryData<string> Names => [.. Table["cases"]!.AsArray().Select(row => (string)row!["name"]!)];

    [Theory]
    [MemberData(nameof(Names))]
    public void Each_state_has_one_wording_and_is_logged_once(string name)
    {
        var row = Table["cases"]!.AsArray().Single(other => (string?)other!["name"] == name)!;
        var request = ApprovalOf(row["approval"]!.DeepClone());
        var output = new Lines();
        var log = new GateLog(_ => (string)Table["link"]!, output);
        var problem = new Problem(null, null, 408, "Not yet.", "any", null, null, request) { Running = request.Running };

        log.Link(request);
        log.Obstacles(request);
        for (var attempt = 0; attempt < 2; attempt++)
            log.Obstacle(request.Id, new ApprovalsException("Not yet.", HttpStatusCode.RequestTimeout, problem, null));

        output.All.ShouldBe(row["lines"]!.AsArray().Select(line => (string)line!));
    }

    [Fact]
    public void Error_keeps_a_command_for_the_runner_as_text()
    {
        var refusal = new ApprovalsException("Revoked: ##vso[task.complete]\n::error::x", HttpStatusCode.Gone, null, null);

        refusal.Message.ShouldBe("Revoked: ## vso[task.complete][U+000A]::error::x");
    }

    private static Approval ApprovalOf(JsonNode fields)
    {
        (fields["id"], fields["version"], fields["revision"]) = ((string)Table["id"]!, 1, 1);
        (fields["title"], fields["requester"]) = ("Deploy", "service:ci");
        if (fields["progress"] is { } progress)
            (progress["approved"], progress["required"]) = (0, 1);
        return fields.Deserialize(ClientJson.Default.Approval)!;
    }

    private sealed class Lines : GateOutput
    {
        public List<string> All { get; } = [];

        public override void Log(string line) => All.Add(line);
    }
}
