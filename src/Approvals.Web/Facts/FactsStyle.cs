using Approvals.Web.Assets;

namespace Approvals.Web.Facts;

/// <summary>The style of <see cref="Brief"/> and <see cref="Changes"/> for pages without the style sheet of the service.</summary>
public static class FactsStyle
{
    /// <summary>What the parts take from the other style sheets.</summary>
    private const string Base = """
        .brief,.changes{color:var(--ink)}
        :is(.brief,.changes) :is(p,dl,dd,ul,pre){margin:0}
        :is(.brief,.changes) table{font:inherit;color:inherit;border-collapse:collapse}
        :is(.brief,.changes) :is(small,.muted){font-size:var(--text-s);color:var(--ink-soft);font-weight:400}
        :is(.brief,.changes) .sr{position:absolute;width:1px;height:1px;overflow:hidden;clip-path:inset(50%);white-space:nowrap}
        :is(.brief,.changes) a{color:var(--accent)}

        """;

    private static readonly string Tokens = Read("10-tokens.css");
    private static readonly string Facts = Read("58-offers.css") + Read("55-facts.css") + Read("56-artifacts.css");

    /// <param name="root">The selector of the element that has the colours and sizes: <c>:root</c>, or <c>:host</c> in a shadow tree.</param>
    public static string For(string root) => Tokens.Replace(":root", root, StringComparison.Ordinal) + Base + Facts;

    private static string Read(string name)
    {
        using var reader = new StreamReader(typeof(FactsStyle).Assembly.GetManifestResourceStream("ui/" + name)!);
        return StyleText.Compact(reader.ReadToEnd());
    }
}
