using Approvals.Cli.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Running;

/// <summary>Runs scripts with the CLI in a scratch folder, against a real server.</summary>
internal sealed class RunScripts(RealService service) : IDisposable
{
    public const string Ask = "env --default-signal approvals run --approver group:ops";

    public ScratchFolder Folder { get; } = new();

    public Approver Ann { get; } = new(service);

    public Shell Start(string script, params (string Name, string Value)[] environment) => new(
        $"cd '{Folder.Root}'\n{script}",
        [
            ("APPROVALS_URL", service.Url), ("APPROVALS_TOKEN", Tokens.Create("ci", ["requester"], [])),
            ("XDG_STATE_HOME", Folder.PathOf("state")), .. environment,
        ]);

    public async Task<Run> RunAsync(string script, params (string Name, string Value)[] environment)
    {
        using var shell = Start(script, environment);
        return await shell.EndAsync();
    }

    /// <summary>Starts a script, changes something while its request is pending, and approves the request.</summary>
    public async Task<(Run Run, string Id)> ApproveAfterAsync(string script, string change, params (string, string)[] environment)
    {
        using var shell = Start(script, environment);
        var id = await Approver.IdInAsync(shell);
        var changed = await RunAsync(change);
        changed.Exit.ShouldBe(0, changed.Error);
        await Ann.ApproveAsync(id);
        return (await shell.EndAsync(), id);
    }

    public void Dispose()
    {
        Ann.Dispose();
        Folder.Dispose();
    }
}
