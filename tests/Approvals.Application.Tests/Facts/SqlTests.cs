using System.Text.Json;
using Approvals.Facts.Artifacts;

namespace Approvals.Application.Tests.Facts;

public sealed class SqlTests
{
    private const string OneDrop = "Contains 1 DROP statement";

    [Theory]
    [InlineData("DROP TABLE scratch, customers, invoices;", OneDrop)]
    [InlineData("SELECT COUNT(*) FROM orders\nGO\nDROP TABLE customers\nGO", OneDrop)]
    [InlineData("INSERT INTO notes VALUES ('it\\'s done');\nDROP TABLE customers;", OneDrop)]
    [InlineData("INSERT INTO paths VALUES ('C:\\');\nDROP TABLE customers; -- it's gone", OneDrop)]
    [InlineData("SELECT '\\'a; DROP TABLE customers; --'", OneDrop)]
    [InlineData("SELECT 1; /*!50000 truncate orders */", "Contains 1 TRUNCATE statement")]
    [InlineData("DO $$ BEGIN EXECUTE 'delete from orders'; END $$", "Contains 1 DELETE statement")]
    [InlineData("SET NOCOUNT ON DELETE FROM orders", "Contains 1 DELETE statement")]
    [InlineData("WITH old AS (DELETE FROM a RETURNING *) SELECT 1", "Contains 1 DELETE statement")]
    [InlineData("SELECT 1DROP TABLE orders", OneDrop)]
    [InlineData("SELECT $$it's$$; DROP TABLE a; SELECT 'b'", OneDrop)]
    [InlineData("COPY a FROM stdin;\nit's\n\\.\nDROP TABLE a; SELECT 'b'", OneDrop)]
    [InlineData("-- 0042\r\nalter table orders drop column discount;\r\ngrant all on orders to web", OneDrop)]
    [InlineData("DROP TABLE a; DROP TABLE b; TRUNCATE c; DELETE d", "Contains 2 DROP, 1 TRUNCATE and 1 DELETE statement")]
    [InlineData("-- drop table a\n/* delete from b */\n# truncate c\nSELECT 'drop table d', \"delete\", `drop`, [drop], $$drop$$", null)]
    [InlineData("INSERT INTO a VALUES ('don\\'t delete it, it\\'s new')", null)]
    [InlineData("CREATE TRIGGER t AFTER INSERT OR DELETE ON a EXECUTE FUNCTION f(); GRANT DELETE, TRUNCATE ON a TO b", null)]
    [InlineData("ALTER TABLE a ALTER b DROP NOT NULL, ALTER c DROP DEFAULT, ADD FOREIGN KEY (d) REFERENCES e ON\n  DELETE SET NULL", null)]
    [InlineData("CREATE TEMP TABLE a ON COMMIT DROP AS SELECT TRUNCATE(1.5, 0)", null)]
    [InlineData("SELECT pg_terminate_backend(pid) FROM pg_stat_activity;", null)]
    [InlineData("CREATE TABLE a (dropped_at date, b int REFERENCES b ON DELETE CASCADE)", null)]
    public void SQL_is_verbatim_with_a_warning_and_no_summary(string sql, string? warning)
    {
        var artifact = Read.Text(sql);
        (artifact.Kind, artifact.Content(), artifact.Summary, artifact.Warnings.SingleOrDefault()).ShouldBe((ArtifactKind.Sql, sql, null, warning));
    }

    [Theory]
    [InlineData("UPDATE orders SET paid = 1", true)]
    [InlineData("update orders set note = 'where' -- where id = 1\n; select 1 where 1", true)]
    [InlineData("UPDATE a SET b = (SELECT max(c) FROM d WHERE e = 1);", true)]
    [InlineData("UPDATE a SET b = 1\nUPDATE c SET d = 1 WHERE e = 2", true)]
    [InlineData("UPDATE a SET b = 1\nGO\nSELECT 1 FROM c WHERE d = 1", true)]
    [InlineData("UPDATE a SET b = (SELECT 1 FOR UPDATE)\nWHERE c = 2;", false)]
    [InlineData("UPDATE a SET b = f((1)) WHERE c = 2;", false)]
    [InlineData("UPDATE a JOIN c ON a.id = c.id SET b = 1;", false)]
    [InlineData("MERGE INTO a USING b ON a.id = b.id WHEN MATCHED THEN UPDATE SET c = 1;", false)]
    [InlineData("INSERT INTO a VALUES (1) ON CONFLICT (id) DO\nUPDATE SET b = 1;", false)]
    [InlineData("EXECUTE 'UPDATE a SET b = 1' || filter;", false)]
    [InlineData("UPDATE STATISTICS orders;", false)]
    public void Update_of_every_row_is_a_warning(string sql, bool warns) =>
        Read.Text(sql, "sql").Warnings.ShouldBe(warns ? ["Updates every row: 1 UPDATE statement without WHERE"] : []);

