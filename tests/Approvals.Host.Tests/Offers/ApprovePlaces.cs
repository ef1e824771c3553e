using System.Net;
using System.Net.Http.Headers;
using System.Text.Json;
using System.Text.RegularExpressions;
using Approvals.Application.ConfirmLinks;
using Approvals.Application.Reading;
using Approvals.Application.Review;
using Approvals.Channels;
using Approvals.Channels.Email;
using Approvals.Channels.Slack;
using Approvals.Channels.Templates;
using Approvals.Channels.Templates.Model;
using Approvals.Channels.Tests.Slack;
using Approvals.Domain.Notifications;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Offers;

/// <summary>Renders a request in every place that can offer Approve, and reads the output without the product's own readers.</summary>
public sealed class ApprovePlaces : IAsyncLifetime
{
    public const string Slack = "Slack";
    public const string EmailText = "email text";
    public const string EmailHtml = "email HTML";
    public const string Confirmation = "confirmation page";
    public const string Card = "embedded card";
    public const string Bulk = "bulk approval";

    private const string Approver = "ann@example.com";
    private static readonly User Ci = User.Of("ci@example.com", ["requester"]);
    private static readonly User Ann = User.Of(Approver, ["approver"]);
    private static readonly User Operator = User.Of("root@example.com", ["operator"]);
    private static readonly User Directory = new("directory", "a-scim-token-for-these-tests-0123456789");
    private static readonly PublicLinks Links = new(new Uri("https://approvals.example.com"));

    private readonly Service service;

    private string formToken = "";

    public ApprovePlaces()
    {
        var workload = Issuer.Settings("shop-deploy", "repository_id", PlatformClaims.RepositoryId, initiator: "{actor}@example.com");
        service = new Service(
            "sqlite", null, [("Auth:Scim:Token", Directory.Token), .. workload.Select(setting => (setting.Key, setting.Value!))]);
    }

    public LocalIssuer Issuer { get; } = new();

    public static IReadOnlyList<string> All { get; } = [Slack, EmailText, EmailHtml, Confirmation, Card, Bulk];

    private TemplateStore Templates => service.Services.GetRequiredService<TemplateStore>();

    public async Task InitializeAsync()
    {
        var page = (await service.GetAsync(Ann, "/settings")).Text;
        const string Field = "name=\"__RequestVerificationToken\" value=\"(?<token>[^\"]+)";
        formToken = Regex.Match(page, Field, RegexOptions.None, Timeout.InfiniteTimeSpan).Groups["token"].Value;
    }

    public async Task DisposeAsync()
    {
        await service.DisposeAsync();
        Issuer.Dispose();
    }

    /// <param name="token">A workload token or an API key.</param>
    /// <param name="body">The body of the request.</param>
    public async Task<string> CreateAsAsync(string token, object body) => (await service.CreateAsync(new User("ci", token), body)).Id;

    public async Task<string> CreateKeyAsync() =>
        (await service.PostAsync(Operator, "/api/keys", new { name = "pipeline", roles = (string[])["requester"] })).String("key");

    public async Task CommentAsync(string token, string id, string text) =>
        (await service.PostAsync(new User("ci", token), $"/api/approvals/{id}/comments", new { text })).Status.ShouldBeInRange(200, 201);

    public Task CommentAsApproverAsync(string id, string text) => CommentAsync(Ann.Token, id, text);

    public async Task ActAsAsync(string token, string id, string action, object body) =>
        (await service.PostAsync(new User("ci", token), $"/api/approvals/{id}/{action}", body)).Expect(200);

    public Task<Reply> CallAsync(string token, string path, object body) => service.PostAsync(new User("caller", token), path, body);

    public async Task VoteAsync(string id, string verdict, object body, string voter = Approver) =>
        (await service.PostAsync(User.Of(voter, ["approver"]), $"/api/approvals/{id}/{verdict}", body)).Expect(200);

