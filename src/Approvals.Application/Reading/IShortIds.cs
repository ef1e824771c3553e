namespace Approvals.Application.Reading;

/// <summary>Finds requests by the end of their ID, which is random. It checks no permissions.</summary>
public interface IShortIds
{
    /// <summary>Returns at most 20 IDs.</summary>
    /// <param name="end">At least eight lowercase hexadecimal digits.</param>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    Task<IReadOnlyList<Guid>> FindAsync(string end, CancellationToken cancellationToken);
}