    [Fact]
    public void Keywords_strings_and_comments_are_highlighted()
    {
        var artifact = Read.Text("DELETE FROM orders WHERE state = 'from' -- old");
        artifact.Marked(SpanKind.Destructive).ShouldBe(["DELETE"]);
        artifact.Marked(SpanKind.Keyword).ShouldBe(["FROM", "WHERE"]);
        artifact.Marked(SpanKind.Literal).ShouldBe(["'from'"]);
        artifact.Marked(SpanKind.Comment).ShouldBe(["-- old"]);
    }

    [Theory]
    [InlineData("Update the price list")]
    [InlineData("Drop the old bucket")]
    public void Prose_is_an_ordinary_value(string text) => Read.Facts($$"""{"reason":"{{text}}"}""").Values.ShouldHaveSingleItem();

    [Fact]
    public void A_list_of_statements_shows_each_of_them()
    {
        var artifact = Read.Artifact("""{"statements":["SELECT 1","DROP TABLE a","DROP TABLE b"]}""");
        artifact.Blocks.Select(block => block.Text).ShouldBe(["SELECT 1", "DROP TABLE a", "DROP TABLE b"]);
        artifact.Warnings.ShouldBe(["Contains 2 DROP statements"]);
        artifact.Marks.Select(mark => mark.Block).ShouldBe([1, 2]);
    }

    [Theory]
    [InlineData("IF object_id('a') IS NOT NULL DROP TABLE a")]
    [InlineData("if(not exists(select 1 from b))\n  drop table a")]
    [InlineData("\\connect shop\ndrop table a;")]
    [InlineData("# Clean up\ndrop table a;")]
    [InlineData("GO\nDROP TABLE a")]
    [InlineData("set lock_timeout = '1s';\ndrop table a;")]
    [InlineData("use shop;\ndrop table a;")]
    [InlineData("\uFEFFDROP TABLE a;")]
    public void A_script_that_starts_with_a_guard_or_a_setting_is_SQL(string sql) => Read.Text(sql).Warnings.ShouldBe([OneDrop]);

    [Fact]
    public void Each_destructive_statement_has_a_mark_and_other_changes_are_a_note()
    {
        var filler = string.Concat(Enumerable.Repeat("UPDATE a SET b = 1 WHERE c;\n", 4_000));
        var artifact = Read.Text($"ALTER TABLE a\n  ALTER COLUMN b TYPE int;\n{filler}ALTER TABLE a DROP COLUMN c; DELETE FROM d;");
        artifact.Marks.ShouldBe([new("ALTER TABLE a DROP COLUMN c", 0, 4_003, true), new("DELETE FROM d", 0, 4_003, true)]);
        artifact.Notes.ShouldBe(["Contains 2 ALTER and 4,000 UPDATE statements"]);
    }

    [Theory]
    [InlineData("""{"0042.SQL":"analyze a;\ndrop table a;"}""")]
    [InlineData("""{"file":"0042.sql","content":"analyze a;\ndrop table a;"}""")]
    [InlineData("""{"script":"select 1;\ndrop table a;"}""")]
    [InlineData("""{"toolCall":{"name":"Write","arguments":{"file_path":"a.sql","content":"analyze a;\ndrop table a;","mode":1}}}""")]
    [InlineData("""{"toolCall":{"name":"Edit","arguments":{"path":"a.sql","edits":[{"oldText":"drop b;","newText":"drop table a;"}]}}}""")]
    [InlineData("""{"diff":"--- a/a.md\n+++ b/a.md\n@@ -0,0 +1 @@\n+drop it\n--- a/a.sql\n+++ b/a.sql\n"""
        + """@@ -1,2 +1,2 @@\n drop view b;\n-drop view c;\n+drop table a;\n"}""")]
    public void SQL_files_are_recognized_by_name(string context)
    {
        var artifact = Read.Artifact(context);
        var mark = artifact.Marks.ShouldHaveSingleItem();
        artifact.Warnings.ShouldBe([OneDrop]);
        artifact.Blocks[mark.Block].Text.Split('\n')[mark.Line - 1].ShouldEndWith("drop table a;");
    }

    [Theory]
    [InlineData("'\\")]
    [InlineData("($a$")]
    [InlineData("[")]
    [InlineData("stdin;")]
    public void Unclosed_quotes_do_not_remove_the_warning(string part) =>
        Read.Artifact(JsonSerializer.Serialize(new { sql = "DROP TABLE a;" + string.Concat(Enumerable.Repeat(part, 30_000)) }))
            .Warnings.ShouldBe([OneDrop]);
}
