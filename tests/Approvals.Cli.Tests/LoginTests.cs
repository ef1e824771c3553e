using System.Net;
using System.Runtime.Versioning;
using Approvals.Cli.Tests.Support;

namespace Approvals.Cli.Tests;

[UnsupportedOSPlatform("windows")]
public sealed class LoginTests : IDisposable
{
    private const string Caller = """{"principal":"service:ci","roles":["requester"],"groups":["group:ops"]}""";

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
    public async Task Refused_or_missing_key_is_not_saved()
    {
        service.Refuse("GET /api/me", HttpStatusCode.Unauthorized, "unauthenticated", "The key is not valid.");
        (await RunAsync("login --token ak_wrong")).Exit.ShouldBe(1);
        (await RunAsync("login")).Exit.ShouldBe(2);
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

    private async Task<Run> RunAsync(string line, string input = "")
    {
        var (output, error) = (new StringWriter(), new StringWriter());
        var exit = await new CommandLine(output, error, environment.GetValueOrDefault, () => new Recorder(sent) { InnerHandler = service }, new StringReader(input)).RunAsync(line.Split(' '));
        return new Run(exit, output.ToString(), error.ToString());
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
