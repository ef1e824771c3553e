using System.Security.Cryptography;
using Approvals.Channels.Email;
using Approvals.Channels.Tests.Support;
using Approvals.Testing;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Time.Testing;
using MimeKit;
using MimeKit.Cryptography;

namespace Approvals.Channels.Tests.Email;

/// <summary>Sends mails to real servers: encryption, sign-in, and sessions that are used again.</summary>
[Trait("Tier", "Release")]
public sealed class SmtpTransportTests(MailServers servers) : IClassFixture<MailServers>
{
    private static readonly TimeSpan PauseAfterRefusal = TimeSpan.FromSeconds(30);

    private readonly MailServer server = servers.Mail;

    [Theory]
    [InlineData("plain", EmailSecurity.StartTls, false)]
    [InlineData("plain", EmailSecurity.Tls, false)]
    [InlineData("plain", EmailSecurity.Auto, true)]
    [InlineData("plain", EmailSecurity.None, true)]
    [InlineData("starttls", EmailSecurity.StartTls, true)]
    [InlineData("starttls", EmailSecurity.Auto, true)]
    [InlineData("tls", EmailSecurity.Tls, true)]
    public async Task Server_without_encryption_is_used_only_where_the_options_allow_it(string kind, EmailSecurity security, bool isAccepted)
    {
        var refused = await RefusalOfAsync(server.Options(kind, security));
        (refused is null).ShouldBe(isAccepted, refused?.Message);
        if (isAccepted)
            (await server.NextAsync()).Encrypted.ShouldBe(kind != "plain");
        else
            refused!.Code.ShouldBeNull("it is not about the mail, which is tried again");
    }

    [Fact]
    public async Task Sender_lowers_its_concurrency_to_the_limit_of_the_server()
    {
        var options = server.Options("limited", EmailSecurity.None);
        await using var transport = new SmtpTransport(options, HttpClients.Factory(), new FakeTimeProvider());

        var sending = Task.WhenAll(Enumerable.Range(0, 50).Select(_ => transport.SendAsync(NewMail(), default)));

        var refusals = new List<int>();
        for (var received = 0; received < 50; received++)
            refusals.Add((await server.NextAsync()).Json.GetProperty("refusedConnections").GetInt32());
        await sending;
        refusals.Max().ShouldBeInRange(1, options.Connections - 3);
    }

    [Fact]
    public async Task Encryption_is_required_by_default()
    {
        var refused = await RefusalOfAsync(new EmailOptions { Host = "localhost", Port = server.Port });
        refused.ShouldNotBeNull().Message.ShouldBe($"Could not open an SMTP session with localhost:{server.Port}: the server does not support STARTTLS, which Channels:Email:Security requires.");
    }

    [Theory]
    [InlineData("starttls+PLAIN", EmailSecurity.StartTls)]
    [InlineData("starttls+LOGIN", EmailSecurity.StartTls)]
    [InlineData("tls+PLAIN", EmailSecurity.Tls)]
    [InlineData("plain+PLAIN", EmailSecurity.None)]
    public async Task Sign_in_uses_the_mechanism_of_the_server_and_a_wrong_password_loses_no_mail(string kind, EmailSecurity security)
    {
        (await RefusalOfAsync(server.Options(kind, security, MailServer.User, MailServer.Password))).ShouldBeNull();
        (await server.NextAsync()).Mechanism.ShouldBe(kind.Split('+')[1]);
        var refused = (await RefusalOfAsync(server.Options(kind, security, MailServer.User, "wrong"))).ShouldNotBeNull();
        refused.Message.ShouldContain("535");
        refused.Code.ShouldBeNull("the password is ours to repair, and no mail is lost over it");
    }

    [Fact]
    public async Task Password_is_not_sent_over_an_unencrypted_connection_with_automatic_security()
    {
        var refused = await RefusalOfAsync(server.Options("plain+PLAIN", EmailSecurity.Auto, MailServer.User, MailServer.Password));
        refused.ShouldNotBeNull().Code.ShouldBe(530);
    }

    [Fact]
    public async Task OAuth_token_is_read_from_its_file_at_every_sign_in()
    {
        using var folder = new TemporaryDirectory();
        folder.Write("token", "expired\n");
        var options = server.Options("starttls+XOAUTH2", user: MailServer.User, oauth: new EmailOAuthOptions { TokenFile = Path.Combine(folder.Path, "token") });
        var time = new FakeTimeProvider();
        await using var transport = new SmtpTransport(options, HttpClients.Factory(), time);
        await Should.ThrowAsync<MailRefusedException>(transport.SendAsync(NewMail(), default));
        folder.Write("token", MailServer.Token + "\n");
        time.Advance(PauseAfterRefusal);
        await transport.SendAsync(NewMail(), default);
        (await server.NextAsync()).Mechanism.ShouldBe("XOAUTH2");
    }

