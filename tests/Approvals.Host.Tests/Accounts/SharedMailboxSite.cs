namespace Approvals.Host.Tests.Accounts;

/// <summary>Servers with local accounts that send their emails to one mailbox.</summary>
public sealed class SharedMailboxSite : SharedLocalSite
{
    internal Mailbox Mailbox { get; } = new();

    private protected override Task<LocalSite> StartServerAsync(string provider) => LocalSite.StartAsync(provider, Mailbox);
}