    /// <returns>A function that deactivates the user.</returns>
    public async Task<Func<Task>> ProvisionAsync(string userName)
    {
        string[] schemas = ["urn:ietf:params:scim:schemas:core:2.0:User"];
        var id = (await service.PostAsync(Directory, "/scim/v2/Users", new { schemas, userName })).Expect(201).String("id");
        var deactivated = new { schemas, userName, active = false };
        return async () => (await service.SendAsync(Directory, HttpMethod.Put, "/scim/v2/Users/" + id, deactivated)).Expect(200);
    }

    public async Task RejectAndEraseAsync(string id)
    {
        (await service.PostAsync(Ann, $"/api/approvals/{id}/reject", new { reason = "No." })).Status.ShouldBe(200);
        (await service.PostAsync(Operator, $"/api/approvals/{id}/erase", new { reason = "Asked to." })).Status.ShouldBe(200);
    }

    public async Task LiftAsync(string id) => (await service.SendAsync(Operator, HttpMethod.Delete, "/api/freezes/" + id)).Expect(204);

    public async Task<string> ReadHtmlAsync(string path) => (await service.GetAsync(Ann, path)).Text;

    public async Task<string> CreateAsync(object context, string? description = null, object? highlights = null) =>
        (await service.CreateAsync(
            Ci, new { title = "Change", approvers = new[] { "user:" + Approver }, context, description, highlights })).Id;

    /// <param name="context">The context of the request.</param>
    /// <param name="terms">The members of the policy, besides its requesters and approvers.</param>
    /// <param name="highlights">The request's own highlights.</param>
    public async Task<string> CreateUnderPolicyAsync(object context, Dictionary<string, object> terms, object? highlights = null)
    {
        var policy = "p" + Guid.NewGuid().ToString("N");
        terms["requesters"] = new[] { "user:policy-ci@example.com" };
        terms["approvers"] = new[] { "user:" + Approver };
        var saved = await service.SendAsync(Operator, HttpMethod.Put, "/api/policies/" + policy, terms);
        saved.Status.ShouldBeInRange(200, 201, saved.Text);
        var requester = User.Of("policy-ci@example.com", ["requester"]);
        return (await service.CreateAsync(requester, new { title = "Change", policy, context, highlights })).Id;
    }

    public async Task<string> StatusAsync(string id) => (await service.GetAsync(Ann, "/api/approvals/" + id)).String("status");

    public async Task<string> ReadPageAsync(string path) => TextOfHtml((await service.GetAsync(Ann, path)).Text);

    public async Task<Output> ReadAsync(string place, string id) => place switch
    {
        Slack => ReadSlack(await MessageAsync(id)),
        EmailText or EmailHtml => ReadEmail(place, await MessageAsync(id)),
        Confirmation => ReadHtml((await service.GetAsync(Ann, await LinkAsync(id))).Text, "value=\"approve\"", "value=\"reject\""),
        Card => ReadHtml((await service.GetAsync(Ann, "/embed/cards/" + id)).Text, "=\"approve\"", "data-verdict=\"reject\""),
        _ => await ReadBulkAsync(id),
    };

    public async Task<string> LinkAsync(string id)
    {
        var token = Guid.NewGuid().ToString("N");
        await service.Services.GetRequiredService<IConfirmTokens>().AddAsync(
            ConfirmLinkIssuer.DigestOf(token), new ConfirmToken(Guid.Parse(id), Principal.User(Approver), 1),
            TimeSpan.FromDays(1), default);
        return "/r/" + token;
    }

