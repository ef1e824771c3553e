using Approvals.Application.Health;
using Approvals.Channels;

namespace Approvals.Host.Operations.Commands;

/// <summary>Collects the checks of the configured channels for <c>doctor</c>.</summary>
internal static class DoctorChannelChecks
{
    private static readonly IHttpClientFactory Http =
        new ServiceCollection().AddChannelHttpClient().BuildServiceProvider().GetRequiredService<IHttpClientFactory>();

    public static IEnumerable<DoctorCheck> Of(ChannelsOptions options, string? sendTo)
    {
        var context = new ChannelCheckContext(options, Http, sendTo);
        foreach (var check in options.Configured().SelectMany(type => type.ChecksOf(context)))
            yield return new DoctorCheck(check.Code, check.Part, check.Remedy, token => RunAsync(check, token));

        if (sendTo is null || options.Configured().Any(type => type.SendsTestMessage(context)))
            yield break;
        var settings = ChannelTypes.All.Select(type => type.TestMessageSetting).OfType<string>().Order(StringComparer.Ordinal);
        yield return new DoctorCheck(
            "send-to", "--send-to", $"configure {string.Join(" or ", settings)}",
            _ => throw new InvalidOperationException($"no channel is configured that can send to {sendTo}"));
    }

    private static async Task<IReadOnlyList<Finding>> RunAsync(ChannelCheck check, CancellationToken cancellationToken) =>
        [.. (await check.Run(cancellationToken)).Select(result => FindingOf(check, result))];

    private static Finding FindingOf(ChannelCheck check, CheckResult result) => result.Status switch
    {
        CheckStatus.Failing => Finding.Wrong(check.Part, result.Text, result.Remedy ?? check.Remedy),
        CheckStatus.Warning => Finding.Warning(check.Part, result.Text, result.Remedy),
        _ => Finding.Ok(check.Part, result.Text),
    };
}
