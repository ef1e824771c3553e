using Approvals.Channels.Email;
using Approvals.Channels.Formatting;
using Approvals.Channels.Templates;
using Approvals.Channels.Templates.Model;
using Approvals.Channels.Tests.Support;
using Approvals.Domain.Notifications;
using Microsoft.Extensions.Logging.Abstractions;

namespace Approvals.Channels.Tests.Email;

/// <summary>The mails that the channel sends, as a real mail server receives them and another program reads them.</summary>
[Trait("Tier", "Release")]
public sealed class ReceivedMailTests(MailServers servers) : IClassFixture<MailServers>
{
    private static readonly TemplateStore Templates = new(null, TimeProvider.System, NullLogger<TemplateStore>.Instance);

    [Fact]
    public async Task Mail_is_read_without_changes_by_another_program()
    {
        var message = Messages.About(Messages.Pending(Messages.Request with
        {
            Title = "Grüße: Отпуск 🚀 und مرحبا, a title that is long enough to be folded over more than one line of a header",
            Description = ".\n..\n.dot first\nFrom the start\n" + new string('x', 1100) + "\nüber = 3D\n\ttab ",
        }));

        var sent = (await SendAsync(message)).ShouldBeOfType<SendResult.Delivered>();

        var mail = await servers.Mail.NextAsync();
        mail.Defects.ShouldBeEmpty();
        mail.To.ShouldBe(["ann@example.com"]);
        mail["Subject"].ShouldBe("Approval needed: " + message.Approval.Request.Title);
        mail["From"].ShouldBe("Approvals <approvals@example.com>");
        mail["To"].ShouldBe("ann@example.com");
        mail["Message-ID"].ShouldBe(sent.Reference);
        mail.Json.GetProperty("type").GetString().ShouldBe("multipart/alternative");
        mail.PartTypes.ShouldBe(["text/plain", "text/html"]);
        mail.Json.GetProperty("longest").GetInt32().ShouldBeLessThan(999);
        var expected = Templates.Render(TemplatePart.EmailText, message.Template, ModelOf(message));
        Normal(mail.Part("text/plain")).ShouldBe(Normal(expected));
        Normal(mail.Part("text/html")).ShouldBe(Normal(Templates.Render(TemplatePart.EmailHtml, message.Template, ModelOf(message))));
    }

    [Fact]
    public async Task Mails_about_one_approval_are_one_thread_and_are_marked_as_automatic()
    {
        var approval = Messages.Pending();
        var first = Messages.About(approval);
        var reference = (await SendAsync(first)).ShouldBeOfType<SendResult.Delivered>().Reference;
        await SendAsync(Messages.About(approval, MessageTemplates.Reminder, reference));
        await SendAsync(first);

        var (one, two, again) = (await servers.Mail.NextAsync(), await servers.Mail.NextAsync(), await servers.Mail.NextAsync());
        var root = $"<approval.{approval.Id:N}@approvals.example.com>";
        one["References"].ShouldBe(root);
        two["References"]!.Split([' ', '\t']).ShouldBe([root, one["Message-ID"]!]);
        two["In-Reply-To"].ShouldBe(one["Message-ID"]);
        two["Message-ID"].ShouldNotBe(one["Message-ID"]);
        again["Message-ID"].ShouldBe(one["Message-ID"], "a repeat carries the same id");
        foreach (var mail in new[] { one, two })
        {
            mail["Auto-Submitted"].ShouldBe("auto-generated");
            mail["X-Auto-Response-Suppress"].ShouldBe("DR, RN, NRN, OOF, AutoReply", "reports of mails that were not delivered (NDR) are wanted");
            mail["Date"].ShouldNotBeNull();
            mail["List-Unsubscribe"].ShouldBe("<https://approvals.example.com/settings>");
        }
    }

    [Fact]
    public async Task Title_cannot_add_a_header_a_second_body_or_a_command()
    {
        var expected = await NamesOf("Harmless");
        foreach (var title in CaseFile.Escaped("crlf.txt"))
        {
            var message = Messages.About(Messages.Pending(Messages.Request with { Title = title, Description = title, WorkflowId = title }));
            (await SendAsync(message)).ShouldBeOfType<SendResult.Delivered>(title);
            var mail = await servers.Mail.NextAsync();
            mail.HeaderNames.ShouldBe(expected, title);
            mail.To.ShouldBe(["ann@example.com"], title);
            mail.PartTypes.ShouldBe(["text/plain", "text/html"], title);
            mail.Defects.ShouldBeEmpty(title);
            mail["Subject"].ShouldBe(SafeText.Line("Approval needed: " + title).Replace("=?", "=\u2060?", StringComparison.Ordinal), title);
        }
    }

    [Theory]
    [InlineData("refuse-550@example.com", typeof(SendResult.GiveUp), 550)]
    [InlineData("refuse-553@example.com", typeof(SendResult.GiveUp), 553)]
    [InlineData("refuse-450@example.com", typeof(SendResult.TryLater), 450)]
    [InlineData("refuse-452@example.com", typeof(SendResult.TryLater), 452)]
    public async Task Refusal_by_the_server_determines_whether_the_mail_is_retried(string address, Type meaning, int code)
    {
        var result = await SendAsync(Messages.About(Messages.Pending(), destination: address, recipient: "user:" + address));
        result.ShouldBeOfType(meaning);
        (result switch { SendResult.GiveUp lost => lost.Code, SendResult.TryLater later => later.Code, _ => null }).ShouldBe(code);
    }

    private async Task<IReadOnlyList<string>> NamesOf(string title)
    {
        await SendAsync(Messages.About(Messages.Pending(Messages.Request with { Title = title })));
        return (await servers.Mail.NextAsync()).HeaderNames;
    }

    private static MessageModel ModelOf(OutgoingMessage message) => MessageModel.Of(message, Messages.Links.Approval);

    /// <summary>Makes line ends equal, because the transport may change them.</summary>
    private static string Normal(string text) => text.ReplaceLineEndings("\n").TrimEnd();

    private Task<SendResult> SendAsync(OutgoingMessage message)
    {
        var options = new EmailOptions();
        return new EmailChannel(servers.Transport, Templates, Messages.Links, new ConfirmLinkIssuer(options, Messages.Links, new KeptTokens()), options, new ChannelsOptions())
            .SendAsync(message, CancellationToken.None);
    }
}
