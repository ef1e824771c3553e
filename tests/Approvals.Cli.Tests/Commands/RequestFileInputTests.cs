using System.Text;
using System.Text.Json.Nodes;
using Approvals.Cli.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Commands;

/// <summary><c>--description-file</c> and <c>--context KEY=@FILE</c>.</summary>
public sealed class RequestFileInputTests : IDisposable
{
    private const string Sql = "-- Müller's 🗑 \"orders\"\r\nDROP TABLE orders;\r\n\t\r\n";

    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("approvals-cli-");
    private readonly FakeService service = new FakeService().On("POST /api/approvals", FakeService.Approval());

    private JsonNode Sent => JsonNode.Parse(service.Calls.ShouldHaveSingleItem().Body)!;

    public void Dispose() => folder.Delete(recursive: true);

    [Theory]
    [InlineData("utf-8", false)]
    [InlineData("utf-8", true)]
    [InlineData("utf-16", true)]
    [InlineData("utf-16BE", true)]
    public async Task Text_of_a_file_is_sent_unchanged(string name, bool hasByteOrderMark)
    {
        var encoding = Encoding.GetEncoding(name);
        var file = Save([.. hasByteOrderMark ? encoding.GetPreamble() : [], .. encoding.GetBytes(Sql)]);
        await SucceedsAsync("--description-file", file, "--context", "sql=@" + file);
        ((string?)Sent["description"], (string?)Sent["context"]!["sql"]).ShouldBe((Sql, Sql));
    }

    [Fact]
    public async Task Picture_is_sent_as_a_data_URL_and_NaN_as_text()
    {
        var plot = Plots.Png(190_000);
        await SucceedsAsync("--context", "plot=@" + Save(plot), "--context", "@" + Save("""{"loss": NaN}"""));
        ((string?)Sent["context"]!["plot"], (string?)Sent["context"]!["loss"]).ShouldBe((Plots.UrlOf(plot), "NaN"));
    }

    [Theory]
    [InlineData(2_000_000, 3, "has 2,000,000 bytes, which is at least 1,803,392 bytes too large")]
    [InlineData(120_000, 3, @"The request is 5[78],\d{3} bytes too large.* 190 kB of pictures")]
    [InlineData(100, 20_000, "has 20,000 × 2 pixels. A picture can have 10,000")]
    public async Task Error_says_how_much_too_large_pictures_are(int size, int width, string error)
    {
        var plot = Save(Plots.Png(size, width));
        var run = await Run.Async(service, "request", "--title", "Promote", "--context", "a=@" + plot, "--context", "b=@" + plot);
        run.Error.ShouldMatch(error);
        service.Calls.ShouldBeEmpty();
    }

    [Fact]
    public async Task Description_is_literal_even_if_it_names_a_file()
    {
        var text = "@" + Save(Sql);
        await SucceedsAsync("--description", text);
        ((string?)Sent["description"]).ShouldBe(text);
    }

    [Fact]
    public async Task Context_values_are_merged_and_a_JSON_file_with_a_key_stays_a_string()
    {
        await SucceedsAsync("--context", """ {"cost":1.50,"to":"a=@b"}""", "--context", "raw=@" + Save("{}"), "--context", "@" + Save("""{"n":null}"""), "--context=diff=@-");
        Sent["context"]!.ToJsonString().ShouldBe("""{"cost":1.50,"to":"a=@b","raw":"{}","n":null,"diff":"input"}""");
    }

    [Theory]
    [InlineData("diff=@-", """{"build":1,"diff":"input"}""")]
    [InlineData("""{"other":2}""", """{"other":2}""")]
    public async Task Text_file_adds_to_the_context_of_a_request_file_and_JSON_replaces_it(string value, string expected)
    {
        await SucceedsAsync("--file", Save("""{"title":"Deploy","context":{"build":1}}"""), "--context", value);
        Sent["context"]!.ToJsonString().ShouldBe(expected);
    }

    [Fact]
    public async Task Redeem_builds_the_same_context()
    {
        var redeem = $"POST /api/approvals/{FakeService.Id}/redeem";
        service.Refuse(redeem, System.Net.HttpStatusCode.Conflict, "refused", "Refused.");
        await Run.Async(service, "redeem", FakeService.Id, "--audience", "vault", "--context", "sql=@" + Save(Sql));
        await Run.Async(service, "redeem", FakeService.Id, "--audience", "vault", "--context", new JsonObject { ["sql"] = Sql }.ToJsonString());
        service.Calls.Count.ShouldBe(2);
        service.Calls[0].Body.ShouldBe(service.Calls[1].Body);
        service.Calls[0].Body.ShouldContain("contextHash");
    }

