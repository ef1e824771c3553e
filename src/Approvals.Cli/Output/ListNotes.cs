using Approvals.Cli.Service;
using Approvals.Common.Text;

namespace Approvals.Cli.Output;

/// <summary>The lines that follow a list of requests. They explain its marks, and say what it omits.</summary>
internal static class ListNotes
{
    public const string WarningMark = "!";

    public static IEnumerable<string> Of(RequestList list)
    {
        if ((bool?)list.Json["searchIncomplete"] == true)
            yield return "Search results may be incomplete while the server rebuilds its search index.";
        foreach (var item in list.Page.Unreadable ?? [])
            yield return $"This server version cannot read request {item.Id}: {HiddenCharacters.Mark(item.Title)} ({item.Status})";
        if (list.Page.Items.Any(list.HasWarning))
            yield return $"A request marked {WarningMark} has warnings. To read them, run 'approvals show ID'.";
    }
}
