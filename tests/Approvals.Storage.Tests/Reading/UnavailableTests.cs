using Approvals.Application.Journal;
using Approvals.Application.Reading;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Reading;

public sealed class UnavailableTests
{
    [Fact]
    public async Task Reader_is_unavailable_if_no_server_listens()
    {
        // No server listens on port 1 of loopback.
        await using var database = new PostgresDatabaseOf($"Host=127.0.0.1;Port={Ports.Free()};Username=postgres;Database=none");
        await ShouldBeUnavailable(database);
    }

    [Fact]
    public async Task Reader_is_unavailable_if_the_file_does_not_exist()
    {
        await using var database = new SqliteFile();
        await ShouldBeUnavailable(database);
    }

    private static async Task ShouldBeUnavailable(Database database)
    {
        await using var services = database.Compose();
        var reader = services.GetRequiredService<IApprovalReader>();
        await Should.ThrowAsync<JournalUnavailableException>(() => reader.PingAsync(default));
        await Should.ThrowAsync<JournalUnavailableException>(() => reader.FindAsync(Guid.CreateVersion7(), default));
    }
}
