using Approvals.Application.Review;
using Approvals.Channels.Formatting;
using Approvals.Domain;
using Approvals.Domain.Participants;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Approvals.Facts.Artifacts;
using Approvals.Facts.Notices;
using Approvals.Facts.Offers;
using Approvals.Http.Answers;
using Approvals.Web.Facts;
using Approvals.Web.Guards;
using Approvals.Web.Rendering;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Web;

namespace Approvals.Web.Offers;

/// <summary>The rendered content of a request, and whether it allows an Approve button next to it.</summary>
public sealed record ShownRequest(MarkupString Html, ApproveOffer Offer)
{
    /// <summary>The most characters of a request in a bulk confirmation. Nobody reads longer requests one after another.</summary>
    private const int LongestInBulk = 2_000;

    /// <summary>A value also takes space for its line.</summary>
    private const int CharactersOfLine = 40;

    /// <summary>The value for <see cref="SeenNotices.Field"/>.</summary>
    public string ShownKeys { get; private init; } = "";

    /// <summary>The notices that exclude the request from a bulk approval, where they could be out of view.</summary>
    public IReadOnlyList<string> BlockingNotices { get; private init; } = [];

    /// <summary>Renders the content of an embedded card or a confirmation page.</summary>
    /// <param name="reader">Null for a reader who may see no other request.</param>
    public static async Task<ShownRequest> InFullAsync(HttpContext context, FactsModel facts, Caller? reader)
    {
        var (content, notices) = await ContentOfAsync(context, facts.Approval, reader, showsSource: false);
        var keys = NoticeKeys.Of(facts.Approval, notices, context.DatabaseClock().HoldOf(facts.Approval));
        var shown = await RenderAsync<FullContent>(context, content, new FullContentModel(facts with { ShowsPictures = false }, content));
        var reviewReason = shown.Offer.Omission ?? SignInRule.ReviewReasonOf(facts.Approval.Request);
        return shown with { ShownKeys = keys, Offer = new ApproveOffer(reviewReason) };
    }

    /// <summary>Renders a short request for a bulk confirmation, and nothing of a long one.</summary>
    public static async Task<ShownRequest> InBulkAsync(HttpContext context, Approval approval)
    {
        var (content, notices) = await ContentOfAsync(context, approval, context.Person(), showsSource: true);
        var description = approval.Request.Description;
        var space = LongestInBulk - (description?.Length ?? 0) - LengthOf(content.KeyValues) - content.Artifacts.Sum(fact =>
            CharactersOfLine + ArtifactText.Of(fact.Artifact).Length);
        var showsAll = LengthOf(content.OtherValues) <= space;
        if (!showsAll && (space < 0 || content.CountedValues == 0))
            return new ShownRequest(new MarkupString(""), ApproveOffer.Of(content, ""));
        var model = new ShortContentModel(content, description, showsAll);
        var blocking = notices.Where(notice => notice is { IsWarning: true, AllowsBulkApproval: false });
        return await RenderAsync<ShortContent>(context, content, model) with
        {
            ShownKeys = NoticeKeys.Of(approval, notices, context.DatabaseClock().HoldOf(approval)),
            BlockingNotices = [.. blocking.Select(notice => notice.Text(at => LocalTime.Text(at, context.Zone())))],
        };
    }

    private static int LengthOf(IEnumerable<NamedValue> values) =>
        values.Sum(value => CharactersOfLine + value.Name.Length + value.Text.Length);

    private static async Task<(RequestContent Content, IReadOnlyList<RequestNotice> Notices)> ContentOfAsync(
        HttpContext context, Approval approval, Caller? reader, bool showsSource)
    {
        var source = context.RequestServices.GetRequiredService<RequestNoticeReader>();
        var notices = await source.ReadAsync(approval, reader, context.RequestAborted, withCommits: !showsSource);
        // The page reads the time zone only after this content has been rendered.
        await ReaderTimeZone.FindAsync(context);
        var content = new RequestContent(approval.Request, notices, Markdown.Split, context.Zone(), context.RequestAborted, showsSource);
        return (content, notices);
    }

    /// <summary>The content is rendered before the rest of its page, because the buttons depend on the result.</summary>
    private static async Task<ShownRequest> RenderAsync<TComponent>(HttpContext context, RequestContent content, object model)
        where TComponent : IComponent
    {
        RenderFragment component = builder =>
        {
            builder.OpenComponent<TComponent>(0);
            builder.AddMultipleAttributes(1, [new KeyValuePair<string, object>("Model", model)]);
            builder.CloseComponent();
        };
        var parameters = ParameterView.FromDictionary(
            new Dictionary<string, object?>(StringComparer.Ordinal) { ["Value"] = context, ["ChildContent"] = component });
        await using var renderer = new HtmlRenderer(context.RequestServices, context.RequestServices.GetRequiredService<ILoggerFactory>());
        var html = await renderer.Dispatcher.InvokeAsync(async () =>
            (await renderer.RenderComponentAsync<CascadingValue<HttpContext>>(parameters)).ToHtmlString());
        return new ShownRequest(new MarkupString(html), ApproveOffer.Of(content, HtmlText.Of(html)));
    }
}
