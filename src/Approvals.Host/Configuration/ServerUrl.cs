namespace Approvals.Host.Configuration;

/// <summary>The URL for links that the server prints, where no request shows how users reach it.</summary>
public static class ServerUrl
{
    /// <summary>The address that the documentation uses.</summary>
    public const string Fallback = "http://localhost:8080";

    /// <returns>The URL without a trailing slash, or null if there is neither a public URL nor a TCP address.</returns>
    public static string? Of(Uri? publicUrl, IEnumerable<string> listenAddresses) => publicUrl?.AbsoluteUri.TrimEnd('/') ?? listenAddresses
        .Select(BindingAddress.Parse)
        .Where(address => !address.IsUnixPipe && !address.IsNamedPipe)
        .Select(address => FormattableString.Invariant($"{address.Scheme}://{(address.Host is "+" or "*" or "0.0.0.0" or "[::]" ? "localhost" : address.Host)}:{address.Port}"))
        .FirstOrDefault();
}
