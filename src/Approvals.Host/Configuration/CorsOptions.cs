namespace Approvals.Host.Configuration;

/// <summary>The section <c>Cors</c>.</summary>
public sealed class CorsOptions
{
    /// <summary>Origins whose pages may call the API, such as <c>https://portal.example.com</c>.</summary>
    public IReadOnlyList<string> Origins { get; init; } = [];

    public static CorsOptions Read(SectionReader section)
    {
        var options = new CorsOptions { Origins = section.List(nameof(Origins)) };
        foreach (var origin in options.Origins.Where(origin => !IsOrigin(origin)))
            section.AddInvalidValue(nameof(Origins), origin, "an origin such as https://portal.example.com, with no path or trailing slash");
        return options;
    }

    private static bool IsOrigin(string text) =>
        Uri.TryCreate(text, UriKind.Absolute, out var url) && url.Scheme is "http" or "https" && url.GetLeftPart(UriPartial.Authority) == text;
}
