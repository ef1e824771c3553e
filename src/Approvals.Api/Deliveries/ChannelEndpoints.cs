using System.Diagnostics;
using Approvals.Application.Reading;
using Approvals.Channels;
using Approvals.Channels.Templates;
using Approvals.Channels.Templates.Model;
using Approvals.Channels.Webhook;
using Approvals.Domain;
using Approvals.Domain.Notifications;
using Approvals.Http.Answers;
using Approvals.Http.Binding;
using Approvals.Http.Errors;
using Approvals.Http.OpenApi;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Approvals.Api.Deliveries;

/// <summary>Lets operators try out a message template and a webhook.</summary>
internal static class ChannelEndpoints
{
    public static void MapTemplates(this RouteGroupBuilder operators) =>
        operators.MapPost("/templates/preview", Preview).WithName("PreviewTemplate")
            .WithSummary("Previews a notification, using either a stored template or template source that you provide.")
            .Accepts<PreviewBody>(JsonAnswer.ContentType).ProducesProblem(ErrorKind.NotFound);

    private static async Task<JsonAnswer<PreviewView>> Preview(HttpContext context, TemplateStore templates, IApprovalReader reader, PublicLinks links, ChannelsOptions options)
    {
        // The body is not a parameter, because parameters are read before the role is checked, and only operators may have a template rendered.
        var body = (await BodyReader.ReadAsync<PreviewBody>(context)).Value;
        var parts = PartsOf(body);
        var message = Samples.Message(body.Template!);
        if (body.ApprovalId is { } id)
            message = About(message, await reader.FindAsync(id, context.RequestAborted) ?? throw new ProblemException(Problems.NotFound));
        var model = MessageModel.Of(
            message, one => links.Approval(one) ?? $"https://approvals.example.com/approvals/{one}", buttons: true,
            limit: ArtifactLimit.For(body.Channel!, options.ApproveWhenTruncated),
            render: draft => [.. parts.Select(part => part.VisibleText?.Invoke(TextOf(templates, part, body, draft))).OfType<string>()],
            cancellationToken: context.RequestAborted);
        var texts = parts.ToDictionary(part => part.Name, part => TextOf(templates, part, body, model), StringComparer.Ordinal);
        return JsonAnswer.Of(new PreviewView(body.Template!, body.Channel!, texts));
    }

    private static List<TemplatePart> PartsOf(PreviewBody body)
    {
        if (!MessageTemplates.All.Contains(body.Template ?? ""))
            throw ProblemException.Invalid("template", $"Must be one of: {string.Join(", ", MessageTemplates.All)}.");
        var parts = TemplatePart.All.Where(part => part.Channel == body.Channel).ToList();
        if (parts.Count == 0)
            throw ProblemException.Invalid("channel", $"Must be one of: {string.Join(", ", TemplatePart.All.Select(part => part.Channel).Distinct())}.");
        if (body.Part is null)
            return body.Source is null || parts.Count == 1 ? parts : throw ProblemException.Invalid("part", "Specify which part of the template the source replaces.");
        return parts.Find(part => part.Name == body.Part) is { } one
            ? [one]
            : throw ProblemException.Invalid("part", $"Must be one of: {string.Join(", ", parts.Select(part => part.Name))}.");
    }

    private static string TextOf(TemplateStore templates, TemplatePart part, PreviewBody body, MessageModel model)
    {
        try
        {
            return body.Source is { } source ? templates.RenderSource(part, source, model) : templates.Render(part, body.Template!, model);
        }
        catch (TemplateException broken)
        {
            throw ProblemException.Invalid("source", broken.Faults[0]);
        }
    }

    private static OutgoingMessage About(OutgoingMessage sample, Approval approval) => sample with { ApprovalId = approval.Id, Version = approval.Version, Approval = approval };

    public static void MapWebhooks(this RouteGroupBuilder operators) =>
        operators.MapPost("/webhooks/{name}/test", Test).WithName("TestWebhook")
            .WithSummary("Sends a signed approvals.test.v1 event to a configured webhook endpoint. The event is sent immediately and is not retried.")
            .ProducesProblem(ErrorKind.NotFound);

    private static async Task<Results<JsonAnswer<WebhookTestView>, Problem>> Test(
        string name, HttpContext context, ChannelsOptions options, WebhookSender sender, PublicLinks links, TimeProvider time, CancellationToken cancellationToken)
    {
        var key = IdempotencyKeyHeader.Read(context, await BodyReader.ReadAsync(context));
        if (options.Webhook.Find(name) is not { } endpoint)
            return new Problem(ErrorKind.NotFound, "No webhook endpoint with this name is configured. The endpoint in Channels:Webhook:Url is named default.");
        // A repeated test is the same message, which the receiver knows by its id.
        var id = key is null ? Guid.CreateVersion7() : Guid.ParseExact(key.Scope, "N");
        var watch = Stopwatch.StartNew();
        var body = WebhookBody.Test(id, links.Source, time.GetUtcNow());
        var result = await WithinAsync(options.Delivery.SendTimeout, limit => sender.SendAsync(endpoint, id, body, limit), cancellationToken);
        var (code, error) = result switch
        {
            SendResult.TryLater later => (later.Code, later.Reason),
            SendResult.GiveUp lost => (lost.Code, lost.Reason),
            SendResult.Delivered sent => (sent.Code, null),
            _ => ((int?)null, (string?)null),
        };
        return JsonAnswer.Of(new WebhookTestView { Id = id, Status = result is SendResult.Delivered ? "sent" : "failed", Code = code, Error = error, DurationMs = watch.ElapsedMilliseconds });
    }

    /// <summary>Uses the time limit of deliveries, so that the test has the same result as a delivery.</summary>
    private static async Task<SendResult> WithinAsync(TimeSpan limit, Func<CancellationToken, Task<SendResult>> send, CancellationToken cancellationToken)
    {
        using var limited = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        limited.CancelAfter(limit);
        try
        {
            return await send(limited.Token);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return new SendResult.TryLater($"No response within {limit.TotalSeconds:0.#} s.");
        }
    }
}
