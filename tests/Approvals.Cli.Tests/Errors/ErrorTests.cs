using System.CommandLine;
using System.CommandLine.Parsing;
using System.Net;
using System.Text.Json.Nodes;
using Approvals.Cli.Errors;
using Approvals.Cli.Output;
using Approvals.Cli.Tests.Support;

namespace Approvals.Cli.Tests.Errors;

/// <summary>An error is one sentence and one remedy, and names the option or variable to change.</summary>
public sealed class ErrorTests
{
    private const string Create = "POST /api/approvals";
    private const string UnknownKey = "This API key is unknown. Check the key that you send in the Authorization: Bearer header.";
    private const string NoToken = "Send an API key or token in the Authorization: Bearer header.";

    /// <summary>These commands report to an agent or call another program, so they do not print the API's field errors.</summary>
    private static readonly string[] OtherCommands = ["hook", "mcp", "github", "doctor", "db", "rebuild"];

    /// <summary>These options set no field of the API.</summary>
    private static readonly string[] LocalOptions =
    [
        "--url", "--token", "--output", "--file", "--idempotency-key", "--wait-for", "--pin", "--no-pin", "--command", "--journal",
        "--run-id", "--jwks", "--since", "--end", "--delivery",
    ];

    [Fact]
    public void Every_option_with_a_value_is_mapped_to_its_field_or_sets_none()
    {
        var terminal = new Terminal(TextReader.Null, TextWriter.Null, TextWriter.Null, _ => null);
        var root = CommandLine.Commands(new Session(terminal, _ => null, () => new FakeService()));
        var commands = WithDescendants(root).ToList();
        var options = commands.SelectMany(command => command.Options).ToList();
        var mapped = FieldOptions.All.Select(entry => entry.Option).ToList();

        var withValue = options.Where(option => option.Arity.MinimumNumberOfValues > 0).Select(option => option.Name);
        withValue.Except(mapped).Except(LocalOptions).ShouldBeEmpty("add each option to FieldOptions, or to LocalOptions in this test");
        var symbols = options.Concat<Symbol>(commands.SelectMany(command => command.Arguments));
        mapped.Concat(LocalOptions).ShouldBeSubsetOf(symbols.Select(symbol => symbol.Name));

        static IEnumerable<Command> WithDescendants(Command command) =>
            command.Subcommands.Where(child => !OtherCommands.Contains(child.Name)).SelectMany(WithDescendants).Prepend(command);
    }

    [Theory]
    [InlineData("--approver group:a --approver ops", "approvers[1]", "Must be a name.", "--approver 'ops' must be a name.")]
    [InlineData("--min 2 --timeout 1h", "requireMinApprovers timeoutMs", "Not allowed.", "--min, --timeout: Not allowed.")]
    [InlineData("--valid-for 2h", "validForMs", "At most 3600000 ms.", "--valid-for: At most 1h.")]
    [InlineData("--min 2", "requireMinApprovers", "Not if timeoutAction is approve.", "--min: Not if --on-timeout is approve.")]
    [InlineData("--context {}", "context/amount", "Must be a number.", "--context (context/amount) must be a number.")]
    [InlineData("--description-file -", "description", "Too long.", "--description-file: Too long.")]
    [InlineData("--file -", "timeoutMs", "Must be less than 5000 ms.", "timeoutMs: Must be less than 5000 ms.")]
    [InlineData("", "stages[0].name", "Must be unique.", "stages[0].name: Must be unique.")]
    public async Task Field_is_named_as_the_user_set_it(string options, string fields, string message, string line)
    {
        var errors = new JsonObject(fields.Split(' ').Select(field => KeyValuePair.Create(field, (JsonNode?)new JsonArray(message))));
        var problem = new JsonObject { ["code"] = "invalid-request", ["detail"] = "Fields are wrong.", ["errors"] = errors };
        var service = new FakeService().On(Create, problem.ToJsonString(), HttpStatusCode.BadRequest, "application/problem+json");
        string[] args = [.. CommandLineParser.SplitCommandLine($"request --title Deploy {options}")];

        var run = await Run.Async(service, """{"title":"Deploy"}""", CancellationToken.None, args);

        run.ShouldBe(new Run(1, "", $"invalid-request: {line}\n"));
    }

    [Theory]
    [InlineData(null, NoToken, "You are not signed in. Run 'approvals login', or set APPROVALS_TOKEN to an API key.")]
    [InlineData("ak_x", UnknownKey, "This API key is unknown. Set APPROVALS_TOKEN to a valid API key or token.")]
    [InlineData("a.b.c", NoToken, "The token is not valid or has expired. Set APPROVALS_TOKEN to a valid API key or token.")]
    [InlineData("ak_x", "This key was revoked. Ask for a new key.", "APPROVALS_TOKEN: This key was revoked. Ask for a new key.")]
    public async Task Refused_token_has_one_cause_and_one_remedy(string? token, string detail, string line)
    {
        var service = new FakeService().Refuse(Create, HttpStatusCode.Unauthorized, "unauthenticated", detail);
        var environment = new Dictionary<string, string>(StringComparer.Ordinal) { ["APPROVALS_URL"] = "http://service" };
        if (token is not null)
            environment["APPROVALS_TOKEN"] = token;

        var run = await Run.WithEnvironmentAsync(service, environment, "request", "--title", "Deploy", "--wait");

        run.ShouldBe(new Run(1, "", $"unauthenticated: {line}\n"));
    }

    [Fact]
    public async Task Rate_limit_says_once_when_to_try_again()
    {
        const string Detail = "Rate limit exceeded. Try again in 2 min.";
        var service = new FakeService { RetryAfter = TimeSpan.FromMinutes(2) };
        service.Refuse(Create, HttpStatusCode.TooManyRequests, "rate-limited", Detail);

        (await Run.Async(service, "request", "--title", "Deploy")).Error.ShouldBe($"rate-limited: {Detail}\n");
    }
}
