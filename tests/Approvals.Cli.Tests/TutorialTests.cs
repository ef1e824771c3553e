using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Text.Json;
using System.Text.RegularExpressions;
using Approvals.Cli.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cli.Tests;

/// <summary>Follows docs/start/tutorial.md from its beginning to its end: pastes its commands into a shell, and decides where it has a person decide.</summary>
[Trait("Tier", "System")]
public sealed partial class TutorialTests : IDisposable
{
    private static readonly string Page = File.ReadAllText(Path.Combine(Built.Root, "docs/start/tutorial.md"));
    private static readonly string Ann = Tokens.Create("ann@example.com", ["requester", "approver"], ["security"]);
    private static readonly string Olivia = Tokens.Create("olivia@example.com", ["approver", "operator"], ["management"]);

    private readonly DirectoryInfo directory = Directory.CreateTempSubdirectory("approvals-tutorial-");

    public void Dispose() => directory.Delete(recursive: true);

    [Fact]
    public async Task Reader_of_the_tutorial_decides_asks_and_has_the_answers()
    {
        // The test uses the binaries of this build, so it skips the chapter that unpacks a release.
        Page.ShouldContain("approvals-server --demo\n");
        var blocks = Blocks("bash", Page[Page.IndexOf("\n## Review requests in the browser\n", StringComparison.Ordinal)..]);
        var url = $"http://127.0.0.1:{Ports.Free()}";
        // With the signing key, tokens can stand in for the reader's browser.
        using var demo = new Shell(
            $"exec dotnet '{Built.Host}' --demo --urls {url} >&2", ("Auth__Jwt__SigningKey", Tokens.SigningKey),
            ("TMPDIR", directory.FullName));
        await demo.SaysAsync("The demo is ready");

        var titles = RequestTitle().Matches(Page).Select(match => match.Groups["text"].Value).ToList();
        titles.Count.ShouldBe(5);
        using var ann = ClientOf(url, Ann);
        await VoteAsync(ann, titles[0], "approve", "{}", "approved");
        await VoteAsync(ann, titles[1], "reject", """{"reason":"Not before the audit."}""", "rejected");
        await VoteAsync(ann, titles[2], "delegate", """{"to":"user:bob@example.com"}""", "pending");

        using var olivia = ClientOf(url, Olivia);
        using var created = await olivia.PostAsJsonAsync("/api/keys", new { name = "ci", roles = (string[])["requester"] });
        var key = JsonElement.Parse(await created.Content.ReadAsStringAsync()).GetProperty("key").GetString();
        using var shell = new Shell($"set -euo pipefail\nexec <<<'{key}'\n{string.Concat(blocks)}", ("APPROVALS_URL", url));
        await VoteAsync(olivia, titles[3], "approve", "{}", "approved");
        await VoteAsync(olivia, titles[4], "approve", "{}", "approved");
        var run = await shell.EndAsync();

        run.Exit.ShouldBe(0, run.Error + run.Output);
        run.Output.ShouldContain("\"outcome\":\"approved\"");
        run.Output.ShouldContain("Deploying ...");
        run.Output.ShouldContain("Not deployed: exit code 11");
        run.Output.ShouldMatch("Signature +valid");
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

    private static IEnumerable<string> Blocks(string language, string text) => Fence().Matches(text).Where(block => block.Groups["language"].Value == language).Select(block => block.Groups["code"].Value);

    [GeneratedRegex(@"^```(?<language>\w*)\n(?<code>.*?)^```", RegexOptions.ExplicitCapture | RegexOptions.Multiline | RegexOptions.Singleline, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Fence();

    /// <summary>The title of a request to open or approve.</summary>
    [GeneratedRegex(@"(Open|[Aa]pprove) \*\*(?<text>[^*]+)\*\*", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex RequestTitle();
}
