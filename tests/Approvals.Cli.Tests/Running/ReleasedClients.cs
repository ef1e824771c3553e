using Approvals.Cli.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Running;

/// <summary>The CLI and the Python and TypeScript clients of a release. Each CLI uses the .NET client of its release.</summary>
internal static class ReleasedClients
{
    public static string FolderOf(string version) => Path.GetDirectoryName(ReleasedServer.Of(version))!;

    /// <returns>One command for each client, which prints a line when it is approved.</returns>
    public static async Task<List<string>> PrepareAsync(RunScripts scripts, string version)
    {
        var release = FolderOf(version);
        var modules = Path.Combine(Built.Root, "clients/typescript/node_modules");
        var compiled = await scripts.RunAsync(
            $"cp -r '{release}/typescript' . && '{modules}/.bin/tsc' -p typescript --noCheck --typeRoots '{modules}/@types'");
        compiled.Exit.ShouldBe(0, compiled.Output + compiled.Error);
        scripts.Folder.Write("deploy.py", """
            from approvals import gate
            gate.approved("Deploy {build}", approvers=["group:ops"])(lambda build: print("deployed", flush=True))(5)
            """);
        scripts.Folder.Write("deploy.mjs", """
            import { gate } from "./typescript/dist/index.js";
            await gate.approved("Deploy {build}", { approvers: ["group:ops"] }, async () => console.log("deployed"))({ build: 6 });
            """);
        List<string> commands =
        [
            $"{release}/cli/approvals request --title Deploy --approver group:ops --wait >&2 && echo deployed",
            $"PYTHONPATH='{release}/python' python3 deploy.py",
            "node deploy.mjs",
        ];
        if (Version.Parse(version) >= new Version(0, 3, 0))
            commands.Add($"{release}/cli/approvals run --approver group:ops -- echo deployed");
        return commands;
    }
}
