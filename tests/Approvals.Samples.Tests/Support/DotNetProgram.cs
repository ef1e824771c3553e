using System.Reflection;
using System.Runtime.InteropServices;
using Approvals.Client;

namespace Approvals.Samples.Tests.Support;

/// <summary>A console program that uses the .NET client. Calling the compiler is much faster than building a project.</summary>
internal sealed class DotNetProgram : IDisposable
{
    private readonly string folder = Directory.CreateTempSubdirectory("approvals-program-").FullName;

    private DotNetProgram()
    {
    }

    public string Assembly => Path.Combine(folder, "program.dll");

    public static async Task<DotNetProgram> CompileAsync(LiveService service, string source)
    {
        var program = new DotNetProgram();
        try
        {
            await program.BuildAsync(service, source);
            return program;
        }
        catch
        {
            program.Dispose();
            throw;
        }
    }

    public void Dispose() => Directory.Delete(folder, recursive: true);

    private async Task BuildAsync(LiveService service, string source)
    {
        var tests = typeof(DotNetProgram).Assembly;
        var client = typeof(ApprovalsClient).Assembly.Location;
        File.Copy(client, Path.Combine(folder, Path.GetFileName(client)));
        File.Copy(Path.ChangeExtension(tests.Location, "runtimeconfig.json"), Path.ChangeExtension(Assembly, "runtimeconfig.json"));
        await File.WriteAllTextAsync(Path.Combine(folder, "Program.cs"), source);
        await File.WriteAllTextAsync(Path.Combine(folder, "ImplicitUsings.cs"), "global using System;");

        var compiler = tests.GetCustomAttributes<AssemblyMetadataAttribute>().Single(metadata => metadata.Key == "Compiler").Value!;
        var references = Directory.GetFiles(RuntimeEnvironment.GetRuntimeDirectory(), "System.*.dll").Append(client);
        string[] arguments =
        [
            compiler, "-nologo", "-nullable:enable", "-warnaserror", $"-out:{Assembly}", "Program.cs", "ImplicitUsings.cs",
            .. references.Select(reference => $"-reference:{reference}"),
        ];
        await using var build = Sample.StartIn(folder, service, "dotnet", arguments);
        (await build.ExitAsync(within: TimeSpan.FromMinutes(5))).ShouldBe(0, build.Output);
    }
}