    [Fact]
    public async Task OAuth_token_of_an_endpoint_is_used_until_it_expires_or_is_refused()
    {
        await using var authority = await Receiver.StartAsync();
        var token = "revoked";
        authority.Answer = context => context.Response.WriteAsJsonAsync(new { access_token = token, expires_in = 3600 });
        var time = new FakeTimeProvider();
        var oauth = new EmailOAuthOptions { TokenEndpoint = authority.Url, ClientId = "approvals", ClientSecret = "s&cret", Scope = "mail" };
        await using var transport = new SmtpTransport(server.Options("starttls+XOAUTH2", user: MailServer.User, oauth: oauth), HttpClients.Factory(), time);
        await Should.ThrowAsync<MailRefusedException>(transport.SendAsync(NewMail(), default));
        token = MailServer.Token;
        time.Advance(PauseAfterRefusal);

        foreach (var (later, calls) in new[] { (TimeSpan.Zero, 2), (TimeSpan.FromMinutes(10), 2), (TimeSpan.FromMinutes(50), 3) })
        {
            time.Advance(later);
            await transport.SendAsync(NewMail(), default);
            (await server.NextAsync()).Mechanism.ShouldBe("XOAUTH2");
            authority.Calls.Count.ShouldBe(calls);
        }

        authority.Calls.ShouldAllBe(call => call.Text == "grant_type=client_credentials&client_id=approvals&client_secret=s%26cret&scope=mail");
    }

    [Fact]
    public async Task Server_certificate_is_accepted_only_from_a_trusted_authority()
    {
        foreach (var security in new[] { EmailSecurity.StartTls, EmailSecurity.Auto })
            (await RefusalOfAsync(server.Options("strange", security))).ShouldNotBeNull().Message.ShouldContain("certificate", Case.Insensitive);
        (await RefusalOfAsync(server.Options("strange", authority: TestAuthority.StrangeAuthority))).ShouldBeNull();
        (await server.NextAsync()).Encrypted.ShouldBeTrue();
        (await RefusalOfAsync(server.Options("starttls", authority: TestAuthority.StrangeAuthority))).ShouldNotBeNull("the system's authorities do not count beside the one that is named");
    }

    [Fact]
    public async Task Server_certificate_without_revocation_information_is_refused_when_revocation_is_checked()
    {
        var options = new EmailOptions { Host = "localhost", Port = server.Options().Port, CheckRevocation = true };
        (await RefusalOfAsync(options)).ShouldNotBeNull().Message.ShouldContain("CRL");
    }

    [Fact]
    public async Task Client_certificate_is_sent_to_a_server_that_asks_for_one()
    {
        (await RefusalOfAsync(server.Options("mutual"))).ShouldNotBeNull();
        (await RefusalOfAsync(server.Options("mutual", certificate: TestAuthority.Trusted))).ShouldBeNull();
        (await server.NextAsync()).Encrypted.ShouldBeTrue();
    }

    [Fact]
    public async Task Session_is_used_for_many_mails()
    {
        await using var transport = new SmtpTransport(server.Options(), HttpClients.Factory(), TimeProvider.System);
        var used = new List<int>();
        for (var count = 0; count < 3; count++)
        {
            await transport.SendAsync(NewMail(), default);
            used.Add((await server.NextAsync()).Session);
        }

        // The server refused the recipient, so the session can still be used.
        (await Should.ThrowAsync<MailRefusedException>(transport.SendAsync(NewMail("refuse-550@example.com"), default))).Code.ShouldBe(550);
        await transport.SendAsync(NewMail(), default);
        used.Add((await server.NextAsync()).Session);
        used.Distinct().Count().ShouldBe(1);
    }

    [Fact]
    public async Task Sessions_are_shared_by_many_mails_at_once_up_to_their_limit()
    {
        await using var transport = new SmtpTransport(server.Options(connections: 2), HttpClients.Factory(), TimeProvider.System);
        await Task.WhenAll(Enumerable.Range(0, 12).Select(_ => transport.SendAsync(NewMail(), default)));
        var used = new HashSet<int>();
        for (var count = 0; count < 12; count++)
            used.Add((await server.NextAsync()).Session);
        used.Count.ShouldBeInRange(1, 2);
    }

