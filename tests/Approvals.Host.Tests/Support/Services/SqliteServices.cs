namespace Approvals.Host.Tests.Support.Services;

public sealed class SqliteServices : SharedServices
{
    public override Task InitializeAsync()
    {
        One = Two = new Service("sqlite", null);
        return Task.CompletedTask;
    }
}
