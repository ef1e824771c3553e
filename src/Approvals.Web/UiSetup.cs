using System.IO.Compression;
using Approvals.Application.Deliveries;
using Approvals.Application.Keys;
using Approvals.Application.NamedPolicies;
using Approvals.Application.TwoPerson;
using Approvals.Http.Errors;
using Approvals.Http.Requests;
using Approvals.Web.Accounts;
using Approvals.Web.Agents;
using Approvals.Web.Allowances;
using Approvals.Web.Assets;
using Approvals.Web.Audit;
using Approvals.Web.Cluster;
using Approvals.Web.Components;
using Approvals.Web.ConfirmLinks;
using Approvals.Web.Deliveries;
using Approvals.Web.Deployments;
using Approvals.Web.Desk;
using Approvals.Web.Downloads;
using Approvals.Web.Errors;
using Approvals.Web.Freezes;
using Approvals.Web.Groups;
using Approvals.Web.Guards;
using Approvals.Web.Guide;
using Approvals.Web.History;
using Approvals.Web.Inbox;
using Approvals.Web.Keys;
using Approvals.Web.NamedPolicies;
using Approvals.Web.Notifications;
using Approvals.Web.PersonalData;
using Approvals.Web.PolicyEditor;
using Approvals.Web.Preferences;
using Approvals.Web.Reauthentication;
using Approvals.Web.Requests;
using Approvals.Web.Review;
using Approvals.Web.Setup;
using Approvals.Web.SignIn;
using Approvals.Web.Statistics;
using Approvals.Web.Suggestions;
using Approvals.Web.TwoPerson;
using Microsoft.AspNetCore.ResponseCompression;

namespace Approvals.Web;

/// <summary>Registers the services of the pages, and maps the routes of the pages and their files.</summary>
public static class UiSetup
{
    public static IServiceCollection AddUi(this IServiceCollection services)
    {
        services.AddRazorComponents();
        services.AddSingleton<AssetStore>();
        services.AddSingleton<IUnavailablePage, UnavailablePage>();
        services.AddSingleton(CliFiles.OfServer());
        services.AddSingleton<Confirmation>();
        services.AddSingleton<ReviewReader>();
        services.AddSingleton<DeskReader>();
        services.AddSingleton<PeopleReader>();
        services.AddSingleton<PersonReader>();
        services.AddSingleton<RecentLinks>();
        services.AddSingleton<PolicyChanges>();
        services.AddSingleton<RequesterKeys>();
        services.AddSingleton<AppliedErasures>();
        services.AddSingleton<BulkDeliveryRetries>();
        services.AddSingleton<PolicyChoiceFinder>();
        services.AddSingleton<GuideLibrary>();
        services.AddSingleton<NameSuggestions>();
        services.AddSingleton<NameCheck>();
        services.AddSingleton<DraftNames>();
        services.AddSingleton<DraftSaving>();
        services.AddSingleton<DraftTrials>();
        services.AddSingleton<EditorView>();
        services.AddSingleton<GroupReader>();
        services.AddSingleton<PipelineReader>();
        // With the default level, which is the fastest, the first load of the inbox exceeds 60 KB.
        services.Configure<BrotliCompressionProviderOptions>(brotli => brotli.Level = CompressionLevel.Optimal);
        services.AddResponseCompression(compression =>
        {
            // Compressed answers over HTTPS can reveal secrets in them (BREACH). A page contains only one secret, the antiforgery token, and that is
            // encrypted anew for each page. The person may see everything else on the page.
            compression.EnableForHttps = true;
            compression.MimeTypes = ["text/html", "text/css", "text/javascript", "image/svg+xml"];
        });
        return services;
    }

    public static WebApplication MapUi(this WebApplication app)
    {
        app.UseOutsideApi(ui =>
        {
            ui.UseResponseCompression();
            ui.Use(PageFaults.RequireHostAsync);
            ui.Use(PageFaults.AnswerUnknownAsync);
        });
        app.MapGet("/assets/{name}", Serve).ExcludeFromDescription().WithMetadata(new WorksWithoutDatabase());
        app.MapGuide();
        app.MapDownloads();
        var pages = app.MapPages().AddEndpointFilter(ReauthenticationPages.AskIfRequiredAsync);
        pages.MapReauthentication();
        pages.MapInbox();
        pages.MapMyRequests();
        pages.MapNewRequest();
        pages.MapBatch();
        pages.MapAgentForms();
        pages.MapAgentList();
        pages.MapDeliveryPages();
        pages.MapViews();
        var requestPages = pages.MapGroup("").AddEndpointFilter(ListOrigin.KeepAsync);
        requestPages.MapReview();
        requestPages.MapLong();
        pages.MapDeploymentPages();
        pages.MapHistory();
        pages.MapStatisticsPage();
        pages.MapNotificationPages();
        pages.MapSettings();
        pages.MapClusterPages();
        pages.MapAuditPage();
        pages.MapPolicyPages();
        pages.MapPolicyEditor();
        pages.MapDeletePolicyPages();
        pages.MapFreezePages();
        pages.MapFreezeSchedulePages();
        pages.MapPersonalDataPages();
        pages.MapAccountPages();
        pages.MapPersonPages();
        pages.MapChangePassword();
        pages.MapPasskeyPages();
        pages.MapDevicePages();
        pages.MapChecklist();
        pages.MapKeyPages();
        pages.MapApplyPages();
        pages.MapGroupPages();
        pages.MapSuggestions();
        pages.MapBrowserAlerts();
        pages.MapAllowancePage();
        return app;
    }

    private static IResult Serve(HttpContext context, string name, AssetStore store) =>
        store.Find("/assets/" + name)?.ToResponse(context) ?? Results.NotFound();
}
