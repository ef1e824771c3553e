using Approvals.Channels.Templates;
using Approvals.Domain.Requests;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Channels.InApp;

public sealed class InAppChannelType : ChannelType
{
    public static TemplatePart Text { get; } = new(ChannelNames.InApp, "text", Syntax.Line);

    public override string Name => ChannelNames.InApp;

    public override string Label => "In-app";

    public override string Phrase => "in the app";

    public override bool SendsMessages => false;

    public override bool IsDefault => true;

    public override IReadOnlyList<TemplatePart> TemplateParts => [Text];

    public override bool IsConfigured(ChannelsOptions options) => true;

    public override void AddServices(IServiceCollection services, ChannelsOptions options)
    {
        // AddDelivery registers this channel after all others, because it is the last fallback.
    }
}
