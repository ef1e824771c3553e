namespace Approvals.Architecture.Tests;

/// <summary>Rules for the test projects themselves. See docs/contribute/testing.md.</summary>
public sealed class TestLayoutTests
{
    private static readonly string Tests = Path.Combine(Source.Root, "tests");

    private static IEnumerable<string> TestProjects => Directory.GetDirectories(Tests, "*.Tests").Order(StringComparer.Ordinal);

    [Theory]
    [InlineData("deploy/release/github.yml")]
    [InlineData("deploy/release/gitlab.yml")]
    public void Release_workflow_has_a_job_for_every_test_project(string workflow)
    {
        var names = TestProjects.Select(folder => Path.GetFileName(folder).Split('.')[1]).Order(StringComparer.Ordinal);

        File.ReadAllText(Path.Combine(Source.Root, workflow)).ShouldContain($"[{string.Join(", ", names)}]");
    }

    /// <summary>A misspelled tier would put an expensive test into every run of <c>./test</c>.</summary>
    [Fact]
    public void Tier_is_CI_or_Release()
    {
        const string Start = "[Trait(\"Tier\", ";
        var files = TestProjects.SelectMany(folder => Directory.GetFiles(folder, "*.cs", SearchOption.AllDirectories));
        var lines = files.SelectMany(File.ReadLines).Select(line => line.Trim());

        var tiers = lines.Where(line => line.StartsWith(Start, StringComparison.Ordinal)).Select(line => line.Split('"')[3]);

        tiers.Distinct(StringComparer.Ordinal).ShouldBe(["CI", "Release"], ignoreOrder: true);
    }
}
