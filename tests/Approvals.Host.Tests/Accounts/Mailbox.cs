using System.Collections.Concurrent;
using System.Text.RegularExpressions;
using System.Threading.Channels;
using Approvals.Channels.Email;

namespace Approvals.Host.Tests.Accounts;

/// <summary>Takes the place of the mail server, and keeps the emails about accounts apart from those about requests.</summary>
internal sealed partial class Mailbox : IMailTransport
{
    private readonly Channel<Mail> mails = Channel.CreateUnbounded<Mail>();

    /// <summary>The mail server's reply to an email. It can wait or fail.</summary>
    public Func<Mail, Task> Reply { get; set; } = _ => Task.CompletedTask;

    /// <summary>The emails about requests.</summary>
    public ConcurrentQueue<Mail> Notifications { get; } = new();

    public static Uri LinkIn(Mail mail) => new(Link().Match(mail.Text).Value);

    public async Task SendAsync(Mail mail, CancellationToken cancellationToken)
    {
        // Only notifications about requests have a link to the preferences.
        if (mail.Preferences is not null)
        {
            Notifications.Enqueue(mail);
            return;
        }

        var reply = Reply;
        await mails.Writer.WriteAsync(mail, cancellationToken);
        await reply(mail).WaitAsync(cancellationToken);
    }

    /// <summary>The next email that the server has tried to send. The time limit only keeps a broken test from hanging.</summary>
    public Task<Mail> NextAsync() => mails.Reader.ReadAsync().AsTask().WaitAsync(TimeSpan.FromMinutes(1));

    public async Task<Mail> NextWithoutAnnouncementsAsync() =>
        await NextAsync() is var mail && LinkIn(mail).AbsolutePath != "/notifications" ? mail : await NextWithoutAnnouncementsAsync();

    public async Task<string> NextLinkAsync() => LinkIn(await NextWithoutAnnouncementsAsync()).AbsolutePath;

    /// <summary>For a shared server. Discards the emails that other tests have left behind.</summary>
    public async Task<Mail> NextToAsync(string recipient)
    {
        var mail = await NextAsync();
        while (mail.To != recipient)
            mail = await NextAsync();

        return mail;
    }

    [GeneratedRegex(@"http\S+", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Link();
}
