using Approvals.Application.Facts.Artifacts;

namespace Approvals.Application.Tests.Facts;

public sealed class SqlTests
{
    [Theory]
    [InlineData("DROP TABLE scratch, customers, invoices;", "Contains DROP")]
    [InlineData("SELECT COUNT(*) FROM orders\nGO\nDROP TABLE customers\nGO", "Contains DROP")]
    [InlineData("INSERT INTO notes VALUES ('it\\'s done');\nDROP TABLE customers;", "Contains DROP")]
    [InlineData("SELECT 1; /*!50000 truncate orders */", "Contains TRUNCATE")]
    [InlineData("DO $$ BEGIN EXECUTE 'delete from orders'; END $$", "Contains EXECUTE, DELETE")]
    [InlineData("SET NOCOUNT ON DELETE FROM orders", "Contains DELETE")]
    [InlineData("SELECT 1DROP TABLE orders", "Contains DROP")]
    [InlineData("-- 0042\r\nalter table orders drop column discount;\r\ngrant all on orders to web", "Contains ALTER, DROP, GRANT")]
    [InlineData("SELECT pg_terminate_backend(pid) FROM pg_stat_activity;", null)]
    [InlineData("CREATE TABLE a (dropped_at date, b int REFERENCES b ON DELETE CASCADE)", null)]
    public void SQL_is_verbatim_with_a_warning_and_no_summary(string sql, string? warning)
    {
        var artifact = Read.Text(sql);
        (artifact.Kind, artifact.Content(), artifact.Summary, artifact.Warnings.SingleOrDefault()).ShouldBe((ArtifactKind.Sql, sql, null, warning));
    }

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
        var artifact = Read.Artifact("""{"statements":["SELECT 1","DROP TABLE a"]}""");
        artifact.Blocks.Select(block => block.Text).ShouldBe(["SELECT 1", "DROP TABLE a"]);
        artifact.Warnings.ShouldBe(["Contains DROP"]);
    }

    [Theory]
    [InlineData("IF object_id('a') IS NOT NULL DROP TABLE a")]
    [InlineData("if(not exists(select 1 from b))\n  drop table a")]
    [InlineData("GO\nDROP TABLE a")]
    [InlineData("set lock_timeout = '1s';\ndrop table a;")]
    [InlineData("use shop;\ndrop table a;")]
    [InlineData("\uFEFFDROP TABLE a;")]
    public void A_script_that_starts_with_a_guard_or_a_setting_is_SQL(string sql) => Read.Text(sql).Warnings.ShouldBe(["Contains DROP"]);
}
