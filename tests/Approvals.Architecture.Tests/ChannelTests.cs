using System.Text.RegularExpressions;

namespace Approvals.Architecture.Tests;

/// <summary>A channel describes itself in its folder. The rest of the server asks its <c>ChannelType</c> instead of naming it.</summary>
public sealed partial class ChannelTests
{
    private static readonly string[] ServerProjects = ["Domain", "Application", "Actors", "Storage", "Channels", "Api", "Web", "Host"];

    /// <summary>The list of channels, and files whose names of channels are examples or released data.</summary>
    private static readonly string[] Exempt =
    [
        "Channels/ChannelTypes.cs", "Api/OpenApi/Examples.cs", "Host/Demo/", "Host/Configuration/LegacyEnvironmentVariables.cs",
        "Storage/Postgres/Migrations/", "Storage/Sqlite/Migrations/",
    ];

    /// <summary>The features that only certain channels have, with the paths that implement them.</summary>
    private static readonly (string Feature, string[] Channels, string[] Paths)[] Features =
    [
        ("Voting in Slack and by email", ["Slack", "Email"],
        [
            "Domain/Principals/Channel.cs", "Api/Slack/", "Web/ConfirmLinks/", "Host/Health/Checks/SlackSocketCheck.cs",
            "Host/Operations/ChannelsSetup.cs", "Host/Operations/StrandingSetup.cs",
        ]),
        ("The setup checklist's instructions", ["Slack", "Email", "GitHub"], ["Web/Setup/ChannelStep.razor", "Web/Setup/CiJob.cs"]),
        ("Sign-in emails", ["Email"], ["Host/Health/Checks/AdminApproversCheck.cs"]),
        ("Trusted email domains", ["Email"], ["Channels/Deliveries/AddedRecipients.cs"]),
        ("Deployment protection rules", ["GitHub"], ["Api/GitHub/", "Host/Configuration/ServiceSettings.cs"]),
        ("Decisions that a program received before a restore", ["GitHub", "Webhook"], ["Storage/Backups/RequestCarryOver.cs"]),
        ("Endpoints as recipients, and the order of their events", ["Webhook"],
        [
            "Domain/Requests/ChannelNames.cs", "Domain/Notifications/", "Storage/Deliveries/", "Storage/Silence/SilenceStore.cs",
            "Api/Deliveries/ChannelEndpoints.cs", "Api/OpenApi/OpenApiOperations.cs",
        ]),
        ("The notifications page, which is the last fallback and reads the stored deliveries", ["InApp"],
        [
            "Domain/Requests/ChannelNames.cs", "Domain/Notifications/", "Domain/Preferences/", "Application/Deliveries/MemberRecipients.cs",
            "Storage/Notifications/", "Storage/Announcements/", "Storage/People/NameTransfer.cs", "Storage/Setup/SetupChecklist.cs",
            "Storage/Silence/SilenceStore.cs", "Channels/Announcements/AnnouncementPlanner.cs", "Channels/Deliveries/DeliveryServices.cs",
            "Channels/Deliveries/OutboxExpander.cs", "Web/Preferences/ChannelPreset.cs",
        ]),
    ];

    /// <summary>The folders of the channels, such as <c>InApp</c>.</summary>
    private static readonly List<string> Channels =
    [
        .. Source.Files("Approvals.Channels", "*ChannelType.cs").Select(file => Path.GetFileName(Path.GetDirectoryName(file)!))
            .Where(folder => folder != "Approvals.Channels"),
    ];

    private static readonly List<(string Channel, string File)> Mentions = [.. FindMentions()];

    [Fact]
    public void Shared_code_names_a_channel_only_for_a_feature_of_that_channel() =>
        Mentions.Where(mention => !Features.Any(feature => feature.Channels.Contains(mention.Channel) && IsIn(mention.File, feature.Paths)))
            .ShouldBeEmpty("Add a member to ChannelType, and read it through ChannelTypes.");

    [Fact]
    public void Every_listed_path_names_its_channel() =>
        Features.SelectMany(feature => feature.Paths.Where(path =>
                !Mentions.Exists(mention => feature.Channels.Contains(mention.Channel) && IsIn(mention.File, [path]))))
            .ShouldBeEmpty("Remove these paths from Features.");

    [Fact]
    public void Every_channel_is_in_the_list()
    {
        var list = File.ReadAllText(Path.Combine(Source.Root, "src", "Approvals.Channels", "ChannelTypes.cs"));

        Channels.ShouldContain("Slack");
        Channels.Where(channel => !list.Contains($"{channel}ChannelType()", StringComparison.Ordinal)).ShouldBeEmpty();
    }

    private static IEnumerable<(string Channel, string File)> FindMentions()
    {
        string[] patterns = ["*.cs", "*.razor", "*.sql"];
        string[] skipped = [.. Exempt, .. Channels.Select(channel => $"Channels/{channel}/")];
        var expressions = Channels.ToDictionary(channel => channel, MentionOf, StringComparer.Ordinal);
        foreach (var file in ServerProjects.SelectMany(name => patterns.SelectMany(pattern => Source.Files($"Approvals.{name}", pattern))))
        {
            var path = Source.Relative(file)["src/Approvals.".Length..];
            if (IsIn(path, skipped))
                continue;
            var code = Comment().Replace(File.ReadAllText(file), "");
            foreach (var channel in Channels.Where(channel => expressions[channel].IsMatch(code)))
                yield return (channel, path);
        }
    }

    /// <summary>Matches a channel's quoted name outside HTML attributes, and its namespace, settings, constant and type.</summary>
    private static Regex MentionOf(string channel)
    {
        var name = WordStart().Replace(channel, "-?").ToLowerInvariant();
        var pattern = $"""(?<!\w=)["']{name}["']|\b(Channels[.:]|ChannelNames\.){channel}\b|\b{channel}ChannelType\b""";
        return new Regex(pattern, RegexOptions.ExplicitCapture, TimeSpan.FromSeconds(60));
    }

    private static bool IsIn(string file, string[] paths) => paths.Any(path => file.StartsWith(path, StringComparison.Ordinal));

    [GeneratedRegex(@"^[ \t]*(//|--).*$", RegexOptions.Multiline | RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Comment();

    [GeneratedRegex("(?<=[a-z])(?=[A-Z])", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex WordStart();
}
