using Approvals.Application.Journal;
using Approvals.Storage;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Support;

/// <summary>New databases that already have the schema, because a copy costs less than the migrations.</summary>
internal static class PreparedDatabase
{
    private static readonly DatabaseTemplate Template = new(async connectionString =>
    {
        var options = new DatabaseOptions { Provider = DatabaseOptions.Postgres, ConnectionString = connectionString, TimeLimits = TestTimeLimits.High };
        await using var storage = new ServiceCollection().AddStorage(options).BuildServiceProvider();
        await storage.GetRequiredService<ISchema>().PrepareAsync(default);
    });

    /// <returns>The connection string.</returns>
    public static Task<string> OnPostgresAsync() => Template.CopyAsync();
}