    public async Task<string> PostAsync(string path, string form)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, path);
        request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", Ann.Token);
        request.Content = new StringContent(
            $"{form}&__RequestVerificationToken={Uri.EscapeDataString(formToken)}", null, "application/x-www-form-urlencoded");
        using var response = await service.Client.SendAsync(request);
        return await response.Content.ReadAsStringAsync();
    }

    /// <summary>True if the place is bulk approval, and the request's row in the inbox has a warning about its content.</summary>
    public async Task<bool> MustLeaveOutAsync(string place, string id)
    {
        var approval = await service.Services.GetRequiredService<IApprovalReader>().FindAsync(Guid.Parse(id), CancellationToken.None);
        return place == Bulk && Web.Inbox.RowSummary.Of(approval!.Request).Warning is not null;
    }

    private async Task<Output> ReadBulkAsync(string id)
    {
        var form = Between(await PostAsync("/approvals/batch", $"verdict=approve&ids={id}:1"), "<form class=\"confirm\"", "</form>");
        var rejection = Between(await PostAsync("/approvals/batch", $"verdict=reject&ids={id}:1"), "<form class=\"confirm\"", "</form>");
        return new Output(TextOfHtml(form), Has(form, $"{id}:1"), Has(rejection, $"{id}:1"));
    }

    private async Task<OutgoingMessage> MessageAsync(string id)
    {
        var approval = (await service.Services.GetRequiredService<IApprovalReader>().FindAsync(Guid.Parse(id), CancellationToken.None))!;
        var message = new OutgoingMessage
        {
            Id = approval.Id,
            ApprovalId = approval.Id,
            Version = approval.Version,
            Event = NotificationKind.Requested,
            Template = MessageTemplates.Requested,
            Recipient = "user:" + Approver,
            Destination = Approver,
            Approval = approval,
            Now = approval.UpdatedAt,
            Reference = null,
            Digest = [],
            IsVoteRequest = true,
        };
        return await message.WithNoticesAsync(service.Services.GetRequiredService<RequestNoticeReader>(), CancellationToken.None);
    }

    private Output ReadSlack(OutgoingMessage message)
    {
        var options = new SlackOptions { BotToken = FakeSlack.Token, SigningSecret = FakeSlack.Secret };
        // Writing a message doesn't call Slack's API.
        var messenger = new SlackMessenger(options, new ChannelsOptions(), null!, Templates, Links);
        var json = messenger.Write(message, buttons: true);
        SlackRules.FaultIn(JsonElement.Parse(json)).ShouldBeNull();
        var text = TextOfBlocks(JsonElement.Parse(json).GetProperty("blocks"));
        return new Output(text, Has(json, "\"action_id\":\"approve\""), Has(json, "\"action_id\":\"reject\""));
    }

    private Output ReadEmail(string place, OutgoingMessage message)
    {
        var content = new EmailContent(Templates, Links, new ChannelsOptions());
        var links = new Channels.Templates.Model.ConfirmLinks("https://example.com/yes", "https://example.com/no");
        var mail = content.Write(message, links, CancellationToken.None);
        var body = place == EmailText ? mail.Text : mail.Html;
        var output = ReadHtml(body, "example.com/yes", "example.com/no");
        return place == EmailText ? output with { Text = body } : output;
    }

    private static Output ReadHtml(string html, string approve, string reject) =>
        new(TextOfHtml(html), Has(html, approve), Has(html, reject));

    private static bool Has(string text, string part) => text.Contains(part, StringComparison.Ordinal);

    private static string TextOfHtml(string html) => WebUtility.HtmlDecode(Regex.Replace(
        html, "<details.*?</details>|<head>.*?</head>|<[^>]*>", "", RegexOptions.Singleline, Timeout.InfiniteTimeSpan));

    private static string TextOfBlocks(JsonElement element) => element.ValueKind switch
    {
        JsonValueKind.Array => string.Concat(element.EnumerateArray().Select(TextOfBlocks)),
        JsonValueKind.Object => string.Concat(element.EnumerateObject().Select(member =>
            member is { Name: "text", Value.ValueKind: JsonValueKind.String } ? member.Value.GetString() : TextOfBlocks(member.Value))),
        _ => "",
    };

    private static string Between(string text, string start, string end)
    {
        var at = text.IndexOf(start, StringComparison.Ordinal);
        return text[at..text.IndexOf(end, at, StringComparison.Ordinal)];
    }

    /// <param name="Text">The text that a reader sees without opening anything.</param>
    public sealed record Output(string Text, bool OffersApprove, bool OffersReject);
}
