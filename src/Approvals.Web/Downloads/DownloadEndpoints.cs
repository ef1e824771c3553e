using Approvals.Common.Shell;
using Approvals.Http.Addresses;
using Approvals.Web.Assets;

namespace Approvals.Web.Downloads;

/// <summary>Hands out the CLI at <c>/download</c>. A runner has no credential yet when it installs the CLI, so none is required.</summary>
internal static class DownloadEndpoints
{
    public const string InstallScript = "/download/install.sh";

    private const string PlainText = "text/plain; charset=utf-8";
    private const string Binary = "application/octet-stream";

    private static readonly string Script = EmbeddedText.Read("downloads/install.sh");

    public static void MapDownloads(this IEndpointRouteBuilder app)
    {
        var downloads = app.MapGroup("").ExcludeFromDescription().AllowAnonymous().AddEndpointFilter(RequireRevalidation);
        downloads.MapGet(InstallScript, ShowInstallScript);
        downloads.MapGet("/download/SHA256SUMS", ListChecksums);
        downloads.MapGet("/download/{name}", Download);
    }

    private static IResult ShowInstallScript(HttpContext context)
    {
        var url = ShellQuoting.Quote(context.Links().To("", context.Request));
        return Results.Text(Script.Replace("SERVER_URL", url, StringComparison.Ordinal), PlainText);
    }

    private static async Task<IResult> ListChecksums(CliFiles files) => Results.Text(await files.ListChecksumsAsync(), PlainText);

    private static async Task<IResult> Download(HttpContext context, string name, CliFiles files)
    {
        if (CliPlatforms.All.FirstOrDefault(platform => CliPlatforms.DownloadName(platform) == name) is not { } platform)
            return NotFound($"The CLI is not built for this platform. It is built for {string.Join(", ", CliPlatforms.All)}.");
        if (files.Find(platform) is { } file)
            return await SendAsync(context, file, name, files);
        return NotFound(
            $"This server has no CLI for {platform}. Ask an operator to copy the release file "
            + $"{CliPlatforms.ReleaseName(platform, CliFiles.Version)} to {CliFiles.OperatorFolder}/ in the server's working directory.");
    }

    /// <summary>A range always refers to the uncompressed file, because a client resumes after the bytes that it has stored.</summary>
    private static async Task<IResult> SendAsync(HttpContext context, FileInfo file, string name, CliFiles files)
    {
        context.Response.Headers.Vary = "Accept-Encoding";
        var asked = context.Request.GetTypedHeaders();
        var wantsGzip = asked.Range is null && asked.AcceptEncoding.Any(coding => coding.Value == "gzip" && coding.Quality != 0);
        if (!wantsGzip || await files.FindCompressedAsync(file) is not { } compressed)
            return Results.File(file.FullName, Binary, name, enableRangeProcessing: true);
        context.Response.Headers.ContentEncoding = "gzip";
        return Results.File(compressed.FullName, Binary, name);
    }

    /// <summary>The body is plain text, because the install script prints it.</summary>
    private static IResult NotFound(string remedy) => Results.Text(remedy + "\n", PlainText, statusCode: StatusCodes.Status404NotFound);

    /// <summary>An upgrade changes the files but not their URLs.</summary>
    private static ValueTask<object?> RequireRevalidation(EndpointFilterInvocationContext invocation, EndpointFilterDelegate next)
    {
        invocation.HttpContext.Response.Headers.CacheControl = "no-cache";
        return next(invocation);
    }
}
