using System.Reflection;
using System.Runtime.InteropServices;
using Approvals.Client;

namespace Approvals.Samples.Tests.Support;

/// <summary>A console program that uses the .NET client. Calling the compiler is much faster than building a project.</summary>
internal sealed class DotNetProgram : IDisposable
{
    private const string ImplicitUsings = """
        global using System;
        global using System.Collections.Generic;
        global using System.IO;
        global using System.Linq;
        global using System.Threading;
        global using System.Threading.Tasks;
        """;

    private DotNetProgram()
    {
    }

    public string Folder { get; } = Directory.CreateTempSubdirectory("approvals-program-").FullName;

    public string Assembly => Path.Combine(Folder, "program.dll");

    public static Task<DotNetProgram> CompileAsync(LiveService service, string source) =>
        CompileAsync(service, [source], [typeof(ApprovalsClient).Assembly.Location]);

    /// <param name="libraries">The assemblies to compile against. The program always runs with the client of this build.</param>
    public static async Task<DotNetProgram> CompileAsync(LiveService service, string[] sources, string[] libraries)
    {
        var program = new DotNetProgram();
        try
        {
            await program.BuildAsync(service, [.. sources, ImplicitUsings], libraries);
            return program;
        }
        catch
        {
            program.Dispose();
            throw;
        }
    }

    public void Dispose() => Directory.Delete(Folder, recursive: true);

    private async Task BuildAsync(LiveService service, string[] sources, string[] libraries)
    {
        var tests = typeof(DotNetProgram).Assembly;
        foreach (var library in libraries.Append(typeof(ApprovalsClient).Assembly.Location))
            File.Copy(library, Path.Combine(Folder, Path.GetFileName(library)), overwrite: true);
        File.Copy(Path.ChangeExtension(tests.Location, "runtimeconfig.json"), Path.ChangeExtension(Assembly, "runtimeconfig.json"));
        foreach (var (index, source) in sources.Index())
            await File.WriteAllTextAsync(Path.Combine(Folder, $"Source{index}.cs"), source);

        var compiler = tests.GetCustomAttributes<AssemblyMetadataAttribute>().Single(metadata => metadata.Key == "Compiler").Value!;
        var references = Directory.GetFiles(RuntimeEnvironment.GetRuntimeDirectory(), "System.*.dll").Concat(libraries);
        string[] arguments =
        [
            compiler, "-nologo", "-nullable:enable", "-warnaserror", "-nowarn:1701,1702", $"-out:{Assembly}", "*.cs",
            .. references.Select(reference => $"-reference:{reference}"),
        ];
        await using var build = Sample.StartIn(Folder, service, "dotnet", arguments);
        (await build.ExitAsync(within: TimeSpan.FromMinutes(5))).ShouldBe(0, build.Output);
    }
}