    [Theory]
    [InlineData("drop@example.com", false)]
    [InlineData("leave@example.com", true)]
    public async Task Session_that_broke_is_not_used_again(string to, bool isAccepted)
    {
        await using var transport = new SmtpTransport(server.Options(), HttpClients.Factory(), TimeProvider.System);
        await transport.SendAsync(NewMail(), default);
        var first = (await server.NextAsync()).Session;
        if (isAccepted)
        {
            await transport.SendAsync(NewMail(to), default);
            (await server.NextAsync()).Session.ShouldBe(first);
        }
        else
        {
            var broken = await Should.ThrowAsync<MailRefusedException>(transport.SendAsync(NewMail(to), default));
            broken.Code.ShouldBeNull();
            broken.IsOutage.ShouldBeFalse("the server may have got the mail");
        }

        await transport.SendAsync(NewMail(), default);
        (await server.NextAsync()).Session.ShouldNotBe(first);
    }

    [Fact]
    public async Task Session_is_ended_after_its_longest_idle_time_or_its_longest_life()
    {
        var time = new FakeTimeProvider();
        await using var transport = new SmtpTransport(server.Options(), HttpClients.Factory(), time);
        async Task<int> SessionAsync()
        {
            await transport.SendAsync(NewMail(), default);
            return (await server.NextAsync()).Session;
        }

        var first = await SessionAsync();
        time.Advance(SmtpSessionPool.LongestIdle / 2);
        (await SessionAsync()).ShouldBe(first);
        time.Advance(SmtpSessionPool.LongestIdle * 2);
        var second = await SessionAsync();
        second.ShouldNotBe(first);
        for (var age = TimeSpan.Zero; age < SmtpSessionPool.LongestLife; age += SmtpSessionPool.LongestIdle / 2)
        {
            (await SessionAsync()).ShouldBe(second);
            time.Advance(SmtpSessionPool.LongestIdle / 2);
        }

        (await SessionAsync()).ShouldNotBe(second);
    }

    [Fact]
    public async Task Mail_that_was_refused_temporarily_is_accepted_later()
    {
        await using var transport = new SmtpTransport(server.Options(), HttpClients.Factory(), TimeProvider.System);
        (await Should.ThrowAsync<MailRefusedException>(transport.SendAsync(NewMail("later-451@example.com"), default))).Code.ShouldBe(451);
        await transport.SendAsync(NewMail("later-451@example.com"), default);
        (await server.NextAsync()).To.ShouldBe(["later-451@example.com"]);
    }

    [Fact]
    public async Task Unreachable_server_is_an_outage_without_a_status_code()
    {
        var refused = (await RefusalOfAsync(new EmailOptions { Host = "localhost", Port = Ports.Free() })).ShouldNotBeNull();
        refused.IsOutage.ShouldBeTrue();
        refused.Code.ShouldBeNull();
    }

    [Fact]
    public async Task Cancellation_ends_the_wait_for_a_silent_server_which_is_an_outage()
    {
        await using var transport = new SmtpTransport(server.Options("silent"), HttpClients.Factory(), TimeProvider.System);
        using var cancellation = new CancellationTokenSource();
        // Because a mail that is cancelled while it is composed has met no server, we start the time after that.
        var sending = transport.SendAsync(NewMail(), cancellation.Token);
        cancellation.CancelAfter(TimeSpan.FromMilliseconds(300));
        (await Should.ThrowAsync<MailRefusedException>(sending.WaitAsync(Eventually.DefaultDeadline))).IsOutage.ShouldBeTrue();
    }

    [Fact]
    public async Task Text_and_addresses_beyond_ASCII_are_sent_with_SMTPUTF8_and_8BITMIME()
    {
        await using var transport = new SmtpTransport(server.Options(), HttpClients.Factory(), TimeProvider.System);
        await transport.SendAsync(NewMail("grün@example.com"), default);
        var mail = await server.NextAsync();
        mail.Options.Where(option => !option.StartsWith("SIZE=", StringComparison.Ordinal)).ShouldBe(["SMTPUTF8", "BODY=8BITMIME"]);
        mail.To.ShouldBe(["grün@example.com"]);
        mail["To"].ShouldBe("grün@example.com");
        mail.Part("text/plain").ShouldBe("Grüße\r\n-- \r\nzwei\r\n");
    }

    [Theory]
    [InlineData("ann@bücher.example")]
    [InlineData("ann@xn--bcher-kva.example")]
    public async Task Domain_beyond_ASCII_is_sent_as_punycode_without_SMTPUTF8(string to)
    {
        await using var transport = new SmtpTransport(server.Options(), HttpClients.Factory(), TimeProvider.System);
        await transport.SendAsync(NewMail("grün@bücher.example"), default);
        (await server.NextAsync()).Options.ShouldContain("SMTPUTF8");
        await transport.SendAsync(NewMail(to), default);
        var mail = await server.NextAsync();
        mail.To.ShouldBe(["ann@xn--bcher-kva.example"]);
        mail["To"].ShouldBe("ann@xn--bcher-kva.example");
        mail.Options.ShouldNotContain("SMTPUTF8");
        await transport.SendAsync(NewMail("grün@bücher.example"), default);
        (await server.NextAsync()).Options.ShouldContain("SMTPUTF8", "one mail changes nothing for the next");
    }

