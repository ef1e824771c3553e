using System.Runtime.CompilerServices;
using Approvals.Application.Journal;
using Approvals.Application.Reading;
using Approvals.Domain;

namespace Approvals.Application.Exports;

/// <summary>Adds the comments and the large remarks that lists omit.</summary>
public static class CommentedPages
{
    /// <summary>Limits the memory that an export needs, because comments can be large.</summary>
    private const int PartSize = 50;

    /// <summary>Returns the page in parts, in its order. The unreadable requests come last.</summary>
    public static async IAsyncEnumerable<ApprovalList> ReadAsync(
        IApprovalReader reader, ApprovalList page, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        foreach (var part in page.Items.Chunk(PartSize))
        {
            // The reader answers concurrent calls with one query.
            var items = await Task.WhenAll(part.Select(listed => WithTextsAsync(reader, listed, cancellationToken)));
            yield return page with { Items = items, Unreadable = [] };
        }

        if (page.Unreadable.Count > 0)
            yield return page with { Items = [] };
    }

    private static async Task<Approval> WithTextsAsync(IApprovalReader reader, Approval listed, CancellationToken cancellationToken)
    {
        try
        {
            var whole = await reader.FindAsync(listed.Id, cancellationToken) ?? listed;
            return listed with { Votes = whole.Votes, Comments = whole.Comments };
        }
        catch (UnreadableApprovalException)
        {
            return listed;
        }
    }
}
