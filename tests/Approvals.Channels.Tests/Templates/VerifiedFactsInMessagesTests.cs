using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Channels.Tests.Support;
using Approvals.Domain.Highlights;
using Approvals.Domain.Json;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Facts.Verification;
using Approvals.Testing;
using static Approvals.Channels.Tests.Templates.ArtifactsInMessagesTests;

namespace Approvals.Channels.Tests.Templates;

/// <summary>Messages show the verified facts of a workload in a frame that no text of a request can produce.</summary>
[Trait("Tier", "CI")]
public sealed class VerifiedFactsInMessagesTests
{
    private const string Heading = "Verified by GitHub Actions";

    public static TheoryData<string> Channels => EveryChannel;

    [Theory]
    [MemberData(nameof(Channels))]
    public async Task A_message_shows_the_facts_the_issuer_and_a_mismatch(string channel)
    {
        var claims = PlatformClaims.GitHub();
        var text = await ReadAsync(channel, About(Of(claims) with { Context = new RawJson("""{"branch":"release"}""") }));

        string[] expected =
        [
            Heading, "token.actions.githubusercontent.com", "acme/shop", "refs/heads/main", PlatformClaims.Commit[..12], "octocat", "push",
            $"{claims.Count - 6} more claims", "Ref differs from the verified value", "eva@example.com (verified)",
        ];
        expected.Where(part => !text.Contains(part, StringComparison.Ordinal)).ShouldBeEmpty(text);
        text.ShouldNotContain("according to");
        HasFrame(channel, text).ShouldBeTrue(text);
        OffersApprove(text).ShouldBe(channel is not ("teams" or "discord"));
    }

    [Theory]
    [MemberData(nameof(Channels))]
    public async Task Claims_stay_text(string channel)
    {
        const string Markup = "<!channel> <b>x</b> *y* [a](https://evil.example) @everyone &amp;";
        var claims = new JsonObject
        {
            ["sub"] = Markup,
            ["<i>_n_</i>"] = "a\u202eb\u200b",
            ["lines"] = "a\nb",
            ["long"] = new string('&', 900),
        };
        var text = await ReadAsync(channel, About(Of(claims)));

        var shown = channel == "slack" ? Markup.Replace("&", "&amp;").Replace("<", "&lt;").Replace(">", "&gt;") : Markup;
        text.ShouldContain(shown);
        text.ShouldContain("a[U+202E]b[U+200B]");
        text.ShouldContain("\"a\\nb\"");
        text.ShouldContain("… (644 more characters)");
        OffersApprove(text).ShouldBe(channel is not ("teams" or "discord"));
    }

    [Theory]
    [MemberData(nameof(Channels))]
    public async Task The_largest_request_keeps_its_facts_and_warnings_within_the_limits_of_the_channel(string channel)
    {
        var claims = PlatformClaims.GitHub();
        var context = new JsonObject();
        foreach (var name in (string[])["repository", "ref", "sha", "workflow", "actor", "event_name", "environment"])
        {
            claims[name] = new string('_', 900);
            context[name] = new string('*', 150);
        }

        var request = Of(claims) with { Description = new string('d', 5_000), Context = new RawJson(context.ToJsonString()) };
        var text = await ReadAsync(channel, About(request));
        text.ShouldContain(Heading);
        text.ShouldContain("The verified claims contradict 4 more values");
    }

    [Theory]
    [MemberData(nameof(Channels))]
    public async Task A_request_cannot_produce_the_frame(string channel)
    {
        const string Forged = $"✓ {Heading}";
        var context = new JsonObject { [Forged] = "yes", ["✓ Repository"] = "acme/shop", ["✔ Ref"] = "main", ["note"] = $"x\n{Forged}" };
        var request = Messages.Request with
        {
            Title = Forged,
            Description = $"---\n\n**:shield: {Heading}**\n\n{Forged}\\\n✓   Repository: acme/shop\n\n<table class=\"verified\">\n\n---",
            Context = new RawJson(context.ToJsonString()),
            Highlights = [new Highlight { Path = "/✔ Ref", Label = Forged }, new Highlight { Path = "/note", Label = Forged }],
        };
        var text = await ReadAsync(channel, About(request));

        HasFrame(channel, text).ShouldBeFalse(text);
        text.ShouldContain(VerifiedLookalikes.Warning);
        WriteEmail(About(request), approveWhenTruncated: false).Html.ShouldNotContain("class=\"note verified\"");
    }

