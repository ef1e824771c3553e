using System.Text.Json;
using Approvals.Samples.Tests.Support;
using Approvals.Testing;

namespace Approvals.Samples.Tests.GitComparisons;

/// <summary>On random commit graphs, the gate of each language sends exactly what Git answers.</summary>
[Collection(LiveServiceCollection.Name)]
[Trait("Tier", "Release")]
public sealed class GitComparisonTests(LiveService service)
{
    // Each program asks once for each deployment in a file. The server refuses every request after it has recorded it.
    private const string Python = """
        import json, os, sys
        from approvals import ApprovalsException, gate
        for number, one in enumerate(json.load(open(sys.argv[1]))):
            os.chdir(one["Folder"])
            try:
                gate.ask("Deploy", concurrency=str(number), paths=one["Paths"], revision=one["Revision"])
            except ApprovalsException as refusal:
                assert refusal.status == 403, refusal
        """;

    private const string TypeScript = """
        import { readFileSync } from "node:fs";
        import { gate } from "approvals-client";
        for (const [number, one] of JSON.parse(readFileSync(process.argv[1])).entries()) {
          process.chdir(one.Folder);
          const options = { concurrency: String(number), paths: one.Paths, revision: one.Revision ?? undefined };
          await gate.ask("Deploy", options).catch((refusal) => {
            if (refusal.status !== 403) throw refusal;
          });
        }
        """;

    private const string DotNet = """
        using System.Net.Http;
        using System.Text.Json;
        using Approvals.Client;
        using Approvals.Client.Contracts;

        using var http = new HttpClient { BaseAddress = new Uri(Environment.GetEnvironmentVariable("APPROVALS_URL")!) };
        foreach (var (number, one) in JsonSerializer.Deserialize<Deployment[]>(File.ReadAllText(args[0]))!.Index())
        {
            Environment.CurrentDirectory = one.Folder;
            var client = new ApprovalsClient(http, new ApprovalsClientOptions { SourcePaths = one.Paths, SourceRevision = one.Revision });
            try
            {
                await client.AskAsync(new CreateApproval { Title = "Deploy", Concurrency = $"{number}" });
            }
            catch (ApprovalsException refusal) when (refusal.Code == "forbidden")
            {
            }
        }

        record Deployment(string Folder, string[] Paths, string? Revision);
        """;

    [Fact]
    public async Task Every_client_sends_the_relations_counts_and_commits_that_Git_reports()
    {
        await TypeScriptPackage.BuiltAsync();
        using var program = await DotNetProgram.CompileAsync(service, DotNet);
        List<(int Seed, Deployment Deployment)> cases = [];
        Rounds.Each(Rounds.Of(6), seed =>
            cases.AddRange(RandomDeployments.In(Path.Combine(program.Folder, $"{seed}"), seed).Select(deployment => (seed, deployment))));
        var file = Path.Combine(program.Folder, "deployments.json");
        await File.WriteAllTextAsync(file, JsonSerializer.Serialize(cases.Select(one => one.Deployment)));

        await CheckAsync(cases, "python3", "-c", Python, file);
        await CheckAsync(cases, "node", "--input-type=module", "--eval", TypeScript, file);
        await CheckAsync(cases, "dotnet", program.Assembly, file);
    }

    private async Task CheckAsync(List<(int Seed, Deployment Deployment)> cases, string program, params string[] arguments)
    {
        List<JsonElement> sources = [];
        await using var server = await FakeEndpoint.StartAsync(Answer, request => request.Method == "GET" ? 200 : 403);
        (string, string)[] environment =
            [("APPROVALS_URL", server.Url), ("CI", "true"), ("PYTHONPATH", Path.Combine(LiveService.Root, "clients/python/src"))];
        await using var run = Sample.StartIn(TypeScriptPackage.Folder, service, program, arguments, environment);
        (await run.ExitAsync(within: TimeSpan.FromMinutes(10))).ShouldBe(0, run.Output);

        sources.Count.ShouldBe(cases.Count, program);
        foreach (var ((seed, deployment), source) in cases.Zip(sources))
        {
            Rounds.Run(seed, _ =>
            {
                source.GetProperty("commits")[0].GetProperty("id").GetString().ShouldBe(deployment.Commit, program);
                SourceLines.Of(source).ToArray().ShouldBe(deployment.Expected, $"{program} deploys {deployment.Commit}");
            });
        }

        string Answer(ReceivedRequest request)
        {
            if (request.Method == "GET")
                return JsonSerializer.Serialize(new { commits = cases[sources.Count].Deployment.Baseline });
            sources.Add(request.Body.GetProperty("source"));
            return """{"code":"forbidden"}""";
        }
    }
}
