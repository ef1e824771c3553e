namespace Approvals.Testing;

/// <summary>The servers of earlier releases, which the release tier builds.</summary>
public static class ReleasedServer
{
    /// <summary>The server of the only release that can run beside this build.</summary>
    public static string Previous => Of("0.8.0");

    /// <summary>The server of the release before <see cref="Previous"/>, which this build and its clients refuse.</summary>
    public static string Predecessor => Of("0.7.0");

    /// <summary>The commit of <see cref="Previous"/>, after which its folder is named.</summary>
    public static string PreviousCommit => Path.GetFileName(Path.GetDirectoryName(Previous))!;

    /// <summary>The path of the server's assembly.</summary>
    /// <param name="version">The previous release, or its predecessor, which this build refuses.</param>
    public static string Of(string version)
    {
        var release = Version.Parse(version);
        return Environment.GetEnvironmentVariable($"APPROVALS_RELEASED_HOST_{release.Major}_{release.Minor}")
            ?? throw new InvalidOperationException($"This test needs version {version}. Run it with ./test --release.");
    }
}
