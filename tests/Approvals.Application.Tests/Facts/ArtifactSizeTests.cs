using System.Text.Json;
using Approvals.Facts.Artifacts;

namespace Approvals.Application.Tests.Facts;

public sealed class ArtifactSizeTests
{
    /// <summary>The table gets a header and aligned columns, which the file does not have.</summary>
    private static readonly string Csv =
        string.Concat(Enumerable.Range(10, 74).Select(row => $"{row},{new string('x', row % 2 == 0 ? 1 : 35)},9.50\n"));

    [Fact]
    public void Size_of_a_table_is_that_of_its_file()
    {
        var artifact = Read.Text(Csv, "csv");

        artifact.Kind.ShouldBe(ArtifactKind.Csv);
        artifact.Size.ShouldBe("74 lines, 1,998 characters");
    }

    [Fact]
    public void Size_of_several_files_is_the_sum_of_those_that_were_sent()
    {
        object[] commandFiles =
        [
            new { name = "prices.csv", content = Csv },
            new { name = "load.sh", content = "set -e\nload\n" },
            new { name = "big.bin", notShown = "it is too large." },
        ];

        Read.Artifact(JsonSerializer.Serialize(new { commandFiles })).Size.ShouldBe("76 lines, 2,010 characters");
    }

    [Theory]
    [InlineData("diff --git a/a.txt b/a.txt\n--- a/a.txt\n+++ b/a.txt\n@@ -1 +1 @@\n-old\n+new\n", "6 lines")]
    [InlineData("\u001b[32mok\u001b[0m\ndone", "2 lines")]
    [InlineData("""[{"id":1,"name":"first"},{"id":2,"name":"second"}]""", "1 line")]
    public void Size_of_any_text_ignores_its_layout(string text, string lines) =>
        Read.Text(text, "output").Size.ShouldBe($"{lines}, {text.Length} characters");
}
