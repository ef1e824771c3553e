using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Support;

/// <summary>Ann, a member of <c>group:ops</c>, who reads and decides requests on the real server.</summary>
internal sealed partial class Approver(RealService service) : IDisposable
{
    private readonly HttpClient http = new()
    {
        BaseAddress = new Uri(service.Url + "/api/approvals/"),
        DefaultRequestHeaders = { Authorization = new("Bearer", Tokens.Create("ann", ["approver", "auditor"], ["ops"])) },
    };

    /// <summary>The ID in the link that a waiting command has printed; null if there is no link yet.</summary>
    public static string? IdIn(string text) => PageLink().Match(text) is { Success: true } link ? link.Groups["id"].Value : null;

    /// <summary>Waits until the script has printed the link to its request.</summary>
    public static async Task<string> IdInAsync(Shell shell)
    {
        await shell.SaysAsync("/approvals/");
        return IdIn(shell.Error)!;
    }

    /// <summary>Waits until the script has printed the link to a request other than these.</summary>
    public static async Task<string> NextIdInAsync(Shell shell, params string[] known)
    {
        await Eventually.Async(() => Others().Any());
        return Others().First();

        IEnumerable<string> Others() => PageLink().Matches(shell.Error).Select(link => link.Groups["id"].Value).Except(known);
    }

    public async Task<JsonNode> GetAsync(string path) => JsonNode.Parse(await http.GetStringAsync(path))!;

    public async Task ApproveAsync(string id, string body = "{}")
    {
        using var answer = await http.PostAsync($"{id}/approve", new StringContent(body, null, "application/json"));
        answer.IsSuccessStatusCode.ShouldBeTrue(await answer.Content.ReadAsStringAsync());
    }

    public async Task RejectAsync(string id)
    {
        using var body = new StringContent("""{"reason": "Fix it"}""", null, "application/json");
        using var response = await http.PostAsync($"{id}/reject", body);
        response.EnsureSuccessStatusCode();
    }

    public void Dispose() => http.Dispose();

    [GeneratedRegex("/approvals/(?<id>[0-9a-f-]{36})", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex PageLink();
}
