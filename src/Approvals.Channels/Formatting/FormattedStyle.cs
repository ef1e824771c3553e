namespace Approvals.Channels.Formatting;

[Flags]
public enum FormattedStyle
{
    None = 0,
    Bold = 1,
    Italic = 2,
    Deleted = 4,
    Code = 8,
}
