using System.IO.Compression;
using System.Net.Http.Json;
using System.Text;
using System.Text.Json.Nodes;
using Approvals.Cli.Evidence;
using Approvals.Cli.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Evidence;

/// <summary>Exports evidence from the real server, and verifies it offline.</summary>
[Trait("Tier", "Release")]
public sealed class EvidenceTests(RealService service) : IClassFixture<RealService>, IDisposable
{
    private static readonly string Everything = Tokens.Create("olivia", ["requester", "operator", "auditor"], []);

    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("approvals-evidence-");
    private readonly HttpClient http = new() { BaseAddress = new Uri(service.Url), DefaultRequestHeaders = { Authorization = new("Bearer", Everything) } };

    private string Keys => Path.Combine(folder.FullName, "jwks.json");

    public void Dispose()
    {
        http.Dispose();
        folder.Delete(recursive: true);
    }

    [Fact]
    public async Task Verification_fails_if_any_record_or_file_is_changed_removed_or_added()
    {
        var files = await ExportAsync();
        string[] tables =
        [
            "summary.html", "history.csv", "exceptions.csv", "changes.csv", "memberships.csv", "pending.csv", "revocations.csv",
            "access.csv", "rules.csv", "votes.csv",
        ];
        files.Keys.ShouldBe(
            [.. tables, "requests/000001.jsonl", "administration/000001.jsonl", "policies/refunds.jsonl", "roots.jws", "manifest.jws"],
            ignoreOrder: true);
        var valid = await VerifyAsync(files);
        valid.Exit.ShouldBe(0, valid.Error);
        ((int)JsonNode.Parse(valid.Output)!["requests"]!).ShouldBe(files["requests/000001.jsonl"].Count(character => character == '\n'));
        files["history.csv"].ShouldContain("\"'=SUM(1) 0\"");

        foreach (var (name, text) in files)
        {
            await FailsAsync(files.Where(file => file.Key != name), name);
            var lines = text.Split('\n')[..^1];
            for (var at = 0; at < lines.Length; at++)
            {
                var middle = lines[at].Length / 2;
                var changed = lines[at][..middle] + (lines[at][middle] == 'a' ? 'b' : 'a') + lines[at][(middle + 1)..];
                foreach (var replacement in (string[][])[[], [changed], [lines[at], lines[at]]])
                    await FailsAsync(With(files, name, string.Concat(lines[..at].Concat(replacement).Concat(lines[(at + 1)..]).Select(line => line + "\n"))), name == "manifest.jws" ? "" : name);
            }
        }

        await FailsAsync(With(files, "requests/000002.jsonl", "{}\n"), "requests/000002.jsonl is not in the manifest");
        await FailsAsync([.. files, new("history.csv", "forged")], "appears twice");
    }

    [Fact]
    public async Task Verification_fails_with_other_keys_a_receipt_as_the_manifest_or_a_file_that_is_not_an_archive()
    {
        var files = await ExportAsync();
        var receipt = (string)JsonNode.Parse(files["requests/000001.jsonl"].Split('\n')[0])!["receipt"]!;
        await FailsAsync(With(files, "manifest.jws", receipt), "");
        var notAnArchive = await Run.Async(service, "", ["audit", "verify-export", Keys, "--jwks", Keys]);
        (notAnArchive.Exit, notAnArchive.Error.Contains("Verification failed", StringComparison.Ordinal)).ShouldBe((1, true));

        await File.WriteAllTextAsync(Keys, """{"keys":[]}""");
        await FailsAsync(files, "key");
    }

    [Fact]
    public async Task Export_contains_only_the_period()
    {
        var files = await ExportAsync("?to=2020-01-01");

        files.Keys.ShouldNotContain("requests/000001.jsonl");
        ((int)JsonNode.Parse((await VerifyAsync(files)).Output)!["requests"]!).ShouldBe(0);
    }

    [Fact]
    public async Task Export_of_version_0_2_0_verifies()
    {
        var released = Path.Combine(Built.Root, "tests/Approvals.Cli.Tests/Released");
        string[] files = [$"{released}/evidence-0.2.0.zip", "--jwks", $"{released}/jwks-0.2.0.json"];

        var run = await Run.Async(service, "", ["audit", "verify-export", .. files, "-o", "json"]);

        run.Exit.ShouldBe(0, run.Error);
        var summary = JsonNode.Parse(run.Output)!;
        ((int)summary["requests"]!, (int)summary["roots"]!, summary["exceptions"]).ShouldBe((1, 1, null));
    }

    [Fact]
    public async Task Export_of_version_0_4_0_verifies()
    {
        var released = Path.Combine(Built.Root, "tests/Approvals.Cli.Tests/Released");
        string[] files = [$"{released}/evidence-0.4.0.zip", "--jwks", $"{released}/jwks-0.4.0.json"];

        var run = await Run.Async(service, "", ["audit", "verify-export", .. files, "-o", "json"]);

        run.Exit.ShouldBe(0, run.Error);
        var summary = JsonNode.Parse(run.Output)!;
        ((int)summary["requests"]!, (int)summary["erased"]!, (int)summary["policyChanges"]!).ShouldBe((3, 1, 1));
    }

