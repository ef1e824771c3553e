using Approvals.Application.Journal;

namespace Approvals.Host.Operations.Commands;

internal static class CurrentSchema
{
    /// <summary>A change in a database that no server uses would have no effect, so a missing schema is not created.</summary>
    /// <exception cref="InvalidOperationException">The database is retired, is empty or has pending migrations.</exception>
    public static async Task RequireAsync(ISchema schema, CancellationToken cancellationToken)
    {
        var difference = await schema.CompareAsync(cancellationToken);
        if (difference.Retirement is { } retirement)
            throw new InvalidOperationException(retirement.Refusal);
        if (difference.Missing.Count > 0)
        {
            throw new InvalidOperationException(
                "The database is empty or has pending migrations. Run this command with the server's settings and in its working "
                + "directory, or run 'db migrate' first.");
        }
    }
}
