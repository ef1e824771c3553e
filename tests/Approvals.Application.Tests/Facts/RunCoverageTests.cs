using Approvals.Facts;
using Approvals.Facts.Artifacts;

namespace Approvals.Application.Tests.Facts;

public sealed class RunCoverageTests
{
    private const string Unchecked = "Ignored files, installed programs and environment variables are not checked.";
    private const string Named = """{"name":"values.yaml","notShown":"it can contain secrets."}""";

    [Theory]
    [InlineData(
        """{"commit":"1701c0c9","uncommitted":[],"uncommittedCount":0,"exempt":[]}""",
        $"Runs at commit 1701c0c, NAME. {Unchecked}")]
    [InlineData(
        """{"commit":"1701c0c9","uncommitted":["a.sql","b\nc"],"uncommittedCount":120,"exempt":["out"]}""",
        $@"Runs at commit 1701c0c with 120 uncommitted files, NAME. {Unchecked} Uncommitted: a.sql, $'b\nc' and 118 more. "
            + "Also not checked: out.")]
    [InlineData(
        """{"commit":null,"uncommitted":[],"uncommittedCount":0,"exempt":[],"trackedOnly":true}""",
        "Runs before the first commit, NAME. "
            + "Untracked files, ignored files, installed programs and environment variables are not checked.")]
    [InlineData("null", "Files, installed programs and environment variables are not checked.")]
    public void Coverage_replaces_the_member(string checkout, string expected)
    {
        var facts = FactsOf(checkout);

        facts.Values.ShouldBeEmpty();
        var note = facts.Artifacts.ShouldHaveSingleItem().Artifact.Coverage.ShouldNotBeNull();
        System.Text.RegularExpressions.Regex.Replace(note, @"according to \S+(?=\. )", "NAME", default, TimeSpan.FromMinutes(1))
            .ShouldBe(expected);
    }

    [Theory]
    [InlineData("\"cart-7\"")]
    [InlineData("""{"commit":"1701c0c9"}""")]
    [InlineData("""{"commit":"reviewed by Ann","uncommitted":[],"uncommittedCount":0,"exempt":[]}""")]
    [InlineData("""{"commit":"1701c0c9","uncommitted":[null],"uncommittedCount":1,"exempt":[]}""")]
    [InlineData("""{"commit":"1701c0c9","uncommitted":["a"],"uncommittedCount":0,"exempt":[]}""")]
    [InlineData("""{"commit":"1701c0c9","uncommitted":[],"uncommittedCount":0,"exempt":[],"total":900}""")]
    public void Other_value_stays_an_ordinary_value(string checkout)
    {
        var facts = FactsOf(checkout);
        facts.Artifacts.ShouldAllBe(fact => fact.Artifact.Coverage == null);
        facts.Values.ShouldNotBeEmpty();
    }

    [Fact]
    public void Files_that_are_only_named_move_into_the_coverage()
    {
        var facts = FactsOf($"""null,"commandFiles":[{Named}]""");
        facts.Values.ShouldBeEmpty();
        facts.Artifacts.ShouldHaveSingleItem().Artifact.Coverage.ShouldBe(
            "Only the listed files are checked, not installed programs or environment variables. Checked, but not shown: values.yaml.");
    }

    [Fact]
    public void File_that_can_change_keeps_its_row()
    {
        const string Unpinned = """{"name":"other.yaml","notShown":"it can contain secrets. It can change after the approval."}""";
        var files = FactsOf($"""null,"commandFiles":[{Named},{Unpinned}]""").Artifacts[1].Artifact;
        ArtifactText.Of(files).ShouldBe("▸ other.yaml\nNot shown: it can contain secrets. It can change after the approval.");
    }

    [Theory]
    [InlineData(""" "toolCall":{"name":"Bash","arguments":{"command":"git pull && ./deploy.sh"}} """, true)]
    [InlineData(""" "command":["sh","-c","git pull && ./deploy.sh"] """, true)]
    [InlineData(""" "command":["./deploy.sh"] """, false)]
    public void Shell_line_can_change_the_script_that_is_shown(string command, bool isSaid)
    {
        var facts = Read.Facts($$"""{{{command}},"commandFiles":[{"name":"./deploy.sh","content":"echo deployed"}]}""");
        var files = facts.Artifacts.Single(fact => fact.Artifact.Kind == ArtifactKind.CommandFiles).Artifact;
        files.Notes.Any(note => note.Contains("An earlier part of the command", StringComparison.Ordinal)).ShouldBe(isSaid);
    }

    private static RequestFacts FactsOf(string checkout) =>
        Read.Facts($$"""{"command":["make","deploy"],"workingDirectory":"/srv/shop","host":"build-7","checkout":{{checkout}}}""");
}
