using System.CommandLine;
using System.Net;
using Approvals.Cli.Output;
using Approvals.Cli.Tests.Support;
using Approvals.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace Approvals.Cli.Tests.Packaged;

/// <summary>Runs the scripts in this folder with the packaged CLI and with the normal build, and compares the transcripts.</summary>
public sealed class CommandParityTests
{
    private const string Commands = "commands.sh";
    private const string TwoPersonCommands = "two-person.sh";

    private static readonly string Folder = Path.Combine(Built.Root, "tests/Approvals.Cli.Tests/Packaged");

    [Fact]
    public void Every_command_has_a_successful_call()
    {
        var terminal = new Terminal(TextReader.Null, TextWriter.Null, TextWriter.Null, _ => null);
        var root = CommandLine.Commands(new Session(terminal, _ => null, () => new FakeService()));
        var commands = root.Subcommands.SelectMany(PathsOf).ToList();
        var called = File.ReadLines(Path.Combine(Folder, Commands)).Concat(File.ReadLines(Path.Combine(Folder, TwoPersonCommands)))
            .Where(line => !line.StartsWith('#') && !line.Contains("--help", StringComparison.Ordinal))
            .Select(line => commands.FindLast(command => $"{line} ".Contains($"check 0 {command} ", StringComparison.Ordinal)))
            .OfType<string>();

        commands.ShouldContain(command => command == "policy apply");
        commands.Except(called, StringComparer.Ordinal).ShouldBeEmpty($"Add a line 'check 0 COMMAND ARGUMENTS' to {Folder}/{Commands}.");
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task CLI_passes_the_checks_of_every_command()
    {
        await using var peer = await StartPeerAsync();

        await TranscriptAsync(TestedPrograms.Cli, peer.Urls.Single()).ShouldNotThrowAsync();
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Packaged_CLI_prints_and_stores_the_same_as_the_framework_dependent_build()
    {
        await using var peer = await StartPeerAsync();
        var transcripts = await Task.WhenAll(
            TranscriptAsync(TestedPrograms.FrameworkDependentCli, peer.Urls.Single()),
            TranscriptAsync(TestedPrograms.PackagedCli, peer.Urls.Single()));

        using var scratch = new ScratchFolder();
        scratch.Write("framework-dependent", transcripts[0]);
        scratch.Write("packaged", transcripts[1]);
        var difference = await Shell.RunAsync($"cd '{scratch.Root}' && diff --unified=1 -F '^[$] ' framework-dependent packaged");
        difference.Exit.ShouldBe(0, difference.Output + difference.Error);
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task CLI_for_Alpine_passes_the_checks_of_every_command_under_a_musl_loader()
    {
        using var scratch = new ScratchFolder();
        await Tool.RunAsync($"{Folder}/musl.sh", scratch.Root);
        var file = Directory.GetFiles(scratch.PathOf("dist"), "approvals-*-linux-musl-x64").Single();
        await using var peer = await StartPeerAsync();

        // The manual names only Alpine's libstdc++ package, which depends on libgcc.
        var needed = await Shell.RunAsync($"objdump -p '{file}' | awk '/NEEDED/ {{ print $2 }}' | sort | xargs");
        needed.Output.Trim().ShouldBe("libc.musl-x86_64.so.1 libgcc_s.so.1 libstdc++.so.6", needed.Error);
        var sbom = await File.ReadAllTextAsync(scratch.PathOf("dist/sbom.cdx.json"));
        sbom.ShouldContain("pkg:nuget/Microsoft.NETCore.App.Runtime.linux-musl-x64@");
        await TranscriptAsync(scratch.PathOf("approvals"), peer.Urls.Single()).ShouldNotThrowAsync();
    }

    /// <summary>Lists the commands that can run, each before its subcommands.</summary>
    private static IEnumerable<string> PathsOf(Command command)
    {
        var paths = command.Subcommands.SelectMany(PathsOf).Select(path => $"{command.Name} {path}");
        return command.Action is null ? paths : paths.Prepend(command.Name);
    }

    private static async Task<string> TranscriptAsync(string cli, string peer)
    {
        var settings = new Dictionary<string, string?>(StringComparer.Ordinal)
        {
            ["Channels:Webhook:Endpoints:peer:Url"] = peer + "/webhook",
            ["Channels:Webhook:Endpoints:peer:Secret"] = Tokens.SigningKey,
            ["Channels:Webhook:AllowPrivateNetworks"] = "true",
        };
        var transcript = await RunAsync(Commands, cli, peer, settings);
        settings["Approvals:Admin:Approvers"] = "user:ann";
        return transcript + await RunAsync(TwoPersonCommands, cli, peer, settings);
    }

    private static async Task<string> RunAsync(string script, string cli, string peer, Dictionary<string, string?> settings)
    {
        using var home = new ScratchFolder();
        var service = new RealService { MoreSettings = settings };
        await service.InitializeAsync();
        try
        {
            (string, string)[] environment =
            [
                ("CLI", cli), ("HOME", home.Root), ("ROOT", Built.Root), ("GITHUB_API_URL", peer),
                ("APPROVALS_URL", service.Url),
                ("APPROVALS_TOKEN", Tokens.Create("olivia", ["requester", "operator", "auditor"], [])),
                ("APPROVER", Tokens.Create("ann", ["approver"], ["ops"])),
            ];
            using var shell = new Shell($"source '{Folder}/transcript.sh'; source '{Folder}/{script}'", environment);
            var run = await shell.EndAsync(TimeSpan.FromMinutes(15));
            run.Exit.ShouldBe(0, $"{cli}: {run.Error}");
            return run.Output;
        }
        finally
        {
            await service.DisposeAsync();
        }
    }

    /// <summary>Starts a server that stands in for GitHub and for a webhook receiver.</summary>
    private static async Task<WebApplication> StartPeerAsync()
    {
        const string Rules = "/repos/acme/shop/environments/production/deployment_protection_rules";
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0));
        var peer = builder.Build();
        peer.MapPost("/webhook", () => Results.Ok());
        Answer("/orgs/acme/repos", """[{"name":"shop","archived":false}]""");
        Answer(Rules, """{"total_count":0,"custom_deployment_protection_rules":[]}""");
        Answer(Rules + "/apps", """{"total_count":1,"available_custom_deployment_protection_rule_integrations":[{"id":7,"slug":"a"}]}""");
        peer.MapPost(Rules, (Dictionary<string, int> rule) => Results.StatusCode(rule["integration_id"] == 7 ? 201 : 422));
        await peer.StartAsync();
        return peer;

        void Answer(string path, string json) => peer.MapGet(path, () => Results.Text(json, "application/json"));
    }
}
