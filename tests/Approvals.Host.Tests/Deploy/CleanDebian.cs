namespace Approvals.Host.Tests.Deploy;

/// <summary>The files of a Debian on which nothing was installed but Python, for tests of what a release needs. Needs root and debootstrap.</summary>
public sealed class CleanDebian : IAsyncLifetime
{
    /// <summary>Long, because the packages come from the network, and .NET is compiled for other systems.</summary>
    internal static readonly TimeSpan Patience = TimeSpan.FromMinutes(15);

    private readonly Command command = new() { Limit = Patience };

    public string Folder => Path.Combine(command.Directory, "debian");

    // What every installation of Debian has, and the smallest one lacks: TLS with its authorities, time zones, and its own name.
    public async Task InitializeAsync()
    {
        await command.SucceedAsync("debootstrap", "--variant=minbase", "--include=libssl3,ca-certificates,python3-venv", "bookworm", Folder);
        command.Write("debian/etc/hosts", "127.0.0.1 localhost\n");
    }

    public Task DisposeAsync()
    {
        command.Dispose();
        return Task.CompletedTask;
    }
}
