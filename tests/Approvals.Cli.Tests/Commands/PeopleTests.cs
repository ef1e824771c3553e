using System.Text.Json.Nodes;
using Approvals.Cli.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Commands;

/// <summary>The commands for people and groups, against the real server.</summary>
[Trait("Tier", "CI")]
public sealed class PeopleTests(RealService service) : IClassFixture<RealService>
{
    private const string Bob = "bob@example.com";

    private static readonly string Operator = Tokens.Create("olivia", ["operator"], []);

    [Fact]
    public async Task Script_manages_an_account_and_a_group_and_can_retry_every_command()
    {
        await TwiceAsync("person", "invite", Bob, "--role", "approver,operator");
        await TwiceAsync("group", "create", "eng/platform, west");
        ((int)(await TwiceAsync("group", "add", "eng/platform, west", Bob, "--wait"))!["memberCount"]!).ShouldBe(1);
        ((int)(await TwiceAsync("group", "remove", "group:eng/platform, west", "user:" + Bob))!["memberCount"]!).ShouldBe(0);
        (await Run.Async(service, Operator, ["group", "remove", "eng/platform, west", ".."])).Exit.ShouldNotBe(0);
        (await Run.Async(service, Operator, ["group", "remove", "misspelled", Bob])).Error.ShouldContain("No group has this name.");
        await TwiceAsync("group", "delete", "eng/platform, west");

        var edited = await Run.Async(service, Operator, ["person", "edit", Bob, "--role", "approver", "--display-name", "Bob Stone"]);
        edited.Error.ShouldContain("Current roles: approver. Removed: operator.");
        ((string?)(await TwiceAsync("person", "edit", Bob, "--no-groups", "--manager", ""))!["displayName"]).ShouldBe("Bob Stone");
        ((string?)(await TwiceAsync("person", "unlock", Bob))!["person"]).ShouldBe("user:" + Bob);
        (await TwiceAsync("person", "reactivate", Bob))!["invitation"].ShouldBeNull();
        ((bool)(await TwiceAsync("person", "deactivate", Bob))!["active"]!).ShouldBeFalse();
        (await Run.Async(service, Operator, ["person", "reactivate", Bob])).Output.ShouldStartWith(service.Url + "/invite/");
    }

    [Fact]
    public async Task Protected_commands_exit_with_13_or_wait_for_the_second_person()
    {
        var server = new RealService
        {
            MoreSettings = new Dictionary<string, string?>(StringComparer.Ordinal) { ["Approvals:Admin:Approvers"] = "user:sam" },
        };
        await server.InitializeAsync();
        try
        {
            string[][] commands =
            [
                ["person", "invite", Bob], ["group", "create", "ops"], ["group", "add", "ops", Bob], ["group", "remove", "ops", Bob],
                ["group", "delete", "ops"], ["person", "edit", Bob, "--no-roles", "--login", "bobby"],
            ];
            foreach (var command in commands)
                await ApproveAsync(server, command);
            (await Run.Async(server, Operator, ["person", "deactivate", Bob])).Exit.ShouldBe(0);
            await ApproveAsync(server, ["person", "reactivate", Bob]);
        }
        finally
        {
            await server.DisposeAsync();
        }
    }

    private static async Task ApproveAsync(RealService server, string[] command)
    {
        var proposed = await Run.Async(server, Operator, command);
        proposed.Exit.ShouldBe(13, proposed.Error);
        var waiting = Run.Async(server, Operator, [.. command, "--wait"]);
        using var http = new HttpClient { DefaultRequestHeaders = { Authorization = new("Bearer", Tokens.Create("sam", [], [])) } };
        using var vote = await http.PostAsync(new Uri($"{server.Url}/api/approvals/{proposed.Error.TrimEnd()[^36..]}/approve"), null);
        vote.EnsureSuccessStatusCode();
        var applied = await waiting;
        applied.Exit.ShouldBe(0, applied.Error);
    }

    /// <returns>The JSON that the second run printed.</returns>
    private async Task<JsonNode?> TwiceAsync(params string[] args)
    {
        var first = await Run.Async(service, Operator, args);
        first.Exit.ShouldBe(0, first.Error);
        var second = await Run.Async(service, Operator, [.. args, "-o", "json"]);
        second.Exit.ShouldBe(0, second.Error);
        return JsonNode.Parse(second.Output);
    }
}
