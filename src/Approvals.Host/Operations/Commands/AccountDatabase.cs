using Approvals.Application.Accounts;
using Approvals.Application.Journal;
using Approvals.Host.Configuration;
using Approvals.Http.Errors;
using Approvals.Storage;

namespace Approvals.Host.Operations.Commands;

/// <summary>Opens the server's database for the commands that change local accounts.</summary>
internal static class AccountDatabase
{
    public static async Task<T> UseAsync<T>(
        ServiceSettings settings, Func<IServiceProvider, Task<T>> use, CancellationToken cancellationToken)
    {
        if (!settings.Auth.LocalAccounts)
            throw new InvalidOperationException(Problems.LocalAccountsOff.Detail);
        var collection = new ServiceCollection().AddLogging().AddStorage(settings.Database).AddSingleton<Invitations>();
        await using var services = collection.BuildServiceProvider();
        // A change in a database that no server uses would have no effect, so a missing schema is not created.
        if ((await services.GetRequiredService<ISchema>().CompareAsync(cancellationToken)).Missing.Count > 0)
        {
            throw new InvalidOperationException(
                "The database is empty or has pending migrations. Run this command with the server's settings and in its working "
                + "directory, or run 'db migrate' first.");
        }

        return await use(services);
    }
}
