namespace Approvals.Channels.Formatting;

public enum FormattedKind
{
    Paragraph,
    Bullet,
    Numbered,
    Quote,
    Code,
}
