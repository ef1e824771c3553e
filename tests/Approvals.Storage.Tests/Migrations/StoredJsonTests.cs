namespace Approvals.Storage.Tests.Migrations;

public sealed class StoredJsonTests
{
    [Theory]
    [InlineData("WHERE r.request LIKE @hash", true)]
    [InlineData("WHERE (request !~~ '%policy%'::text)", true)]
    [InlineData(@"replace({table}.request, '\u0000', '\ufffd')::json", true)]
    [InlineData("json_extract(g.state, '$.newest.id')", true)]
    [InlineData("g.state::json #>> '{newest,id}'", true)]
    [InlineData("request ->> '$.jobId'", true)]
    [InlineData("CAST(r.state AS jsonb)", true)]
    [InlineData("SELECT r.request, octet_length(r.state) FROM approval_requests r WHERE r.requester LIKE 'user:%'", false)]
    public void Parsing_and_searching_are_recognized(string sql, bool isRead) => StoredJson.IsReadBy(sql).ShouldBe(isRead);

    /// <summary>Migrations, their undo scripts and the file below deal with the rows and indexes of earlier versions.</summary>
    [Fact]
    public void No_query_parses_or_searches_the_request_or_the_state()
    {
        var root = AppContext.BaseDirectory;
        while (!File.Exists(Path.Combine(root, "Approvals.sln")))
            root = Path.GetDirectoryName(root)!;
        string[] skipped = ["bin", "obj", "FirstFormat"];
        var files = Directory.EnumerateFiles(Path.Combine(root, "src", "Approvals.Storage"), "*", SearchOption.AllDirectories)
            .Where(file => Path.GetExtension(file) is ".cs" or ".sql" && !char.IsAsciiDigit(Path.GetFileName(file)[0]))
            .Where(file => !Path.GetRelativePath(root, file).Split(Path.DirectorySeparatorChar).Intersect(skipped).Any());

        files.Where(file => StoredJson.IsReadBy(File.ReadAllText(file))).Select(Path.GetFileName)
            .ShouldBe(["FirstFormat.cs"], "Add a column in RequestColumns, or read the value in C#.");
    }
}
