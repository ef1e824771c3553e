using System.Net;
using System.Runtime.Versioning;
using Approvals.Cli.Tests.Support;

namespace Approvals.Cli.Tests.Login;

[UnsupportedOSPlatform("windows")]
public sealed class LoginTests : IDisposable
{
    private const string Caller = """{"principal":"service:ci","roles":["requester"],"groups":["group:ops"]}""";

    private const string Code = """{"device_code":"d","user_code":"U","verification_uri":"u","interval":0,"expires_in":600}""";

    private const string ToolCall = """{"hook_event_name":"PreToolUse","tool_name":"Bash","tool_input":{"command":"ls"}}""";

    private readonly DirectoryInfo home = Directory.CreateTempSubdirectory("approvals-home-");
    private readonly Dictionary<string, string> environment = new(StringComparer.Ordinal);
    private readonly FakeService service = new();
    private readonly List<string> sent = [];

    public LoginTests() => environment["HOME"] = home.FullName;

    private string LoginFile => Path.Combine(home.FullName, ".config/approvals/login.json");

    public void Dispose()
    {
        service.Dispose();
        home.Delete(recursive: true);
    }

    [Fact]
    public async Task Saved_key_is_private_and_is_sent_only_to_its_server()
    {
        service.On("GET /api/me", Caller);
        (await RunAsync("login --url https://one --with-token", "ak_secret\r\n")).Output.ShouldContain("as service:ci");
        File.GetUnixFileMode(LoginFile).ShouldBe(UnixFileMode.UserRead | UnixFileMode.UserWrite);
        (await RunAsync("whoami")).Output.ShouldMatch(@"https://one/\s+Principal\s+service:ci\s+Roles\s+requester\s+Groups\s+group:ops");
        await RunAsync("whoami --url https://two");
        await RunAsync("whoami --url http://one");
        await RunAsync("whoami --token other");
        (await RunAsync("logout")).Exit.ShouldBe(0);
        await RunAsync("whoami --url https://one");
        sent.ShouldBe(["https://one ak_secret", "https://one ak_secret", "https://two ", "http://one ", "https://one other", "https://one "]);
    }

    [Fact]
    public async Task Personal_sign_in_is_saved_beside_the_key_of_version_0_3_which_hooks_go_on_using()
    {
        Directory.CreateDirectory(Path.GetDirectoryName(LoginFile)!);
        await File.WriteAllTextAsync(LoginFile, """{"url":"https://one/","token":"ak_agent"}""");
        await SignInAsync();

        await RunAsync("whoami");
        service.Refuse("POST /api/approvals", HttpStatusCode.Forbidden, "forbidden", "No.");
        await RunAsync("hook claude-code", ToolCall);
        await RunAsync("logout");

        sent.ShouldBe(["https://one pt_ann", "https://one ak_agent", "https://one pt_ann"]);
        service.Calls.Last().Line.ShouldBe("DELETE /api/device/token");
    }

    [Theory]
    [InlineData("""{"personal":{"url":"https://one/","token":"pt_new"}}""", 0, "pt_new")]
    [InlineData("""{"personal":{"url":"https://two/","token":"pt_new"}}""", 1, "pt_ann")]
    [InlineData("""{"url":"https://one/","token":"ak_agent"}""", 1, "pt_ann")]
    public async Task Wait_continues_only_with_a_new_sign_in_to_the_same_server(string saved, int exit, string lastToken)
    {
        const string Poll = $"GET /api/approvals/{FakeService.Id}/decision";
        await SignInAsync();
        service.On($"GET /api/approvals/{FakeService.Id}", FakeService.Approval());
        service.Refuse(Poll, HttpStatusCode.Unauthorized, "unauthenticated", "").On(Poll, FakeService.Approval("approved"));
        service.Before = call => call == Poll ? File.WriteAllTextAsync(LoginFile, saved) : Task.CompletedTask;

        var run = await RunAsync($"wait {FakeService.Id}");

        run.Exit.ShouldBe(exit, run.Error);
        sent[^1].ShouldBe($"https://one {lastToken}");
    }

