using System.Security.Cryptography;
using System.Text;
using Approvals.Web.Facts;

namespace Approvals.Web.ConfirmLinks;

/// <summary>
/// The style sheet of the confirmation page. It is part of the page, because the page must work without any other file. The Content-Security-Policy
/// allows it by its digest.
/// </summary>
public static class ConfirmLinkStyle
{
    public static string Css { get; } = FactsStyle.For(":root") + """
        *{box-sizing:border-box}
        body{margin:0;padding:var(--s6) var(--s4);background:var(--ground);color:var(--ink);
        font:var(--text-l)/1.5 var(--font)}
        main{max-width:560px;margin:0 auto;padding:var(--s6);
        background:var(--surface);border:1px solid var(--line);border-radius:var(--round-l)}
        h1{margin:0 0 var(--s3);font-size:var(--text-xl);line-height:1.3;overflow-wrap:anywhere}
        p{margin:0 0 var(--s4);overflow-wrap:anywhere}
        a{color:var(--accent)}
        .soft{color:var(--ink-soft);font-size:var(--text-m)}
        .fault{color:var(--bad);font-weight:var(--bold)}
        .words{white-space:pre-line}
        .text{margin:0 0 var(--s4);overflow-wrap:anywhere}
        .text:has(+.fold[open]){display:none}
        .text :is(h2,h3,h4,h5,h6){margin:0 0 var(--s2);font-size:var(--text-l)}
        .text pre{white-space:pre-wrap}
        .text table{display:block;overflow-x:auto}
        .text :is(td,th){padding:2px 12px 2px 0;text-align:start;vertical-align:top}
        .fold{margin:0 0 var(--s4)}
        summary{margin:0 0 var(--s2);color:var(--ink-soft);font-size:var(--text-m)}
        .brief,.verified,.verified-warnings,main>.value-list,main>.plain-artifact{margin:0 0 var(--s4)}
        .hidden-character{padding:0 .3em;border:1px dashed currentcolor;border-radius:4px;font-family:ui-monospace,monospace;font-size:.85em;direction:ltr;unicode-bidi:isolate}
        label{display:block;margin:0 0 var(--s1);font-size:var(--text-m);color:var(--ink-soft)}
        .earlier-inputs p{margin:0;font-size:var(--text-m);color:var(--ink-soft)}
        .earlier-inputs ul{margin:0 0 var(--s4);padding:0;list-style:none;font-weight:var(--bold);overflow-wrap:anywhere}
        .yes-or-no{display:flex;gap:0 24px;min-width:0;margin:0 0 var(--s3);padding:0;border:0}
        .yes-or-no legend{padding:0;font-size:var(--text-m);color:var(--ink-soft);overflow-wrap:anywhere}
        .yes-or-no label{display:flex;align-items:center;gap:8px;min-height:40px;margin:0;font-size:var(--text-l);color:inherit}
        .yes-or-no input{width:18px;height:18px;margin:0}
        textarea{width:100%;min-height:72px;margin:0 0 var(--s4);padding:var(--s2) var(--s3);font:inherit;color:inherit;
        background:var(--surface);border:1px solid var(--line-strong);border-radius:var(--round-s)}
        button,.go{display:inline-block;margin:0 var(--s2) var(--s2) 0;padding:var(--s3) var(--s5);
        font:inherit;font-weight:var(--bold);border-radius:var(--round-s);border:1px solid transparent;cursor:pointer;text-decoration:none}
        .yes{background:var(--good-fill);color:var(--on-fill)}
        .no{background:var(--bad-fill);color:var(--on-fill)}
        .go{background:var(--accent-fill);color:var(--on-fill)}
        .quiet{background:transparent;color:var(--ink);border-color:var(--line-button)}
        button:focus-visible,textarea:focus-visible,a:focus-visible{outline:3px solid var(--accent);outline-offset:2px}
        @media(max-width:480px){main{padding:var(--s5) var(--s4)}button,.go{display:block;width:100%;text-align:center}}
        """;

    /// <summary>The digest of the style sheet as a source for the Content-Security-Policy.</summary>
    public static string Source { get; } = "sha256-" + Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(Css)));
}