    [Theory]
    [InlineData("89504E470D0A1A0A0000000D49484452")] // PNG
    [InlineData("610000000000000000006200")] // Binary data that is valid UTF-8
    [InlineData("EFBBBF610062")] // NUL after a byte order mark
    [InlineData("FFFE000061000000")] // UTF-32
    [InlineData("FFFE610000D8")] // UTF-16 with a lone surrogate
    [InlineData("610062000A00")] // UTF-16 without a byte order mark
    [InlineData("4DFC6C6C6572")] // Windows-1252
    public async Task File_that_is_not_text_is_refused(string hex)
    {
        const string cause = "is not valid UTF-8 text. Save it as UTF-8";
        var file = Save(Convert.FromHexString(hex));
        (await FailsAsync(cause, "--context", "data=@" + file)).ShouldStartWith(file);
        await FailsAsync(cause, "--description-file", file);
    }

    [Theory]
    [InlineData("key 'a' was specified more than once", "--context", "a=@FILE", "--context", "a=@FILE")]
    [InlineData("key 'a' was specified more than once", "--context", "a=@FILE", "--context", """{"a":1}""")]
    [InlineData("key 'a' was specified more than once", "--context", """{"a":1,"a":2}""")]
    [InlineData("key 'plan' is already set by --terraform-plan", "--context", "plan=@FILE", "--terraform-plan", "FILE")]
    [InlineData("both --context a=@- and --context @- use it", "--context", "a=@-", "--context", "@-")]
    [InlineData("both --description-file and --context a=@/dev/stdin use it", "--description-file", "-", "--context", "a=@/dev/stdin")]
    [InlineData("both --file and --highlights use it", "--file", "-", "--highlights", "@-")]
    [InlineData("both --description-file and --terraform-plan use it", "--description-file", "-", "--terraform-plan", "-")]
    [InlineData("either --description or --description-file", "--description", "Text", "--description-file", "FILE")]
    [InlineData("as in sql=@migration.sql", "--context", "sql=FILE")]
    [InlineData("To add it as text, use --context KEY=@", "--context", "@FILE")]
    [InlineData("file name must not be empty", "--context", "sql=@")]
    [InlineData("is a directory", "--context", "sql=@.")]
    [InlineData("missing.sql", "--context", "sql=@missing.sql")]
    public async Task Unusable_options_are_refused(string cause, params string[] options)
    {
        var file = Save(Sql);
        await FailsAsync(cause, [.. options.Select(option => option.Replace("FILE", file, StringComparison.Ordinal))]);
    }

    [Fact]
    public async Task Request_can_have_exactly_256_KiB_and_a_larger_one_names_its_largest_part()
    {
        var space = (256 * 1024) - """{"title":"Deploy","context":{"diff":""},"timeoutMs":0}""".Length;
        await FailsAsync("262,145 bytes as JSON, and the limit is 262,144 (256 KiB). The largest part is the context key 'diff'", "--context", "diff=@" + Save(new string('x', space + 1)));
        await FailsAsync("The largest part is the description", "--description-file", Save(new string('x', 300_000)), "--context", "sql=@" + Save(Sql));
        await FailsAsync("Split the change into smaller requests", "--context", "sql=@" + Save(new string('x', 300_000)));
        await SucceedsAsync("--context", "diff=@" + Save(new string('x', space)));
    }

    private async Task SucceedsAsync(params string[] options)
    {
        var run = await RequestAsync(options);
        run.Exit.ShouldBe(0, run.Error);
    }

    private async Task<string> FailsAsync(string cause, params string[] options)
    {
        var run = await RequestAsync(options);
        run.Exit.ShouldBe(2, run.Error);
        run.Error.ShouldContain(cause);
        service.Calls.ShouldBeEmpty();
        return run.Error;
    }

    private Task<Run> RequestAsync(string[] options) => Run.Async(service, "input", CancellationToken.None, ["request", "--title", "Deploy", .. options]);

    private string Save(string text) => Save(Encoding.UTF8.GetBytes(text));

    private string Save(byte[] bytes)
    {
        var path = Path.Combine(folder.FullName, Guid.NewGuid().ToString("N"));
        File.WriteAllBytes(path, bytes);
        return path;
    }
}
