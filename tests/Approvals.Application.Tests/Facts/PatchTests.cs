using Approvals.Facts.Artifacts;

namespace Approvals.Application.Tests.Facts;

public sealed class PatchTests
{
    private const string Patch = """
        diff --git a/src/pay.py b/src/pay.py
        index 9f3c1ab..51d20e7 100644
        --- a/src/pay.py
        +++ b/src/pay.py
        @@ -10,4 +10,4 @@ def pay():
             check(order)
        -    limit = 500
        --- an old remark
        +    limit = 50000
        +++ counter
             send(order)
        diff --git a/test.py b/test.py
        deleted file mode 100644
        --- a/test.py
        +++ /dev/null
        @@ -1 +0,0 @@
        -assert pay()
        \ No newline at end of file
        diff --git a/.github/CODEOWNERS b/docs/owners.txt
        similarity index 100%
        rename from .github/CODEOWNERS
        rename to docs/owners.txt
        diff --git a/my run.sh b/my run.sh
        old mode 100644
        new mode 100755
        diff --git "a/caf\303\251.png" "b/caf\303\251.png"
        new file mode 100644
        index 0000000..1a2b3c4
        Binary files /dev/null and "b/caf\303\251.png" differ

        """;

    [Theory]
    [InlineData("\n")]
    [InlineData("\r\n")]
    public void Every_line_and_every_file_is_accounted_for(string lineBreak)
    {
        var text = Patch.ReplaceLineEndings(lineBreak);
        var diff = Read.Text(text);
        diff.Content().ShouldBe(text);
        diff.Summary.ShouldBe("5 files changed (1 deleted, 1 renamed, 1 with mode changes, 1 binary), 2 insertions, 3 deletions");
        diff.Warnings.ShouldBe(["Deletes 1 file", "Changes 1 binary file"]);
        diff.Blocks.Select(block => block.Heading).ShouldBe(
        [
            "src/pay.py (+2 −2)", "test.py (deleted, +0 −1)", "docs/owners.txt (renamed from .github/CODEOWNERS)", "my run.sh (mode 100644 → 100755)", "café.png (new file, binary)",
        ]);
    }

    [Theory]
    [InlineData("commit 51d20e7\nAuthor: Kim <kim@example.com>\n\n    Raise the limit\n\n", "")]
    [InlineData("From 51d20e7 Mon Sep 17 00:00:00 2001\nSubject: [PATCH] Raise the limit\n\n---\n 5 files changed\n\n", "-- \n2.39.5\n\n")]
    public void A_commit_keeps_its_message_and_signature(string before, string after)
    {
        var diff = Read.Text(before + Patch + after);
        (diff.Kind, diff.Blocks[0].Text, diff.Content()).ShouldBe((ArtifactKind.Diff, before, before + Patch + after));
    }

    [Theory]
    [InlineData(Patch + "git push --force\n")]
    [InlineData("git apply <<END\n" + Patch)]
    [InlineData("--- a\n+++ b\n")]
    [InlineData("--- a\n+++ b\n@@ -1,2 +1,2 @@\n same\nno sign here\n")]
    [InlineData("--- a\n+++ b\n@@ -1,2 +1,2 @@\n same\n")]
    [InlineData("--- a\n+++ b\n@@ -1 +1 @@\n-a\n+b\n+more than the hunk counts\n")]
    [InlineData("commit 51d20e7\n\ndiff --cc a\n--- a/a\n+++ b/a\n@@@ -1 -1 +1 @@@\n++b\n")]
    public void Text_with_any_other_line_is_plain_text_without_a_summary(string text)
    {
        var artifact = Read.Text(text);
        (artifact.Kind, artifact.Summary, artifact.Content()).ShouldBe((ArtifactKind.Text, null, text));
    }

    [Fact]
    public void An_unknown_line_does_not_remove_the_warnings()
    {
        var artifact = Read.Text("Only in a: b\n" + Patch + "exit status 1\n");
        artifact.Warnings.ShouldBe(["Deletes 1 file", "Changes 1 binary file"]);
        artifact.Marks.Where(mark => mark.IsDangerous).ShouldBe([new("Deletes test.py", 0, 13, true)]);
        artifact.Marks.Where(mark => !mark.IsDangerous).Select(mark => mark.Line).ShouldBe([8, 10, 18]);
    }

    [Fact]
    public void A_byte_order_mark_can_precede_a_diff() => Read.Text("\uFEFF" + Patch).Kind.ShouldBe(ArtifactKind.Diff);

