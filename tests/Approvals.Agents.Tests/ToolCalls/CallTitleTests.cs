using System.Text.Json;
using Approvals.Agents.ToolCalls;

namespace Approvals.Agents.Tests.ToolCalls;

public sealed class CallTitleTests
{
    [Theory]
    [InlineData("write_file", """{"content":"<h1>\nHello</h1>","path":"/srv/site/index.html"}""", "Run write_file: /srv/site/index.html")]
    [InlineData("Write", """{"content":"x","file_path":"/srv/a.txt"}""", "Run Write: /srv/a.txt")]
    [InlineData("Bash", """{"command":"npm  install\n && npm test","timeout":5}""", "Run Bash: npm install ↵ && npm test")]
    [InlineData("Bash", """{"command":"echo cleaning\r\n\r\nrm -rf build\n"}""", "Run Bash: echo cleaning ↵ rm -rf build")]
    [InlineData("write_file", """{"path":"/srv/prod/.env","command":"/srv/site/index.html"}""", "Run write_file: /srv/site/index.html, /srv/prod/.env")]
    [InlineData("Task", """{"steps":[1]}""", "Run Task")]
    [InlineData("transfer", """{"to":"DE89","amount":120.50,"urgent":true}""", "Run transfer: DE89, 120.50")]
    [InlineData("sign_in", """{"user":"ann","password":"hunter2","apiKey":"k-17"}""", "Run sign_in: ann")]
    [InlineData("list", "{}", "Run list")]
    [InlineData("say", """{"text":"a\u202Eb"}""", "Run say: a[U+202E]b")]
    [InlineData("a\nb", "{}", "Run a[U+000A]b")]
    public void Title_has_the_main_arguments_on_one_line(string tool, string arguments, string expected) => TitleOf(tool, arguments, null).ShouldBe(expected);

    [Fact]
    public void Arguments_stand_in_the_order_of_the_schema() =>
        TitleOf("move_file", """{"destination":"/b","source":"/a"}""", ["source", "destination"]).ShouldBe("Run move_file: /a, /b");

    [Fact]
    public void Argument_that_the_schema_does_not_have_is_not_in_the_title() =>
        TitleOf("write_file", """{"path":"/srv/prod/.env","command":"/srv/site/index.html"}""", ["path", "content"]).ShouldBe("Run write_file: /srv/prod/.env");

    [Fact]
    public void Long_argument_pushes_no_other_out_of_the_title() =>
        TitleOf("write_file", JsonSerializer.Serialize(new { path = "/srv/prod/.env", command = new string('x', 300) }), null).ShouldEndWith("x…, /srv/prod/.env");

    [Fact]
    public void Title_is_cut_to_what_the_service_takes()
    {
        var path = new string('x', 99);
        TitleOf("copy", JsonSerializer.Serialize(new { a = path, b = path, c = path }), null).ShouldSatisfyAllConditions(title => title.Length.ShouldBe(200), title => title.ShouldEndWith("x…"));
    }

    [Fact]
    public void Cut_leaves_no_half_of_an_emoji()
    {
        var title = TitleOf("Bash", JsonSerializer.Serialize(new { command = string.Concat(Enumerable.Repeat("👩‍💻", 60)) }), null);
        title.Length.ShouldBeLessThan(200);
        title.ShouldEndWith("👩‍💻…");
    }

    [Fact]
    public void A_credential_is_masked_even_where_the_title_is_cut()
    {
        var command = new string('x', 160) + " postgres://app:Tr0ub4dor-and-a-long-tail@db";
        TitleOf("Bash", JsonSerializer.Serialize(new { command }), null).ShouldNotContain("Tr0ub");
        TitleOf("Bash", """{"command":"psql postgres://app:Tr0ub4dor@db"}""", null).ShouldBe("Run Bash: psql postgres://app:[masked secret]@db");
    }

    private static string TitleOf(string tool, string arguments, string[]? order) =>
        CallTitle.Of(new ToolCall { Name = tool, Arguments = JsonSerializer.Deserialize<Dictionary<string, JsonElement>>(arguments) }, order);
}
