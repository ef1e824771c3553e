using System.Diagnostics;
using System.Text.Json;
using Approvals.Domain.Highlights;
using Approvals.Facts.Artifacts;

namespace Approvals.Application.Tests.Facts;

/// <summary>The command and the pinned files that <c>approvals run</c> sends.</summary>
public sealed class ArgumentListTests
{
    [Theory]
    [InlineData("./deploy.sh --env=prod", "./deploy.sh", "--env=prod")]
    [InlineData("rm -rf '/srv/a b' '' '*'", "rm", "-rf", "/srv/a b", "", "*")]
    [InlineData("echo \"it's\" '\"x\"' 'it'\\''s $HOME'", "echo", "it's", "\"x\"", "it's $HOME")]
    [InlineData("'A=b' ';' '&&'", "A=b", ";", "&&")]
    [InlineData(@"rm $'a\tb' $'a\u00a0b' $'a\u2019 \u2019b'", "rm", "a\tb", "a\u00a0b", "a\u2019 \u2019b")]
    [InlineData("sh -c 'make\n\tmake install'", "sh", "-c", "make\n\tmake install")]
    [InlineData("mv \\\n  'אא' \\\n  'בב'", "mv", "אא", "בב")]
    public void A_list_of_arguments_is_one_command_line(string shown, params string[] command)
    {
        var artifact = Read.Artifact(JsonSerializer.Serialize(new { command }));
        artifact.Kind.ShouldBe(ArtifactKind.Command);
        artifact.Content().ShouldBe(shown);
    }

    [Fact]
    public async Task Bash_reads_the_shown_line_as_exactly_the_same_arguments()
    {
        string[] arguments =
            ["", " ", "a b", "'", "\"", "'\"", "\\", "$HOME", "~", "{a,b}", "#", "!", "a\r\n'b\\", "a\nb", "\e[0m", "é😀", "‘a’\u00a0"];
        var command = (string[])["printf", @"%s\0", .. arguments];
        var line = Read.Artifact(JsonSerializer.Serialize(new { command })).Content();

        var start = new ProcessStartInfo("bash", ["-c", line])
        {
            UseShellExecute = false,
            RedirectStandardOutput = true,
            Environment = { ["LC_ALL"] = "C.UTF-8" },
        };
        using var bash = Process.Start(start)!;
        (await bash.StandardOutput.ReadToEndAsync()).Split('\0')[..^1].ShouldBe(arguments);
    }

    [Fact]
    public void Arguments_keep_the_warnings_and_the_masking_of_a_command()
    {
        Read.Artifact("""{"command":["/opt/my tools/bash"]}""").Warnings.ShouldHaveSingleItem().ShouldContain("interactive program: bash");
        Read.Artifact("""{"command":["which","bash"]}""").Warnings.ShouldBeEmpty();

        var psql = Read.Artifact("""{"command":["psql","postgres://app:Tr0ub4dor@db","-c","SELECT 1;\nDROP TABLE orders;"]}""");
        psql.Warnings.ShouldBe(["Contains 1 DROP statement"]);
        psql.Marks.ShouldHaveSingleItem().Line.ShouldBe(2);
        psql.Content().ShouldStartWith("psql 'postgres://app:[masked secret 1]@db' -c ");
    }

    [Fact]
    public void A_highlight_of_kind_command_can_be_a_list_of_arguments() =>
        Read.Artifact("""{"argv":["ls","a b"]}""", new Highlight { Path = "/argv", Kind = HighlightKind.Command })
            .Content().ShouldBe("ls 'a b'");

    [Fact]
    public void A_run_shows_its_host_its_directory_and_its_pinned_files()
    {
        var sha256 = new string('a', 64);
        var facts = Read.Facts(JsonSerializer.Serialize(new
        {
            command = (string[])["terraform", "apply", "plan.bin"],
            workingDirectory = "/srv/infra",
            host = "build-7",
            pinnedFiles = new[] { new { name = "plan.bin", sha256 }, new { name = "a\nb", sha256 } },
        }));

        facts.Values.ShouldBeEmpty();
        facts.Artifacts.Select(fact => ArtifactText.Of(fact.Artifact)).ShouldBe(
        [
            "terraform apply plan.bin\n\nHost: build-7\nDirectory: /srv/infra",
            $"plan.bin\n  SHA-256 {sha256}\n$'a\\nb'\n  SHA-256 {sha256}",
        ]);
    }

    [Fact]
    public void A_pinned_file_with_other_members_is_an_ordinary_list() =>
        Read.Artifact($$"""{"pinnedFiles":[{"name":"a","sha256":"{{new string('a', 64)}}","mode":"777"}]}""")
            .Content().ShouldContain("777");
}
