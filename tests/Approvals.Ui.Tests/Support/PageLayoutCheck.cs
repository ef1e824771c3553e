namespace Approvals.Ui.Tests.Support;

/// <summary>Finds horizontal scrolling, overlapping controls and cut warnings on an open page.</summary>
internal static class PageLayoutCheck
{
    private static readonly int[] Widths = [320, 390, 768, 1024, 1280, 1920];

    private static readonly string Script = Read();

    public static async Task<IReadOnlyList<string>> LayoutFaultsAsync(this Person person, string where)
    {
        var faults = new List<string>();
        foreach (var width in Widths)
        {
            await person.Page.SetViewportSizeAsync(width, 800);
            var found = await person.Page.EvaluateAsync<string[]>(Script);
            faults.AddRange(found.Take(5).Select(fault => $"{where} at {width}: {fault}"));
        }

        await person.Page.SetViewportSizeAsync(1280, 800);
        return faults;
    }

    private static string Read()
    {
        using var reader = new StreamReader(typeof(PageLayoutCheck).Assembly.GetManifestResourceStream("layout-faults.js")!);
        var functions = reader.ReadToEnd().Replace("export ", "", StringComparison.Ordinal);
        return $"async () => {{ {functions}; await document.fonts.ready; return layoutFaults(); }}";
    }
}