    [Fact]
    public async Task Name_beyond_ASCII_is_given_up_where_the_server_does_not_support_it_and_so_is_said()
    {
        await using var transport = new SmtpTransport(server.Options("ascii", EmailSecurity.None), HttpClients.Factory(), TimeProvider.System);
        var refused = await Should.ThrowAsync<MailRefusedException>(transport.SendAsync(NewMail("grün@bücher.example"), default));
        refused.Message.ShouldBe("localhost does not support SMTPUTF8, which the address grün@bücher.example requires.");
        SmtpStatusClassifier.Classify(refused).ShouldBeOfType<SendResult.GiveUp>();
        await transport.SendAsync(NewMail("ann@bücher.example"), default);
        (await server.NextAsync()).To.ShouldBe(["ann@xn--bcher-kva.example"]);
    }

    [Theory]
    [InlineData("approvals.example.com", "approvals.example.com")]
    [InlineData("192.0.2.1", "[192.0.2.1]")]
    [InlineData("[192.0.2.1]", "[192.0.2.1]")]
    [InlineData("2001:db8::1", "[IPv6:2001:db8::1]")]
    [InlineData("[IPv6:2001:db8::1]", "[IPv6:2001:db8::1]")]
    public async Task Server_is_greeted_with_the_name_in_the_settings(string name, string greeting)
    {
        await using var transport = new SmtpTransport(server.Options(heloName: name), HttpClients.Factory(), TimeProvider.System);
        await transport.SendAsync(NewMail(), default);
        (await server.NextAsync()).Greeting.ShouldBe(greeting);
    }

    [Fact]
    public async Task Server_is_greeted_with_the_full_name_of_the_machine_or_else_with_its_address()
    {
        await using var transport = new SmtpTransport(server.Options(), HttpClients.Factory(), TimeProvider.System);
        await transport.SendAsync(NewMail(), default);
        (await server.NextAsync()).Greeting.ShouldMatch(@"^\[127\.0\.0\.1\]$|^[\w-]+(\.[\w-]+)+$");
    }

    [Fact]
    public async Task Dkim_signature_is_verified_with_the_key_in_the_DNS()
    {
        using var key = RSA.Create(2048);
        var dkim = new DkimOptions { Domain = "example.com", Selector = "a1", PrivateKey = key.ExportPkcs8PrivateKeyPem() };
        dkim.IsUsable().ShouldBeTrue();
        new DkimOptions { Domain = "example.com", Selector = "a1", PrivateKey = key.ExportSubjectPublicKeyInfoPem() }.IsUsable().ShouldBeFalse();

        (await RefusalOfAsync(server.Options(dkim: dkim))).ShouldBeNull();
        var raw = (await server.NextAsync()).Raw;
        using var mail = await MimeMessage.LoadAsync(new MemoryStream(raw));
        var signature = mail.Headers[HeaderId.DkimSignature].ShouldNotBeNull();
        signature.ShouldContain("d=example.com; s=a1;");
        var verifier = new DkimVerifier(new Records("a1._domainkey.example.com", $"v=DKIM1; k=rsa; p={Convert.ToBase64String(key.ExportSubjectPublicKeyInfo())}"));
        (await verifier.VerifyAsync(mail, mail.Headers[0])).Status.ShouldBe(DkimSignatureStatus.Pass);
        mail.Subject += "!";
        (await verifier.VerifyAsync(mail, mail.Headers[0])).Status.ShouldBe(DkimSignatureStatus.Fail);
    }

    private static Mail NewMail(string to = "ann@example.com") =>
        new($"<{Guid.NewGuid():N}@example.com>", to, "Größe") { Text = "Grüße\n-- \nzwei\n", Html = "<p>Grüße</p>\n", References = ["<root@example.com>"] };

    /// <summary>Sends a mail. Returns the refusal, or null when the server accepted the mail.</summary>
    private static async Task<MailRefusedException?> RefusalOfAsync(EmailOptions options)
    {
        await using var transport = new SmtpTransport(options, HttpClients.Factory(), TimeProvider.System);
        try
        {
            await transport.SendAsync(NewMail(), default);
            return null;
        }
        catch (MailRefusedException refused)
        {
            return refused;
        }
    }

    private sealed class Records(string name, string text) : IDnsResolver
    {
        public DnsTxtResponse QueryTxt(string domain, CancellationToken cancellationToken = default) =>
            domain == name ? new DnsTxtResponse([text]) : throw new InvalidOperationException("no such record");

        public Task<DnsTxtResponse> QueryTxtAsync(string domain, CancellationToken cancellationToken = default) =>
            Task.FromResult(QueryTxt(domain, cancellationToken));
    }
}
