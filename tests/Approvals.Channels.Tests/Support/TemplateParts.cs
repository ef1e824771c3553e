using Approvals.Channels.Discord;
using Approvals.Channels.Email;
using Approvals.Channels.InApp;
using Approvals.Channels.Slack;
using Approvals.Channels.Teams;
using Approvals.Channels.Templates;

namespace Approvals.Channels.Tests.Support;

/// <summary>Short names for the tests that compare the messages of several channels.</summary>
internal static class TemplateParts
{
    extension(TemplatePart)
    {
        public static TemplatePart EmailSubject => EmailChannelType.Subject;

        public static TemplatePart EmailText => EmailChannelType.Text;

        public static TemplatePart EmailHtml => EmailChannelType.Html;

        public static TemplatePart Slack => SlackChannelType.Json;

        public static TemplatePart Teams => TeamsChannelType.Json;

        public static TemplatePart Discord => DiscordChannelType.Json;

        public static TemplatePart InApp => InAppChannelType.Text;
    }
}
