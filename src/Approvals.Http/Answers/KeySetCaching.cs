namespace Approvals.Http.Answers;

/// <summary>The caching headers of responses that publish signing keys.</summary>
public static class KeySetCaching
{
    /// <summary>Lets clients keep the answer with the keys much shorter than the time for which a new key is published before it signs.</summary>
    public static void AllowCaching(HttpResponse response)
    {
        response.Headers.CacheControl = "public, max-age=300";
        // Only answers to a listed origin have CORS headers, and its pages could not read the cached answer to another request.
        response.Headers.Vary = "Origin";
    }
}