    [Fact]
    public async Task Cli_of_the_previous_release_verifies_a_new_export()
    {
        await ExportAsync();
        var archive = Path.Combine(folder.FullName, "evidence.zip");
        await File.WriteAllBytesAsync(archive, await http.GetByteArrayAsync(new Uri("/api/audit/export", UriKind.Relative)));
        var cli = Path.Combine(Path.GetDirectoryName(ReleasedServer.Previous)!, "cli", "approvals.dll");

        var output = await Tool.RunAsync("dotnet", cli, "audit", "verify-export", archive, "--jwks", Keys, "-o", "json");

        ((int)JsonNode.Parse(output)!["requests"]!).ShouldBeGreaterThanOrEqualTo(3);
    }

    /// <summary>The server signs what its database contains, so the manifest alone does not reveal a log that was changed there.</summary>
    [Fact]
    public async Task Administration_log_verifies_after_an_erasure_but_not_after_any_other_change()
    {
        (await http.PostAsJsonAsync("/api/people/erin@example.com/sign-out", new { })).EnsureSuccessStatusCode();
        (await http.PostAsJsonAsync("/api/people/erin@example.com/erase", new { reason = "Asked" })).EnsureSuccessStatusCode();
        var files = await ExportAsync();
        (await VerifyAsync(files)).Exit.ShouldBe(0);
        var lines = files["administration/000001.jsonl"].Split('\n')[..^1];
        var erasure = Array.FindIndex(lines, line => line.Contains("person.erased", StringComparison.Ordinal));

        Check(lines);
        Should.Throw<InvalidDataException>(() => Check(lines[..erasure])).Message.ShouldEndWith("has a modified payload.");
        Should.Throw<InvalidDataException>(() => Check(lines[1..])).Message.ShouldEndWith("is missing.");
        Should.Throw<InvalidDataException>(() => Check([lines[1], lines[0], .. lines[2..]]));
        foreach (var field in (string[])["type", "actor", "prevHash"])
        {
            var changed = JsonNode.Parse(lines[0])!;
            changed[field] = "forged";
            Should.Throw<InvalidDataException>(() => Check([changed.ToJsonString(), .. lines[1..]]), field);
        }

        static void Check(string[] entries)
        {
            var chain = new AdminLogChain();
            Array.ForEach(entries, chain.Add);
            chain.Complete();
        }
    }

    private static Dictionary<string, string> With(Dictionary<string, string> files, string name, string text) => new(files, StringComparer.Ordinal) { [name] = text };

    /// <returns>The text of each file in the archive.</returns>
    private async Task<Dictionary<string, string>> ExportAsync(string query = "")
    {
        (await http.PutAsJsonAsync("/api/policies/refunds", new { autoApprove = new { path = "/amount", op = "lt", value = 100 } })).EnsureSuccessStatusCode();
        for (var amount = 0; amount < 3; amount++)
            (await http.PostAsJsonAsync("/api/approvals", new { title = $"=SUM(1) {amount}", policy = "refunds", context = new { amount } })).EnsureSuccessStatusCode();
        await using var archive = new ZipArchive(new MemoryStream(await http.GetByteArrayAsync(new Uri("/api/audit/export" + query, UriKind.Relative))));
        await File.WriteAllTextAsync(Keys, await http.GetStringAsync(new Uri("/.well-known/jwks.json", UriKind.Relative)));
        return archive.Entries.ToDictionary(entry => entry.FullName, TextOf, StringComparer.Ordinal);

        static string TextOf(ZipArchiveEntry entry)
        {
            using var reader = new StreamReader(entry.Open(), new UTF8Encoding(false), detectEncodingFromByteOrderMarks: false);
            return reader.ReadToEnd();
        }
    }

    private async Task FailsAsync(IEnumerable<KeyValuePair<string, string>> files, string reason)
    {
        var run = await VerifyAsync(files);
        run.Exit.ShouldBe(1, reason);
        run.Error.ShouldContain("Verification failed");
        run.Error.ShouldContain(reason);
    }

    private async Task<Run> VerifyAsync(IEnumerable<KeyValuePair<string, string>> files)
    {
        var path = Path.Combine(folder.FullName, $"{Guid.NewGuid()}.zip");
        await using (var archive = await ZipFile.OpenAsync(path, ZipArchiveMode.Create))
        {
            foreach (var (name, text) in files)
            {
                await using var entry = await archive.CreateEntry(name).OpenAsync();
                await entry.WriteAsync(Encoding.UTF8.GetBytes(text));
            }
        }

        return await Run.Async(service, "", ["audit", "verify-export", path, "--jwks", Keys, "-o", "json"]);
    }
}