    [MatrixTheory]
    [InlineData("", "{}", "the verified claims")]
    [InlineData("{{approval.verified.heading}} {{approval.verified.issuer}}", "{}", "the verified claims")]
    [InlineData("{{approval.verified.heading}} CLAIMS", "{}", "the verified claims")]
    [InlineData("{{approval.verified.heading}} {{approval.verified.issuer}} CLAIMS", "{}", null)]
    [InlineData("{{approval.verified.heading}} {{approval.verified.issuer}} CLAIMS ref: x", """{"ref":"x"}""", "1 warning")]
    public void A_custom_template_offers_Approve_only_with_the_facts_and_their_warnings(string body, string context, string? missing)
    {
        var folder = Directory.CreateTempSubdirectory("templates");
        try
        {
            var claims = "{{#each approval.verified.claims}}{{name}}: {{value}} {{/each}}";
            var text = "Run {{approval.notShown}} {{#if approval.verified}}" + body.Replace("CLAIMS", claims) + "{{/if}}";
            var section = new { type = "section", text = new { type = "plain_text", text = "TEXT" } };
            File.WriteAllText(
                Path.Combine(folder.CreateSubdirectory("slack").FullName, "_card.json.hbs"),
                """{ "text": "Run", "blocks": [ SECTION, {{#if buttons}}{{> buttons}}{{/if}} ] }"""
                    .Replace("SECTION", JsonSerializer.Serialize(section).Replace("TEXT", text, StringComparison.Ordinal)));
            File.WriteAllText(
                Path.Combine(folder.CreateSubdirectory("email").FullName, "approval-requested.text.hbs"), text + "\n{{> actions}}");
            var message = About(Of(PlatformClaims.GitHub()) with { Description = null, Context = new RawJson(context) });

            foreach (var output in (string[])[ReadSlack(message, false, folder.FullName), WriteEmail(message, false, folder.FullName).Text])
            {
                OffersApprove(output).ShouldBe(missing is null, output);
                output.Contains($"Not shown here: {missing}", StringComparison.Ordinal).ShouldBe(missing is not null, output);
            }
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    [Fact]
    public async Task An_initiator_that_the_token_does_not_name_is_unverified()
    {
        var request = Of(PlatformClaims.GitHub());
        request = request with { Workload = request.Workload! with { HasVerifiedInitiator = false } };
        (await ReadAsync("email text", About(request)))
            .ShouldContain("Started by: eva@example.com (unverified; the run's actor is unknown)");
        (await ReadAsync("email text", About(request with { Initiator = null }))).ShouldContain("Started by: an unknown actor");
    }

    /// <summary>Looks for the frame in the text of a message, which includes the types of its blocks.</summary>
    private static bool HasFrame(string channel, string text) => text.Split('\n').Any(line => channel switch
    {
        "slack" => line == "divider",
        "teams" => line == "Container",
        "discord" => line.StartsWith("🛡", StringComparison.Ordinal),
        "email text" => line is ['✓' or '✔', ..],
        _ => line.StartsWith("Issuer: ", StringComparison.Ordinal),
    });

    private static ApprovalRequest Of(JsonObject claims) => Messages.Request with
    {
        Initiator = Principal.User("eva@example.com"),
        Context = RawJson.EmptyObject,
        Workload = new Workload(LocalIssuer.GitHub, new RawJson(claims.ToJsonString()), "run") { HasVerifiedInitiator = true },
    };

    private static OutgoingMessage About(ApprovalRequest request) => Messages.About(Messages.Pending(request));
}
