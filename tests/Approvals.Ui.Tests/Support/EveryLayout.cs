using Microsoft.Playwright;

namespace Approvals.Ui.Tests.Support;

internal static class EveryLayout
{
    private static readonly (int Width, ColorScheme Theme)[] Layouts =
        [(390, ColorScheme.Dark), (390, ColorScheme.Light), (1280, ColorScheme.Dark), (1280, ColorScheme.Light)];

    /// <summary>
    /// Checks the accessibility and width of a page on a phone and a desktop, in both themes. Also saves screenshots if
    /// <c>APPROVALS_SCREENSHOTS</c> names a directory.
    /// </summary>
    public static async Task<List<string>> FaultsInEveryLayoutAsync(this IPage page, string name)
    {
        var faults = new List<string>();
        await page.WaitForLoadStateAsync();
        foreach (var (width, theme) in Layouts)
        {
            await page.SetViewportSizeAsync(width, 800);
            await page.EmulateMediaAsync(new() { ColorScheme = theme, ReducedMotion = ReducedMotion.Reduce });
            faults.AddRange((await page.ViolationsAsync()).Select(violation => $"{name}, {width}, {theme}: {violation}"));
            if (await page.EvaluateAsync<bool>("document.documentElement.scrollWidth > innerWidth"))
                faults.Add($"{name} is wider than {width} pixels");
            if (Environment.GetEnvironmentVariable("APPROVALS_SCREENSHOTS") is { } directory)
                await page.ScreenshotAsync(new() { Path = Path.Combine(directory, $"{name}-{width}-{theme}.png"), FullPage = true });
        }

        return faults;
    }
}
