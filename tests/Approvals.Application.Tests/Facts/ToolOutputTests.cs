using System.Text.Json;
using Approvals.Facts.Artifacts;

namespace Approvals.Application.Tests.Facts;

/// <summary>The output of a tool for which there is no reader can still be reviewed.</summary>
public sealed class ToolOutputTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Repeated_values_are_counted_and_entries_are_indexed(bool isNested)
    {
        var flat = Enumerable.Range(0, 52).Select(number => new { Action = number < 20 ? "Add" : "Remove", Id = $"Queue{number}" });

        var list = ArtifactOf(new { Changes = flat.Select(change => isNested ? (object)new { ResourceChange = change } : change) });

        list.Notes.ShouldBe(["Action: 32 × Remove, 20 × Add"]);
        list.Warnings.ShouldBe(["Action is Remove in 32 items"]);
        list.Marks.Count.ShouldBe(52);
        var first = list.Marks.First(mark => mark.IsDangerous);
        first.Label.ShouldBe("Remove · Queue20");
        string.Join('\n', list.Blocks[0].Text.Split('\n').Skip(first.Line - 1).Take(3)).ShouldContain("Queue20");
    }

    [Fact]
    public void Changed_lines_are_colored_and_indexed_without_changing_the_text()
    {
        var lines = Enumerable.Range(1, 393).Select(line => line % 14 == 0 && line < 390 ? $"{"+-"[line / 14 % 2]} a: 1" : "  - name: b");
        var text = string.Join('\n', lines);

        var diff = ArtifactOf(new { output = text });

        diff.Blocks[0].Text.ShouldBe(text);
        diff.Notes.ShouldBe(["27 marked lines: 13 added, 14 removed"]);
        diff.Marks.Select(mark => mark.Line).ShouldBe(Enumerable.Range(1, 27).Select(number => number * 14));
        diff.Blocks[0].Spans.Count(span => span.Kind is SpanKind.Added or SpanKind.Removed).ShouldBe(27);
    }

    [Theory]
    [InlineData("added:\n- \n+ kind: Service\n+ \n+ spec: {}\n", "6 marked lines: 6 added")]
    [InlineData("added:\r\n-\r\n+ kind: Service\r\n", "2 marked lines: 2 added")]
    [InlineData("removed:\n- kind: Service\n+ \n", "2 marked lines: 2 removed")]
    [InlineData("changed:\n- port: 80\n- \n+ port: 81\n", "6 marked lines: 2 added, 4 removed")]
    public void Empty_line_that_Helm_writes_for_a_missing_object_is_not_a_change(string change, string note)
    {
        var text = $"shop, web, Service (v1) has been {change}shop, api, Service (v1) has been {change}";

        var diff = ArtifactOf(new { output = text });

        diff.Notes.ShouldBe([note]);
        diff.Blocks[0].Text.ShouldBe(text);
        diff.Marks.ShouldAllBe(mark => mark.Label.Length > 1);
    }

    [Fact]
    public void Replacement_written_as_text_warns() =>
        ArtifactOf(new { Changes = new[] { new { ResourceChange = new { Action = "Modify", Replacement = "True" } } } })
            .Warnings.ShouldBe(["Replacement is \"True\" in 1 item"]);

    [Fact]
    public void Skill_warns_of_its_inline_shell_commands() =>
        ArtifactOf(new { toolCall = new { name = "Skill", arguments = new { skill = "deploy" } } })
            .Warnings.ShouldHaveSingleItem().ShouldContain("can run shell commands");

    [Fact]
    public void Bulleted_list_is_not_a_diff() =>
        ArtifactOf(new { notes = "Release notes\n- Faster search\n- New logo" }).Notes.ShouldBeEmpty();

    [Theory]
    [InlineData("Plan: 0 to add, 0 to change, 1 to destroy.", "Reports 1 to destroy")]
    [InlineData("Resources:\n    + 2 to create\n    +-1 to replace", "Reports 1 to replace")]
    [InlineData("shop, web, Service (v1) has been removed:\n- kind: Service", "Mentions a removal or replacement on 1 line")]
    [InlineData("* Modify    Function    False\n- Delete    Layer       N/A", "Mentions a removal or replacement on 1 line")]
    [InlineData("Affected releases are:\n  web (charts/web) DELETED", "Mentions a removal or replacement on 1 line")]
    [InlineData("Release notes\n- Remove the old logo", null)]
    [InlineData("Symbols:\n  + create\n  - destroy\n-/+ destroy and then create replacement", null)]
    [InlineData("Plan: 3 to add, 0 to change, 0 to destroy.\n  + resource", null)]
    public void Destructive_output_warns(string output, string? warning) =>
        ArtifactOf(new { output }).Warnings.SingleOrDefault().ShouldBe(warning);

    [Theory]
    [InlineData("psql -c \"DROP TABLE users\"", true)]
    [InlineData("/usr/bin/psql --command='drop table users'", true)]
    [InlineData("ssh db 'mysql -e \"DROP TABLE users\"'", true)]
    [InlineData("echo 'DROP TABLE users;' | sqlite3 app.db", true)]
    [InlineData("psql <<END\nDROP TABLE users;\nEND", true)]
    [InlineData("git commit -m \"DROP TABLE support\"", false)]
    public void Sql_for_a_database_client_warns(string command, bool warns) =>
        ArtifactOf(new { command }).Warnings.ShouldBe(warns ? ["Contains 1 DROP statement"] : []);

    private static Artifact ArtifactOf(object context) => Read.Artifact(JsonSerializer.Serialize(context));
}
