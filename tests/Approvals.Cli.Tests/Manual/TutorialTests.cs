using System.Net.Http.Headers;
using System.Text.Json;
using System.Text.RegularExpressions;
using Approvals.Cli.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Manual;

/// <summary>Acts on the sample requests that docs/start/tutorial.md names. scripts/examples runs the commands of that page.</summary>
[Trait("Tier", "Release")]
public sealed partial class TutorialTests : IDisposable
{
    private static readonly string Page = File.ReadAllText(Path.Combine(Built.Root, "docs/start/tutorial.md"));
    private static readonly string Ann = Tokens.Create("ann@example.com", ["requester", "approver"], ["security"]);

    private readonly DirectoryInfo directory = Directory.CreateTempSubdirectory("approvals-tutorial-");

    public void Dispose() => directory.Delete(recursive: true);

    [Fact]
    public async Task Reader_of_the_tutorial_can_act_on_the_sample_requests()
    {
        // The test uses the binaries of this build, so it skips the chapter that unpacks a release.
        Page.ShouldContain("approvals-server --demo\n");
        var url = $"http://127.0.0.1:{Ports.Free()}";
        // With the signing key, tokens can stand in for the reader's browser.
        using var demo = new Shell(
            $"exec dotnet '{TestedPrograms.Server}' --demo --urls {url} >&2", ("Auth__Jwt__SigningKey", Tokens.SigningKey),
            ("TMPDIR", directory.FullName));
        await demo.SaysAsync("The demo is ready");

        var titles = RequestTitle().Matches(Page).Select(match => match.Groups["text"].Value).ToList();
        titles.Count.ShouldBe(3);
        using var ann = ClientOf(url, Ann);
        await VoteAsync(ann, titles[0], "approve", "{}", "approved");
        await VoteAsync(ann, titles[1], "reject", """{"reason":"Not before the audit."}""", "rejected");
        await VoteAsync(ann, titles[2], "delegate", """{"to":"user:bob@example.com"}""", "pending");
    }

    /// <summary>The example in docs/reference/api.md uses these variables.</summary>
    [Fact]
    public void Run_prints_the_address_the_program_and_Ann_first() =>
        File.ReadLines(Path.Combine(Built.Root, "run")).SkipWhile(line => !line.StartsWith("URL=", StringComparison.Ordinal)).Take(3).Select(line => line.Split('=')[0]).ShouldBe(["URL", "CI", "ANN"]);

    private static HttpClient ClientOf(string url, string token) =>
        new() { BaseAddress = new Uri(url), DefaultRequestHeaders = { Authorization = new AuthenticationHeaderValue("Bearer", token) } };

    /// <summary>Waits until the request is in the user's inbox, and acts on it.</summary>
    private static async Task VoteAsync(HttpClient http, string title, string action, string body, string status)
    {
        string? id = null;
        await Eventually.Async(async () =>
        {
            using var list = JsonDocument.Parse(await http.GetStringAsync("/api/approvals/pending?mine=true&limit=200"));
            id = list.RootElement.GetProperty("items").EnumerateArray().Where(item => item.GetProperty("title").GetString() == title).Select(item => item.GetProperty("id").GetString()).FirstOrDefault();
            return id is not null;
        }, TimeSpan.FromSeconds(60), $"'{title}' is not in the inbox");
        using var answer = await http.PostAsync($"/api/approvals/{id}/{action}", new StringContent(body, MediaTypeHeaderValue.Parse("application/json")));
        var text = await answer.Content.ReadAsStringAsync();
        answer.IsSuccessStatusCode.ShouldBeTrue(text);
        using var approval = JsonDocument.Parse(text);
        approval.RootElement.GetProperty("status").GetString().ShouldBe(status, title);
    }

    /// <summary>The title of a request to open.</summary>
    [GeneratedRegex(@"Open \*\*(?<text>[^*]+)\*\*", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex RequestTitle();
}