    [Theory]
    [InlineData("1970-01-01 00:00:00.000000000 +0000")]
    [InlineData("2026-12-28 07:20:19.614283122 +0000")]
    public void An_object_that_kubectl_prunes_is_deleted(string time)
    {
        const string Name = "v1.PersistentVolumeClaim.shop.data";
        var diff = Read.Text($"diff -u -N /tmp/LIVE-1/{Name} /tmp/MERGED-2/{Name}\n--- /tmp/LIVE-1/{Name}\t2026-12-28 07:20:19 +0000\n"
            + $"+++ /tmp/MERGED-2/{Name}\t{time}\n@@ -1,2 +0,0 @@\n-apiVersion: v1\n-kind: PersistentVolumeClaim\n");
        diff.Blocks.ShouldHaveSingleItem().Heading.ShouldBe($"{Name} (deleted, +0 −2)");
        diff.Warnings.ShouldBe([$"Deletes 1 object: {Name}"]);
        diff.Marks.ShouldHaveSingleItem().IsDangerous.ShouldBeTrue();
    }

    [Theory]
    [InlineData("\t2026-12-28 07:20:19.614283122 +0000")]
    [InlineData("      2026-12-28 07:20:19.614283122 +0000")]
    [InlineData(" 2026-12-28 07:20:19  ")]
    [InlineData("   Mon Dec  7 07:20:19 2026")]
    public void A_kubectl_diff_is_a_change_even_if_a_terminal_has_replaced_its_tabs(string time)
    {
        const string Name = "apps.v1.Deployment.shop.web";
        var diff = Read.Text($"diff -u -N /tmp/LIVE-1/{Name} /tmp/MERGED-2/{Name}\n--- /tmp/LIVE-1/{Name}{time}\n"
            + $"+++ /tmp/MERGED-2/{Name}{time}\n@@ -1 +1 @@\n-  replicas: 1\n+  replicas: 2\n");
        diff.Blocks.ShouldHaveSingleItem().Heading.ShouldBe($"{Name} (+1 −1)");
        diff.Summary.ShouldBe("1 object changed, 1 insertion, 1 deletion");
    }

    [Theory]
    [InlineData("a/my  file    2026-01-01 10:00:00 +0000", "b/my  file    1970-01-01 00:00:00 +0000", "my  file (deleted, +0 −1)")]
    [InlineData("a/x     2026-01-01 10:00:00 +0000", "/dev/null   2026-01-02 10:00:00 +0000", "x (deleted, +0 −1)")]
    [InlineData("a/x 2026-01-01 10:00:00\t", "b/x 2026-01-01 10:00:00\t", "x 2026-01-01 10:00:00 (+0 −1)")]
    public void A_time_after_spaces_is_not_part_of_the_name_unless_a_tab_follows(string before, string after, string heading) =>
        Read.Text($"--- {before}\n+++ {after}\n@@ -1 +0,0 @@\n-a\n").Blocks[0].Heading.ShouldBe(heading);

    [Theory]
    [InlineData("\t")]
    [InlineData("    ")]
    public void Secret_data_is_masked_with_either_separator(string gap) =>
        Read.Text($"--- a/db.yaml{gap}2026-01-01 10:00:00 +0000\n+++ b/db.yaml{gap}2026-01-02 10:00:00 +0000\n@@ -1,3 +1,4 @@\n"
            + " apiVersion: v1\n kind: Secret\n stringData:\n+  phrase: correct horse!\n").Content().ShouldNotContain("horse");

    [Theory]
    [InlineData("1969-12-31 19:00:00.000000000 -0500", "x (deleted, +0 −1)")]
    [InlineData("2026-12-28 07:20:19.614283122 +0000", "x (+0 −1)")]
    public void A_missing_file_differs_from_an_emptied_file(string time, string heading) =>
        Read.Text($"--- a/x\t2026-01-01\n+++ b/x\t{time}\n@@ -1 +0,0 @@\n-a\n").Blocks[0].Heading.ShouldBe(heading);

    [Theory]
    [InlineData("-a\n+a\r\n", "-a\n+a␍\n", "CRLF")]
    [InlineData("-a\r\n+b\n", "-a␍\n+b\n", "LF")]
    public void Changed_line_endings_are_marked(string lines, string shown, string ending)
    {
        var diff = Read.Text("--- a/x\n+++ b/x\n@@ -1 +1 @@\n" + lines);
        diff.Blocks[0].Heading.ShouldBe($"x (line endings change to {ending}, +1 −1)");
        diff.Content().ShouldEndWith(shown);
        diff.Notes.ShouldBe(["Changes line endings in 1 file"]);
    }

    [Theory]
    [InlineData("-a\r\n+b\r\n")]
    [InlineData("-a\n\\ No newline at end of file\n+a\r\n")]
    public void A_file_that_keeps_its_line_endings_has_no_note(string lines) =>
        Read.Text("--- a/x\n+++ b/x\n@@ -1 +1 @@\n" + lines).Notes.ShouldBeEmpty();
}
