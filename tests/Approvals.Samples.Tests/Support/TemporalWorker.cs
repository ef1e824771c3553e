namespace Approvals.Samples.Tests.Support;

/// <summary>The worker of <c>samples/temporal</c>, built once for all tests.</summary>
internal static class TemporalWorker
{
    private static readonly string Folder = Path.Combine(LiveService.Root, "samples/temporal/worker");

    private static readonly Lazy<Task> Built = new(BuildAsync);

    public static string Program { get; } = Path.Combine(Folder, "dist/worker.js");

    public static Task BuiltAsync() => Built.Value;

    private static async Task BuildAsync()
    {
        Directory.Exists(Path.Combine(Folder, "node_modules")).ShouldBeTrue($"run 'npm ci' in {Folder} first; ./test --system does");
        await TypeScriptPackage.BuiltAsync();
        await TypeScriptPackage.RunAsync("npm", "--prefix", Folder, "run", "build");
    }
}
