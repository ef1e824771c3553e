using System.Text.Json;

namespace Approvals.Testing;

/// <summary>A context from display.json or shown.json, with the text that approvers must see and must never see.</summary>
public sealed record DisplayCase(string Name, JsonElement Context, JsonElement? Highlights, IReadOnlyList<string> Shows, IReadOnlyList<string> Never)
{
    public string? Description { get; init; }

    /// <summary>Text that must be wherever Approve is offered, but can be one click away on the request page.</summary>
    public IReadOnlyList<string>? MessageShows { get; init; }

    public static IReadOnlyList<DisplayCase> All { get; } = [.. Read("display.json"), .. Read("shown.json")];

    public static DisplayCase Named(string name) => All.Single(item => item.Name == name);

    private static List<DisplayCase> Read(string file)
    {
        using var stream = typeof(DisplayCase).Assembly.GetManifestResourceStream(file)!;
        return JsonSerializer.Deserialize<List<DisplayCase>>(stream, JsonSerializerOptions.Web)!;
    }
}
