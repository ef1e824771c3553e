using Approvals.Http.Errors;
using Approvals.Http.Requests;
using Approvals.Web.Guards;
using Approvals.Web.Rendering;

namespace Approvals.Web.Guide;

/// <summary>
/// The documentation at <c>/docs/guide</c>. It needs no sign-in and no database, because people read it when something does not work.
/// </summary>
internal static class GuidePages
{
    public static void MapGuide(this IEndpointRouteBuilder app)
    {
        var guide = app.MapGroup(GuideAddresses.Root).ExcludeFromDescription().AllowAnonymous().WithMetadata(new WorksWithoutDatabase());
        guide.MapGet("/images/{name}", ShowPicture);
        var pages = guide.MapGroup("").AddEndpointFilter(PageHeaders.AddAsync).AddEndpointFilter(PageFaults.CatchAsync);
        pages.MapGet("", ShowContents);
        pages.MapGet("/{name}", ShowPage);
        app.MapGet("/docs/errors", ShowErrorCodes).ExcludeFromDescription().AllowAnonymous().AddEndpointFilter(PageHeaders.AddAsync);
    }

    private static IResult ShowContents(string? q, GuideLibrary library) =>
        Page.Of<ContentsPage>(new ContentsModel(library.Groups, string.IsNullOrWhiteSpace(q) ? null : library.Search(q)));

    private static IResult ShowPage(string name, GuideLibrary library, HttpContext context)
    {
        if (library.FindExample(name) is { } example)
            return ShowExample(example, library, context);
        var page = library.Find(name);
        return Page.Of<DocumentPage>(new DocumentModel(library.Groups, page), page is null ? StatusCodes.Status404NotFound : StatusCodes.Status200OK);
    }

    private static IResult ShowExample(GuideExample example, GuideLibrary library, HttpContext context)
    {
        if (context.Request.Query.ContainsKey("download"))
            return Results.Stream(GuideFiles.Open(example.Path), "application/octet-stream", Path.GetFileName(example.Path));
        return Page.Of<ExamplePage>(new ExampleModel(library.Groups, example));
    }

    private static IResult ShowErrorCodes() => Page.Of<ErrorCodesPage>(ErrorKind.All.OrderBy(kind => kind.Status).ToList());

    private static IResult ShowPicture(string name, HttpContext context)
    {
        if (GuideFiles.OpenPicture(name) is not { } picture)
            return Results.NotFound();
        context.Response.Headers.CacheControl = "public, max-age=31536000, immutable";
        if (!name.EndsWith(".svg", StringComparison.Ordinal))
            return Results.Stream(picture, "image/png");
        // A drawing has its colours for both themes in a style of its own, which the policy of the pages would forbid.
        context.Response.Headers.ContentSecurityPolicy = "default-src 'none'; style-src 'unsafe-inline'";
        return Results.Stream(picture, "image/svg+xml");
    }
}
