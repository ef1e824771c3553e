using Approvals.Application.Health;

namespace Approvals.Channels.Email;

/// <summary>Checks the allowed domains and the SMTP server for <c>doctor</c>.</summary>
internal static class EmailChecks
{
    public static IEnumerable<ChannelCheck> Of(ChannelCheckContext context)
    {
        const string Remedy = "check Channels:Email:Host, Port, Security, User, Password, FromEmail and HeloName";
        const string DomainsRemedy = "set Channels:Email:AllowedDomains to your own domains";
        if (context.Options.Email.AllowedDomains is null)
        {
            const string Risk = "any requester can send email with their own content from your company's address to any recipient";
            IReadOnlyList<CheckResult> warning = [CheckResult.Warning(Risk) with { Remedy = DomainsRemedy }];
            yield return new ChannelCheck("email-domains", "email domains", DomainsRemedy, _ => Task.FromResult(warning));
        }

        yield return new ChannelCheck("email", "email", Remedy, token => ConnectAsync(context, token));
    }

    private static async Task<IReadOnlyList<CheckResult>> ConnectAsync(ChannelCheckContext context, CancellationToken cancellationToken)
    {
        const string Text = ChannelCheckContext.TestText;
        var options = context.Options.Email;
        await using var transport = new SmtpTransport(options, context.Http, TimeProvider.System);
        await transport.CheckAsync(cancellationToken);
        var ready = CheckResult.Ok($"connected to {options.Host}:{options.Port}");
        if (!context.SendsToEmailAddress)
            return [ready];
        var mail = new Mail($"<{Guid.NewGuid():N}@approvals>", context.SendTo!, "Test message") { Text = Text, Html = $"<p>{Text}</p>" };
        await transport.SendAsync(mail, cancellationToken);
        return [ready, CheckResult.Ok($"sent to {context.SendTo}")];
    }
}
