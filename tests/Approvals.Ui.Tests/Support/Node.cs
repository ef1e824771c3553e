using Approvals.Testing;

namespace Approvals.Ui.Tests.Support;

/// <summary>The settings with which browser tests start a <see cref="ServerProcess"/>.</summary>
internal static class Node
{
    /// <summary>As the value of a setting, this stands for the node's own URL.</summary>
    public const string OwnUrl = "{url}";

    /// <summary>Starts a server at which every user can sign in with a name only.</summary>
    public static Task<ServerProcess> StartAsync(string directory, params (string Key, string Value)[] settings) =>
        StartAsync(new ServerProcess([ServerSettings.Development, .. ServerSettings.Common], directory), settings);

    /// <summary>Starts an installed server with only these settings.</summary>
    public static Task<ServerProcess> StartProgramAsync(string program, string directory, params (string Key, string Value)[] settings) =>
        StartAsync(new ServerProcess([], directory) { Command = [program] }, settings);

    private static Task<ServerProcess> StartAsync(ServerProcess server, (string Key, string Value)[] settings)
    {
        foreach (var (key, value) in settings)
            server.Set(key, value == OwnUrl ? server.Url : value);
        return server.StartAsync();
    }
}
