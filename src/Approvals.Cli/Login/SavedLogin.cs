using System.Text.Json;
using System.Text.Json.Nodes;

namespace Approvals.Cli.Login;

/// <summary>The server URL and token that <c>approvals login</c> stores in a file that only the user can read.</summary>
internal sealed record SavedLogin(string Url, string Token)
{
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    /// <returns>Null if the user has no home directory.</returns>
    public static string? PathIn(Func<string, string?> environment)
    {
        var directory = environment("XDG_CONFIG_HOME")
            ?? (OperatingSystem.IsWindows() ? environment("APPDATA") : environment("HOME") is { } home ? Path.Combine(home, ".config") : null);
        return directory is null ? null : Path.Combine(directory, "approvals", "login.json");
    }

    /// <returns>Null if the user has not logged in.</returns>
    /// <exception cref="UsageException">The file is damaged or cannot be read.</exception>
    public static SavedLogin? Read(string? path)
    {
        if (!File.Exists(path))
            return null;
        try
        {
            var file = JsonElement.Parse(File.ReadAllText(path));
            return new SavedLogin(file.GetProperty("url").ToString(), file.GetProperty("token").ToString());
        }
        catch (Exception fault) when (fault is JsonException or KeyNotFoundException or InvalidOperationException or IOException or UnauthorizedAccessException)
        {
            throw new UsageException($"The saved login in {path} cannot be read. Run 'approvals logout', and then log in again.");
        }
    }

    /// <summary>Replaces the file in one step. The token is never in a file that others can read.</summary>
    public void Write(string path)
    {
        var directory = Path.GetDirectoryName(path)!;
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        if (OperatingSystem.IsWindows())
        {
            Directory.CreateDirectory(directory);
        }
        else
        {
            Directory.CreateDirectory(directory, OwnerOnly | UnixFileMode.UserExecute);
            options.UnixCreateMode = OwnerOnly;
        }

        var temporary = Path.Combine(directory, Path.GetRandomFileName());
        using (var file = new StreamWriter(temporary, options))
            file.WriteLine(new JsonObject { ["url"] = Url, ["token"] = Token }.ToJsonString());
        File.Move(temporary, path, overwrite: true);
    }
}
