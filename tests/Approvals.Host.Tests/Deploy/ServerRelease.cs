namespace Approvals.Host.Tests.Deploy;

/// <summary>The server archive for linux-x64 and its checksums, packaged once from the checked-out commit.</summary>
public sealed class ServerRelease : IAsyncLifetime
{
    private readonly Command command = new() { Limit = CleanDebian.Patience };

    public async Task InitializeAsync()
    {
        command.Environment["DIST"] = command.Directory;
        command.Environment["RIDS"] = "linux-x64";
        await command.SucceedAsync(Repository.PathOf("package"), "server");
    }

    /// <summary>Copies the release files to <c>/root/download</c>. A machine empties <c>/tmp</c> when it starts.</summary>
    internal Task DownloadAsync(Machine machine) => command.SucceedAsync("cp", "-r", ".", $"{machine.Files}/root/download");

    public Task DisposeAsync()
    {
        command.Dispose();
        return Task.CompletedTask;
    }
}
