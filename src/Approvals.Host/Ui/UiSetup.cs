using System.IO.Compression;
using Approvals.Host.Operations;
using Approvals.Host.Ui.Allowances;
using Approvals.Host.Ui.Assets;
using Approvals.Host.Ui.Audit;
using Approvals.Host.Ui.Cluster;
using Approvals.Host.Ui.Desk;
using Approvals.Host.Ui.Guide;
using Approvals.Host.Ui.History;
using Approvals.Host.Ui.Inbox;
using Approvals.Host.Ui.Keys;
using Approvals.Host.Ui.Notifications;
using Approvals.Host.Ui.PersonalData;
using Approvals.Host.Ui.Policies;
using Approvals.Host.Ui.Preferences;
using Approvals.Host.Ui.Rendering;
using Approvals.Host.Ui.Review;
using Approvals.Host.Ui.Statistics;
using Microsoft.AspNetCore.ResponseCompression;

namespace Approvals.Host.Ui;

/// <summary>Registers the services of the pages, and maps the routes of the pages and their files.</summary>
public static class UiSetup
{
    public static IServiceCollection AddUi(this IServiceCollection services)
    {
        services.AddSingleton<AssetStore>();
        services.AddSingleton<ReviewReader>();
        services.AddSingleton<DeskReader>();
        services.AddSingleton<GuideLibrary>();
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
        app.MapGet("/assets/{name}", Serve).ExcludeFromDescription();
        app.MapGuide();
        var pages = app.MapPages();
        pages.MapInbox();
        pages.MapBatch();
        pages.MapAgentForms();
        pages.MapViews();
        pages.MapReview();
        pages.MapLong();
        pages.MapHistory();
        pages.MapStatisticsPage();
        pages.MapNotificationPages();
        pages.MapSettings();
        pages.MapClusterPages();
        pages.MapAuditPage();
        pages.MapPolicyPages();
        pages.MapPersonalDataPages();
        pages.MapKeyPages();
        pages.MapAllowancePage();
        return app;
    }

    /// <summary>A group for pages that need a signed-in person.</summary>
    public static RouteGroupBuilder MapPages(this IEndpointRouteBuilder app)
    {
        var pages = app.MapGroup("").ExcludeFromDescription();
        pages.AddEndpointFilter(PageHeaders.AddAsync).AddEndpointFilter(PageFaults.CatchAsync).AddEndpointFilter(PageGuard.RequireSignInAsync)
            .AddEndpointFilter(PagePosition.ReadAsync).AddEndpointFilter(ReaderTimeZone.ReadAsync);
        return pages;
    }

    /// <summary>A group for endpoints that receive forms.</summary>
    public static RouteGroupBuilder MapForms(this RouteGroupBuilder pages)
    {
        var forms = pages.MapGroup("");
        forms.AddEndpointFilter(FormGuard.RequireTokenAsync).AddEndpointFilter(FormGuard.RefuseRepeatedFieldsAsync);
        return forms;
    }

    private static IResult Serve(HttpContext context, string name, AssetStore store)
    {
        if (store.Find("/assets/" + name) is not { } asset)
            return Results.NotFound();
        context.Response.Headers.CacheControl = "public, max-age=31536000, immutable";
        return Results.Bytes(asset.Content, asset.MediaType);
    }
}
