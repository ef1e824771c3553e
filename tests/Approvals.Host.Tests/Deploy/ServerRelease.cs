using System.Runtime.InteropServices;

namespace Approvals.Host.Tests.Deploy;

/// <summary>The server archive for linux-x64 and its checksums, packaged once from the checked-out commit.</summary>
public sealed class ServerRelease : IAsyncLifetime
{
    /// <summary>
    /// The system tier names the server that it has already published, because compiling a self-contained server takes minutes.
    /// The soak tier leaves this unset, and tests the archive exactly as it is released.
    /// </summary>
    private static readonly string? Published = Environment.GetEnvironmentVariable("APPROVALS_PUBLISHED_SERVER");

    private readonly Command command = new() { Limit = CleanDebian.Patience };

    public async Task InitializeAsync()
    {
        command.Environment["DIST"] = command.Directory;
        command.Environment["RIDS"] = "linux-x64";
        string[] arguments = Published is null ? ["server"] : ["--published", Published, "server"];
        await command.SucceedAsync(Repository.PathOf("package"), arguments);
    }

    /// <summary>Copies the release files to <c>/root/download</c>.</summary>
    internal async Task DownloadAsync(Machine machine)
    {
        await command.SucceedAsync("cp", "-r", ".", $"{machine.Files}/root/download");
        if (Published is not null)
            await ProvideRuntimeAsync(machine);
    }

    public Task DisposeAsync()
    {
        command.Dispose();
        return Task.CompletedTask;
    }

    /// <summary>The published server does not include .NET, which may be installed in a home folder that the service cannot read.</summary>
    private static async Task ProvideRuntimeAsync(Machine machine)
    {
        var root = Path.GetFullPath(Path.Combine(RuntimeEnvironment.GetRuntimeDirectory(), "../../.."));
        var script = $"""
            mkdir -p /opt/dotnet-runtime /etc/dotnet
            mount --bind '{root}' /opt/dotnet-runtime
            echo /opt/dotnet-runtime >/etc/dotnet/install_location_x64
            """;
        var (code, output) = await machine.RunAsync(script, TimeSpan.FromMinutes(1));
        code.ShouldBe(0, output);
    }
}
