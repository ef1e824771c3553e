namespace Approvals.Facts.Artifacts;

/// <summary>A statement that approvers are told about.</summary>
/// <param name="Keyword">In upper case.</param>
/// <param name="Start">The position of the keyword in the text.</param>
internal sealed record SqlStatement(string Keyword, int Start)
{
    /// <summary>True for an UPDATE that nothing limits to some rows.</summary>
    public bool UpdatesEveryRow { get; init; }

    public bool IsDestructive => UpdatesEveryRow || IsDestructiveKeyword(Keyword);

    public static bool IsDestructiveKeyword(string keyword) => keyword is "DROP" or "TRUNCATE" or "DELETE";
}
