using System.Text.Json;
using System.Text.Json.Nodes;

namespace Approvals.Cli.Login;

/// <summary>What <c>approvals login</c> stores in a file that only the user can read.</summary>
/// <param name="Key">The API key or JWT. Its members are at the top of the file.</param>
/// <param name="Personal">The token of the person's own sign-in.</param>
internal sealed record SavedLogin(ServerToken? Key, ServerToken? Personal)
{
    public const string PersonalPrefix = "pt_";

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
            var personal = file.TryGetProperty("personal", out var member) ? TokenIn(member) : null;
            return new SavedLogin(personal is null || file.TryGetProperty("token", out _) ? TokenIn(file) : null, personal);
        }
        catch (Exception fault) when (fault is JsonException or KeyNotFoundException or InvalidOperationException or IOException or UnauthorizedAccessException)
        {
            throw new UsageException($"The saved login in {path} cannot be read. Run 'approvals logout', and then log in again.");
        }
    }

    /// <summary>Reads the file in order to replace it, so a damaged file counts as empty.</summary>
    public static SavedLogin ReadOrEmpty(string? path)
    {
        try
        {
            return Read(path) ?? new SavedLogin(null, null);
        }
        catch (UsageException)
        {
            return new SavedLogin(null, null);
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
        var content = Key is null ? [] : JsonOf(Key);
        if (Personal is not null)
            content["personal"] = JsonOf(Personal);
        using (var file = new StreamWriter(temporary, options))
            file.WriteLine(content.ToJsonString());
        File.Move(temporary, path, overwrite: true);
    }

    private static ServerToken TokenIn(JsonElement json) => new(json.GetProperty("url").ToString(), json.GetProperty("token").ToString());

    private static JsonObject JsonOf(ServerToken token) => new() { ["url"] = token.Url, ["token"] = token.Token };
}
