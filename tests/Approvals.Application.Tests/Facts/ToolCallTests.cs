using Approvals.Facts.Artifacts;

namespace Approvals.Application.Tests.Facts;

public sealed class ToolCallTests
{
    [Fact]
    public void The_command_comes_first_and_the_description_is_labeled_and_last()
    {
        var facts = Read.Facts("""
            {"toolCall":{"name":"Bash","arguments":{"description":"Run the checks","timeout":5,"command":"npm test\ngit push --force"}},"server":"prod","folder":"/shop","sandbox":false}
            """);
        facts.Values.ShouldBeEmpty();
        ArtifactText.Of(facts.Artifacts.ShouldHaveSingleItem().Artifact).ShouldBe("""
            Tool: Bash
            Server: prod
            Folder: /shop
            Sandbox: No

            ▸ command
            npm test
            git push --force

            ▸ Other arguments
            timeout: 5

            ▸ Agent's description (unverified)
            Run the checks
            """);
    }

    [Theory]
    [InlineData("""{"file_path":"a.ts","old_string":"check();\nreturn isAdmin;","new_string":"check();\nreturn true;"}""")]
    [InlineData("""{"path":"a.ts","old_str":"check();\nreturn isAdmin;\n","new_str":"check();\nreturn true;\n"}""")]
    [InlineData("""{"path":"a.ts","edits":[{"oldText":"check();\nreturn isAdmin;","newText":"check();\nreturn true;"}]}""")]
    public void An_edit_is_a_diff(string arguments) => Call(arguments).Blocks[^1].Text.ShouldBe("  check();\n- return isAdmin;\n+ return true;\n");

    [Theory]
    [InlineData("""{"command":["bash","-lc","rm -rf 'a b'"]}""", "rm -rf 'a b'")]
    [InlineData("""{"file_path":"run.sh","content":"reboot"}""", "▸ content\nreboot")]
    [InlineData("""{"title":"Bug","description":"An argument"}""", "description: \"An argument\"")]
    [InlineData("""{"edits":[{"old_string":"a","new_string":"b","replace_all":true}]}""", "edits[0].replace_all: true")]
    [InlineData("""{"plan":{"resource_changes":[],"variables":{"a":{"value":"kept"}}}}""", "kept")]
    [InlineData("\"{\\\"command\\\":\\\"reboot\\\"}\"", "▸ command\nreboot")]
    [InlineData("\"not JSON\"", "not JSON")]
    public void Every_argument_is_shown(string arguments, string text) => ArtifactText.Of(Call(arguments)).ShouldContain(text);

    [Fact]
    public void A_call_that_the_proxy_shortened_says_so() =>
        Read.Artifact("""{"toolCall":{"name":"write","arguments":{"content":{"beginning":"a","bytes":300000}}},"shortenedFrom":{"bytes":300100}}""")
            .Warnings.ShouldHaveSingleItem().ShouldContain("only their first characters");

    [Fact]
    public void A_query_keeps_its_warning() => Call("""{"query":"TRUNCATE orders"}""").Warnings.ShouldBe(["Contains 1 TRUNCATE statement"]);

    [Theory]
    [InlineData("""{"callWithAnswers":{"name":"pay","arguments":{"amount":5},"inputResponses":{"sure":true}}}""")]
    [InlineData("""{"toolCalls":[{"name":"pay","arguments":{"amount":5},"inputResponses":{"sure":true}}]}""")]
    public void The_other_contexts_of_the_proxy_are_tool_calls(string context) =>
        ArtifactText.Of(Read.Artifact(context)).ShouldBe("Tool: pay\n\n▸ Arguments\namount: 5\n(inputResponses): {\"sure\":true}");

    private static Artifact Call(string arguments) => Read.Artifact($$$"""{"toolCall":{"name":"tool","arguments":{{{arguments}}} }}""");
}