    [Fact]
    public async Task Agents_are_led_to_a_key_if_there_is_only_a_personal_sign_in()
    {
        await SignInAsync();

        (await RunAsync("hook install claude-code")).Output.ShouldContain("approvals login --key");
        (await RunAsync("mcp")).Error.ShouldContain("approvals login --key");
        var hook = await RunAsync("hook claude-code", ToolCall);
        (hook.Exit, hook.Error.Contains("approvals login --key", StringComparison.Ordinal)).ShouldBe((2, true), hook.Error);
        sent.ShouldBeEmpty();
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Login_without_a_terminal_prints_the_link_and_the_code(bool isInputClosed)
    {
        using var input = new SlowInput("");
        if (isInputClosed)
            input.End();
        service.On("GET /api/me", Caller).On("POST /api/device/code", Code).On("POST /api/device/token", """{"access_token":"pt_ann"}""");

        var run = await RunAsync("login", input, new InstantTime());

        run.Exit.ShouldBe(0, run.Error);
        run.Error.ShouldContain("Open u and enter this code: U");
        (await File.ReadAllTextAsync(LoginFile)).ShouldContain("pt_ann");
    }

    [Theory]
    [InlineData(HttpStatusCode.OK, Code)]
    [InlineData(HttpStatusCode.NotFound, "{}")]
    [InlineData(HttpStatusCode.ServiceUnavailable, "{}")]
    public async Task Key_that_arrives_after_the_sign_in_was_tried_is_saved(HttpStatusCode status, string body)
    {
        using var input = new SlowInput("ak_slow\n");
        service.On("GET /api/me", Caller).On("POST /api/device/code", body.Replace(":0,", ":5,", StringComparison.Ordinal), status);
        service.On("POST /api/device/token", """{"error":"authorization_pending"}""", HttpStatusCode.BadRequest);
        service.Before = _ => Task.Run(input.End);

        var run = await RunAsync("login", input, new InstantTime());

        run.Exit.ShouldBe(0, run.Error);
        (await File.ReadAllTextAsync(LoginFile)).ShouldContain("ak_slow");
    }

    [Fact]
    public async Task Denied_sign_in_does_not_wait_for_an_open_pipe()
    {
        using var input = new SlowInput("");
        service.On("POST /api/device/code", Code).On("POST /api/device/token", """{"error":"access_denied"}""", HttpStatusCode.BadRequest);
        (await RunAsync("login", input, new InstantTime())).Exit.ShouldBe(1);
    }

    [Fact]
    public async Task Key_without_the_approver_role_is_told_how_to_vote_as_a_person()
    {
        service.Refuse("GET /api/me", HttpStatusCode.Forbidden, "forbidden", "This action requires the approver role.");
        (await RunAsync("whoami --token ak_ci")).Error.ShouldContain("approvals login --allow vote");
    }

    [Fact]
    public async Task Refused_or_missing_key_is_not_saved()
    {
        service.Refuse("GET /api/me", HttpStatusCode.Unauthorized, "unauthenticated", "The key is not valid.");
        (await RunAsync("login --token ak_wrong")).Exit.ShouldBe(1);
        (await RunAsync("login --with-token")).Exit.ShouldBe(2);
        File.Exists(LoginFile).ShouldBeFalse();
    }

    [Fact]
    public async Task Damaged_login_is_named_and_logout_removes_it()
    {
        Directory.CreateDirectory(Path.GetDirectoryName(LoginFile)!);
        await File.WriteAllTextAsync(LoginFile, "[]");
        (await RunAsync("whoami")).Error.ShouldContain(LoginFile);
        await RunAsync("logout");
        File.Exists(LoginFile).ShouldBeFalse();
    }

    [Fact]
    public async Task Doctor_runs_the_server_from_the_PATH()
    {
        var program = Path.Combine(home.FullName, "approvals-server");
        File.CreateSymbolicLink(program, "/bin/false");
        environment["PATH"] = $"/nowhere:{home.FullName}";
        var run = await RunAsync("doctor");
        (run.Exit, run.Error).ShouldBe((1, ""));
    }

    private async Task SignInAsync()
    {
        service.On("GET /api/me", Caller);
        service.On("POST /api/device/code", Code);
        service.On("POST /api/device/token", """{"access_token":"pt_ann"}""");
        var run = await RunAsync("login --url https://one --allow vote");
        run.Exit.ShouldBe(0, run.Error);
        sent.Clear();
    }

    private Task<Run> RunAsync(string line, string input = "") => RunAsync(line, new StringReader(input), TimeProvider.System);

    private async Task<Run> RunAsync(string line, TextReader input, TimeProvider time)
    {
        var (output, error) = (new StringWriter(), new StringWriter());
        var exit = await new CommandLine(output, error, environment.GetValueOrDefault, () => new Recorder(sent) { InnerHandler = service }, input, time)
            .RunAsync(line.Split(' '));
        return new Run(exit, output.ToString(), error.ToString());
    }

    /// <summary>A pipe that stays silent until the test ends it.</summary>
    private sealed class SlowInput(string text) : TextReader
    {
        private readonly TaskCompletionSource<string> end = new();

        public void End() => end.TrySetResult(text);

        public override string ReadToEnd() => end.Task.GetAwaiter().GetResult();

        protected override void Dispose(bool disposing)
        {
            End();
            base.Dispose(disposing);
        }
    }

    private sealed class Recorder(List<string> sent) : DelegatingHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            sent.Add($"{request.RequestUri!.GetLeftPart(UriPartial.Authority)} {request.Headers.Authorization?.Parameter}");
            return base.SendAsync(request, cancellationToken);
        }
    }
}
