namespace Approvals.Web.Components;

/// <summary>What a table column contains, which determines its alignment and wrapping.</summary>
public enum ColumnKind
{
    /// <summary>Text that can wrap.</summary>
    Text,

    /// <summary>The row's name, which is its header.</summary>
    Title,

    /// <summary>A value that stays on one line, such as a time or a status.</summary>
    Short,

    Number,

    /// <summary>The row menu. Only screen readers get its heading.</summary>
    Menu,
}
