namespace Approvals.Testing;

/// <summary>The files that <c>./package</c> has built from the working tree for linux-x64.</summary>
public static class ReleaseFiles
{
    public static string Folder => Environment.GetEnvironmentVariable("APPROVALS_RELEASE")
        ?? throw new InvalidOperationException("This test needs the release files. Run it with ./test --release.");
}
