using System.Diagnostics;

namespace Approvals.Samples.Tests.Support;

/// <summary>The package of <c>clients/typescript</c>, built once for all tests.</summary>
internal static class TypeScriptPackage
{
    private static readonly Lazy<Task> Built = new(BuildAsync);
    private static readonly Lazy<Task> SamplesCompiled = new(CompileSamplesAsync);

    public static string Folder { get; } = Path.Combine(LiveService.Root, "clients/typescript");

    /// <summary>The compiler that most users have. The package itself is built with the one that ESLint understands.</summary>
    public static string NewestCompiler { get; } = Path.Combine(LiveService.Root, "tests/npm/node_modules/typescript/bin/tsc");

    public static Task BuiltAsync() => Built.Value;

    /// <summary>Compiles the TypeScript samples into <c>obj/compiled</c>.</summary>
    public static Task SamplesCompiledAsync() => SamplesCompiled.Value;

    /// <summary>Runs a program in the folder of the package, and returns what it printed.</summary>
    public static async Task<string> RunAsync(string program, params string[] arguments)
    {
        using var process = Process.Start(new ProcessStartInfo(program, arguments) { WorkingDirectory = Folder, UseShellExecute = false, RedirectStandardOutput = true })!;
        var output = await process.StandardOutput.ReadToEndAsync();
        await process.WaitForExitAsync();
        process.ExitCode.ShouldBe(0, output);
        return output;
    }

    private static async Task BuildAsync()
    {
        Directory.Exists(Path.Combine(Folder, "node_modules")).ShouldBeTrue("run 'npm ci' in clients/typescript first; ./test does");
        // ./lint checks the types.
        await RunAsync("npm", "run", "build", "--", "--noCheck");
    }

    private static async Task CompileSamplesAsync()
    {
        await BuiltAsync();
        foreach (var folder in (string[])["typescript", "langgraph", "openai-agents"])
        {
            var copy = Directory.CreateDirectory(Path.Combine(Folder, "obj", "samples", folder));
            foreach (var file in Directory.GetFiles(Path.Combine(LiveService.Root, "samples", folder), "*.ts"))
                File.Copy(file, Path.Combine(copy.FullName, Path.GetFileName(file)), overwrite: true);
        }

        await RunAsync("node", NewestCompiler, "--project", "tsconfig.samples.json");
    }
}
