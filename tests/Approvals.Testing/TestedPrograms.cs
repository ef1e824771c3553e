using System.Reflection;

namespace Approvals.Testing;

/// <summary>The paths of this repository's programs that the tests start.</summary>
public static class TestedPrograms
{
    /// <summary>The assembly of the server that <c>./test</c> has packaged, or else that of the normal build.</summary>
    public static string Server => Environment.GetEnvironmentVariable("APPROVALS_HOST") ?? UnpackagedServer;

    /// <summary>The assembly of the normal build, which has no CLI to hand out.</summary>
    public static string UnpackagedServer => PathOf("Server");

    /// <summary>The CLI that <c>./test</c> has packaged, or else that of the normal build. Its file name is <c>approvals</c>.</summary>
    public static string Cli => Environment.GetEnvironmentVariable("APPROVALS_CLI") ?? FrameworkDependentCli;

    public static string PackagedCli => Environment.GetEnvironmentVariable("APPROVALS_CLI")
        ?? throw new InvalidOperationException("This test needs the packaged CLI. Run it with ./test --release.");

    public static string FrameworkDependentCli => PathOf("Cli");

    public static string QuorumScript => PathOf("QuorumScript");

    private static string PathOf(string key) => Path.GetFullPath(
        typeof(TestedPrograms).Assembly.GetCustomAttributes<AssemblyMetadataAttribute>().Single(attribute => attribute.Key == key).Value!);
}
