using System.Data.Common;
using Approvals.Application.AdminLog;

namespace Approvals.Storage.AdminLog;

internal static class ProtectedWrites
{
    /// <summary>Runs the transaction of a protected call. A trial is always rolled back, even if it logs no change.</summary>
    public static async Task<T> ProtectedTransactionAsync<T>(
        this ISqlPool pool, AdminCall call, Func<DbConnection, Task<T>> write, CancellationToken cancellationToken)
    {
        if (!call.IsTrial)
            return await pool.TransactionAsync(write, cancellationToken);
        try
        {
            return await pool.TransactionAsync<T>(
                async connection => throw new UnchangedException(await write(connection)), cancellationToken);
        }
        catch (UnchangedException unchanged)
        {
            return (T)unchanged.Result!;
        }
    }

    private sealed class UnchangedException(object? result) : AdminRollbackException("The trial write changed no rule.")
    {
        public object? Result { get; } = result;
    }
}
