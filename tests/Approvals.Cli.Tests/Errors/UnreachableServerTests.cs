using System.Net;
using System.Net.Sockets;
using Approvals.Cli.Tests.Support;

namespace Approvals.Cli.Tests.Errors;

/// <summary>The tool's real retries and time limits, against a port that does not respond.</summary>
[Trait("Tier", "Release")]
public sealed class UnreachableServerTests : IDisposable
{
    private const string Hook = """approvals hook claude-code <<< '{"hook_event_name":"PreToolUse","tool_name":"Bash","tool_input":{"command":"ls"},"tool_use_id":"t"}'""";

    private readonly Socket port = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);

    public UnreachableServerTests() => port.Bind(new IPEndPoint(IPAddress.Loopback, 0));

    public void Dispose() => port.Dispose();

    [Fact]
    public async Task Refused_connection_denies_a_tool_call_and_fails_a_command()
    {
        var runs = await Task.WhenAll(RunAsync(Hook), RunAsync($"approvals show {FakeService.Id}"));
        ShouldDeny(runs[0]);
        (runs[1].Exit, runs[1].Output).ShouldBe((1, ""));
        runs[1].Error.ShouldStartWith($"Cannot reach http://{port.LocalEndPoint}/: ");
    }

    /// <summary>An agent runs the tool if its hook times out.</summary>
    [Fact]
    public async Task Hook_denies_the_call_if_the_server_accepts_the_connection_and_never_responds()
    {
        port.Listen();
        ShouldDeny(await RunAsync(Hook + " --wait 1s"));
    }

    private static void ShouldDeny(Run run)
    {
        run.Exit.ShouldBe(0, run.Error);
        run.Output.ShouldContain("\"permissionDecision\":\"deny\"");
        run.Output.ShouldContain("server is unavailable");
    }

    private Task<Run> RunAsync(string command) => Shell.RunAsync(command, ("APPROVALS_URL", $"http://{port.LocalEndPoint}"), ("APPROVALS_TOKEN", "secret"));
}
