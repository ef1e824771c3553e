using System.Globalization;
using System.Text.RegularExpressions;
using MailKit.Net.Smtp;

namespace Approvals.Channels.Email;

/// <summary>Maps the reply of a mail server (RFC 5321, RFC 3463) to a result. No other code interprets it.</summary>
public static partial class SmtpStatusClassifier
{
    public static SendResult Classify(MailRefusedException refused) => refused switch
    {
        { IsOutage: false, Code: >= 500 and < 600 } => new SendResult.GiveUp(refused.Message, refused.Code),
        _ => new SendResult.TryLater(refused.Message, refused.Code) { IsOutage = refused.IsOutage },
    };

    /// <summary>
    /// Whether the server refused this service, and not the recipient or the text. Then it would refuse every mail, so none is given up while an operator corrects
    /// the settings.
    /// </summary>
    /// <param name="reply">The text after the code. It may begin with an enhanced code, such as 5.7.1.</param>
    /// <param name="refused">The command that was refused.</param>
    public static bool IsAboutService(int code, string reply, SmtpErrorCode refused)
    {
        // An address may contain any word.
        var text = Addresses().Replace(reply, "");
        if (NamesRecipient().IsMatch(text))
            return false;
        var isAboutText = refused == SmtpErrorCode.MessageNotAccepted;
        return code switch
        {
            // The server is closing, or asks for a sign-in or for encryption.
            421 or 432 or 454 or 530 or 534 or 535 or 538 => true,
            // It expected another command.
            500 or 502 or 503 => !isAboutText,
            // The mail is too large.
            552 => false,
            _ => refused == SmtpErrorCode.SenderNotAccepted || NamesService().IsMatch(text) || EnhancedOf(text) switch
            {
                // The address of the sender.
                (1, 7 or 8) => true,
                // The server is configured wrongly.
                (3, 5) => true,
                // A command was wrong.
                (5, 1 or 2 or 4) => !isAboutText,
                // The policy of the server. After the text these two also mean spam, and temporarily they mean that a first mail has to wait (greylisting).
                (7, 0 or 1) => code >= 500 && !isAboutText,
                // The recipient accepts no mail from lists, or the address has a new owner.
                (7, 2 or 17 or 18 or 19) => false,
                (7, _) => true,
                _ => false,
            },
        };
    }

    /// <summary>The subject and the detail of an enhanced code (RFC 3463); zeros when there is none.</summary>
    private static (int Subject, int Detail) EnhancedOf(string text) =>
        Enhanced().Match(text) is { Success: true } match ? (Number(match.Groups["subject"]), Number(match.Groups["detail"])) : default;

    private static int Number(Group digits) => int.Parse(digits.ValueSpan, CultureInfo.InvariantCulture);

    [GeneratedRegex("<[^>]*>", RegexOptions.NonBacktracking, Timeout.Infinite)]
    private static partial Regex Addresses();

    [GeneratedRegex(@"^\s*[245]\.(?<subject>\d{1,3})\.(?<detail>\d{1,3})\b", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Enhanced();

    /// <summary>Postfix and Exchange say this with any code.</summary>
    [GeneratedRegex("recipient address rejected", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex NamesRecipient();

    /// <summary>
    /// What servers write when they refuse the greeting, the address or the reputation of the client, its sign-in, the sender, or to pass mails on. Many say it with
    /// a code that also means an unknown recipient.
    /// </summary>
    [GeneratedRegex(
        @"\b(helo|ehlo|starttls|client host|sender address rejected|sender verify|relay(ing)?\b|authenticat|not verified|verified sender|send ?as|blocked using|banned sending|sending (limit|quota))",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex NamesService();
}
