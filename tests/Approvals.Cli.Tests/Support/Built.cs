using System.Reflection;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Support;

/// <summary>What the build has made, and the files of the repository that the tests read.</summary>
internal static class Built
{
    public static readonly string Configuration = MetadataOf("Configuration");

    /// <summary>The folder with the program <c>approvals</c>.</summary>
    public static readonly string ToolFolder = Path.GetDirectoryName(TestedPrograms.Cli)!;

    public static readonly string ToolProject = PathOf("src/Approvals.Cli/Approvals.Cli.csproj");

    /// <summary>The folder of the repository.</summary>
    public static readonly string Root = PathOf(".");

    public static readonly string Documentation = PathOf("docs/reference/command-line.md");

    private static string PathOf(string path) => Path.GetFullPath(Path.Combine(MetadataOf("Root"), path));

    private static string MetadataOf(string key) =>
        typeof(Built).Assembly.GetCustomAttributes<AssemblyMetadataAttribute>().Single(attribute => attribute.Key == key).Value!;
}
