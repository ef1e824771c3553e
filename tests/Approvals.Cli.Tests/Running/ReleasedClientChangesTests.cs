using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Approvals.Cli.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Running;

/// <summary>Clients before 0.7.0 know a request for changes only as a rejection.</summary>
[Trait("Tier", "Soak")]
public sealed class ReleasedClientChangesTests(RealService service) : IClassFixture<RealService>
{
    [Theory]
    [InlineData("0.4.0")]
    [InlineData("0.5.0")]
    [InlineData("0.6.0")]
    public async Task Clients_stop_and_show_the_feedback(string version)
    {
        using var scripts = new RunScripts(service);
        using var ann = new HttpClient();
        ann.DefaultRequestHeaders.Authorization = new("Bearer", Tokens.Create("ann", ["approver"], ["ops"]));

        foreach (var command in await ReleasedClients.PrepareAsync(scripts, version))
        {
            using var job = scripts.Start(command);
            var id = await Approver.IdInAsync(job);
            var suggestion = SuggestionFor(await scripts.Ann.GetAsync(id));
            using var rejected = await ann.PostAsJsonAsync(
                $"{service.Url}/api/approvals/{id}/reject", new { reason = "Use build seven.", changesRequested = true, suggestion });
            rejected.IsSuccessStatusCode.ShouldBeTrue(await rejected.Content.ReadAsStringAsync());

            var run = await job.EndAsync();
            (run.Exit is 1 or 10, run.Output).ShouldBe((true, ""), $"{command}: {run.Error}");
            run.Error.ShouldContain(suggestion.Count == 0 ? "Use build seven." : "build = 7", customMessage: command);
        }
    }

    /// <summary>Only the requests of the libraries have an argument.</summary>
    private static Dictionary<string, int> SuggestionFor(JsonNode approval)
    {
        var context = approval["context"]!;
        if (context["arguments"] is JsonObject)
            return new() { ["/arguments/build"] = 7 };
        return context["build"] is null ? [] : new() { ["/build"] = 7 };
    }
}
