namespace Approvals.Host.Tests.EndToEnd;

public sealed class SqliteServices : SharedServices
{
    public override Task InitializeAsync()
    {
        One = Two = new Service("sqlite", null);
        return Task.CompletedTask;
    }
}
