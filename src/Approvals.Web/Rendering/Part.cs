using Approvals.Application.Journal;

namespace Approvals.Web.Rendering;

/// <summary>A part of a page that is read separately. When this read fails, the page still shows the other parts.</summary>
/// <param name="IsThere">False when the database did not answer, was overloaded or took too long.</param>
public sealed record Part<T>(T? Value, bool IsThere);

public static class Part
{
    public static async Task<Part<T>> TryAsync<T>(Task<T> read)
    {
        try
        {
            return new Part<T>(await read, IsThere: true);
        }
        catch (Exception fault) when (fault is JournalException or TimeoutException)
        {
            return new Part<T>(default, IsThere: false);
        }
    }
}
