using System.Diagnostics;
using System.Text.RegularExpressions;
using Approvals.Testing;

namespace Approvals.Ui.Tests.Support;

/// <summary>A new home folder outside the checkout, which contains only the release files.</summary>
internal sealed class Installation : IDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(5);

    private readonly DirectoryInfo home = Directory.CreateTempSubdirectory("approvals-installation-");

    public Installation()
    {
        foreach (var file in Directory.GetFiles(ReleaseFiles.Folder))
            File.Copy(file, PathOf(Path.GetFileName(file)));
    }

    public string Folder => home.FullName;

    /// <summary>Variables for every script.</summary>
    public Dictionary<string, string> Variables { get; } = new(StringComparer.Ordinal);

    /// <summary>The command in the manual's table that installs the client library for a language.</summary>
    public static string LibraryCommand(string language)
    {
        var pattern = $@"^\| {language} \| `(?<command>[^`]+)`";
        var row = Regex.Match(Read("docs/start/install.md"), pattern, RegexOptions.Multiline, TimeSpan.FromMinutes(1));
        row.Success.ShouldBeTrue($"The manual has no command for {language}.");
        return row.Groups["command"].Value;
    }

    public string PathOf(string file) => Path.Combine(Folder, file);

    /// <summary>Unpacks and starts the server as the README describes, but on a free port.</summary>
    public async Task<ServerProcess> StartArchiveAsync(params (string Name, string Value)[] settings)
    {
        var steps = FirstBlock("README.md", "## Install for a team", "sh").Split('\n');
        await RunAsync(steps[0]);
        return await Node.StartProgramAsync(PathOf(steps[1].Split(' ')[0]), Folder, settings);
    }

    /// <summary>Installs the CLI and runs <c>approvals login</c> until it shows where to enter its code.</summary>
    public async Task<(string Url, string Code, Task<string> Output)> StartLoginAsync(ServerProcess server)
    {
        var install = FirstBlock("docs/start/install.md", "### Install the CLI from a release file", "bash");
        // The terminal needs an input that stays open.
        var login = RunAsync($"{install}\nmkfifo keys\nscript -qfec 'approvals login --url {server.Url}' screen <>keys");
        var screen = PathOf("screen");
        var prompt = Match.Empty;
        await Eventually.Async(async () =>
        {
            var text = File.Exists(screen) ? await File.ReadAllTextAsync(screen) : "";
            prompt = Regex.Match(text, @"Open (?<page>\S+) .*code: (?<code>\w{4}-\w{4})", RegexOptions.None, TimeSpan.FromMinutes(1));
            return prompt.Success || login.IsCompleted;
        });
        return (prompt.Groups["page"].Value, prompt.Groups["code"].Value, login);
    }

    /// <summary>Runs a Bash script in the folder, and fails unless every command succeeds.</summary>
    /// <returns>The standard output.</returns>
    public async Task<string> RunAsync(string script)
    {
        var start = new ProcessStartInfo("bash", ["-euo", "pipefail", "-c", script])
        {
            WorkingDirectory = Folder,
            UseShellExecute = false,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        foreach (var name in (string[])["HOME", "XDG_CONFIG_HOME", "DOTNET_CLI_HOME"])
            start.Environment[name] = Folder;
        start.Environment["NUGET_PACKAGES"] = PathOf(".nuget/packages");
        start.Environment["PATH"] = $"{PathOf(".local/bin")}:{start.Environment["PATH"]}";
        foreach (var (name, value) in Variables)
            start.Environment[name] = value;

        using var process = Process.Start(start)!;
        process.StandardInput.Close();
        try
        {
            var output = await Task.WhenAll(process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync())
                .WaitAsync(Patience);
            await process.WaitForExitAsync();
            process.ExitCode.ShouldBe(0, $"{script}\n{output[0]}{output[1]}");
            return output[0];
        }
        finally
        {
            process.Kill(entireProcessTree: true);
        }
    }

    public void Dispose() => home.Delete(recursive: true);

    private static string Read(string page) => File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "../../../../..", page));

    private static string FirstBlock(string page, string heading, string language) =>
        Read(page).Split($"\n{heading}\n")[1].Split($"```{language}\n")[1].Split("\n```")[0];
}
