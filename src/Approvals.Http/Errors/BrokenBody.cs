namespace Approvals.Http.Errors;

/// <summary>Handles a body that ends too early, most often because the client has disconnected.</summary>
public static class BrokenBody
{
    /// <summary>Antiforgery reads the form and wraps the exception of that read, so the inner exceptions are checked too.</summary>
    public static bool IsCauseOf(Exception? failure) => failure switch
    {
        BadHttpRequestException { StatusCode: StatusCodes.Status400BadRequest } => true,
        null => false,
        _ => IsCauseOf(failure.InnerException),
    };

    /// <summary>
    /// Answers, in case the client is still there, and closes the connection with the answer. The server is still reading the body. If it looked for
    /// the next request on the same connection, it would fail with "Reading is already in progress" and log that.
    /// </summary>
    public static async Task CloseAsync(HttpContext context, Problem problem)
    {
        var response = context.Response;
        if (response.HasStarted)
        {
            context.Abort();
            return;
        }

        if (HttpProtocol.IsHttp11(context.Request.Protocol))
            response.Headers.Connection = "close";
        try
        {
            await problem.ExecuteAsync(context);
        }
        catch (OperationCanceledException) when (context.RequestAborted.IsCancellationRequested)
        {
            // The headers of the answer close the connection, so they are written even if nobody reads them.
            if (!response.HasStarted)
                await response.StartAsync(CancellationToken.None);
        }
    }
}
