using System.Diagnostics;
using Approvals.Testing;

namespace Approvals.Channels.Tests.Support;

/// <summary>Runs a program of other authors in a process of its own, which ends when its standard input is closed.</summary>
internal sealed class PeerProcess : IDisposable
{
    private readonly Process process;

    public PeerProcess(string program, string directory, params IEnumerable<string> arguments)
    {
        process = Process.Start(new ProcessStartInfo(program, arguments)
        {
            WorkingDirectory = directory,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            UseShellExecute = false,
        })!;
    }

    /// <summary>The folder of these programs in the source tree, because their packages are installed there.</summary>
    public static string Folder { get; } = FindFolder();

    public async Task<string> ReadLineAsync()
    {
        using var limit = new CancellationTokenSource(Eventually.DefaultDeadline);
        return await process.StandardOutput.ReadLineAsync(limit.Token) ?? throw new InvalidOperationException($"{process.StartInfo.FileName} has ended.");
    }

    public async Task WriteLineAsync(string line)
    {
        await process.StandardInput.WriteLineAsync(line);
        await process.StandardInput.FlushAsync();
    }

    public void Dispose()
    {
        process.StandardInput.Close();
        if (!process.WaitForExit(2000))
            process.Kill();
        process.Dispose();
    }

    private static string FindFolder()
    {
        var folder = new DirectoryInfo(AppContext.BaseDirectory);
        while (!File.Exists(Path.Combine(folder.FullName, "Approvals.sln")))
            folder = folder.Parent ?? throw new InvalidOperationException("No Approvals.sln above the tests.");
        return Path.Combine(folder.FullName, "tests", "Approvals.Channels.Tests", "Peers");
    }
}
