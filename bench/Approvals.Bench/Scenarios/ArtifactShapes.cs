using System.Globalization;
using System.Text;
using System.Text.Json;

namespace Approvals.Bench.Scenarios;

/// <summary>Ordinary and worst-case contexts for the artifact readers. The members <c>before</c> and <c>after</c> are a highlighted pair.</summary>
internal static class ArtifactShapes
{
    private const string Secret = "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\ndata:\n";

    /// <summary>Each function returns a context with the given number of repeated parts. In a part, <c>§</c> becomes its number.</summary>
    public static IReadOnlyList<(string Name, Func<int, string> Context)> All { get; } =
    [
        ("plan", n => Plan(n, """{"address":"aws_instance.web§","change":{"actions":["update"],"before":{"type":"small","ports":[80]},"after":{"type":"large","ports":[80,443]}}}""")),
        ("plan, many secrets", n => Plan(n, """{"address":"a.b§","change":{"actions":["create"],"after":{"p":"password§","url":"db/password§"},"after_sensitive":{"p":true}}}""")),
        ("plan, long list", n => Plan(1, Update($"[{List(n, "§")}]", $"[{List(n, "-§")}]"))),
        ("plan, long key with many children", n => Plan(1, Update("null", $"{{\"{Repeat(n, "key")}\":[{List(n, "1")}]}}"))),
        ("plans in plans", n => Repeat(14, """{"format_version":"1.2","values":""") + $"[{List(n, """{"sensitive":true,"value":"password§"}""")}]" + Repeat(14, "}")),
        ("diff", n => Text(Repeat(n, "diff --git a/f§ b/f§\n--- a/f§\n+++ b/f§\n@@ -1,2 +1,2 @@\n same\n-old\n+new\n"))),
        ("diff, tiny lines", n => Text($"--- a\n+++ b\n@@ -1,{n} +1,{n} @@\n" + Repeat(n, "-\n+\n"))),
        ("diff of a Secret", n => Text($"--- a\n+++ b\n@@ -0,0 +1,{n + 2} @@\n+kind: Secret\n+data:\n" + Repeat(n, "+  k§: v§\n"))),
        ("manifest", n => Text(Repeat(n, "---\napiVersion: v1\nkind: Pod\nmetadata:\n  name: web§\nspec:\n  containers:\n    - image: web:§\n"))),
        ("manifest, many secrets", n => Text(Secret + Repeat(n, "  k§: v§\n"))),
        ("manifest, deep nesting", n => Text(Secret + Repeat(n, $"  k§: {Repeat(50, "[")}{Repeat(50, "]")}\n"))),
        ("manifest, unclosed brackets", n => Text(Secret + "  k: " + Repeat(n, "["))),
        ("manifest, alias bomb", n => Text("apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec:\n  a: &a {}\n" + Repeat(n, "  k§: &a {x: *a, y: *a}\n"))),
        ("SQL", n => Text(Repeat(n, "-- step §\nALTER TABLE t§ ADD c text DEFAULT 'x';\n"))),
        ("SQL, unfinished statements", n => Text("--\n" + Repeat(n, "select x\n"))),
        ("SQL, unclosed comments", n => Text("DROP " + Repeat(n, "/*'"))),
        ("tool call, edit", n => Call($"\"old_string\":{Quote(Repeat(n, "old §\nsame\n"))},\"new_string\":{Quote(Repeat(n, "new §\nsame\n"))}")),
        ("tool call, many edits", n => Call($"\"edits\":[{List(n, """{"old_string":"a§","new_string":"b"}""")}]")),
        ("tool call, many arguments", n => Call(List(n, "\"a§\":1"))),
        ("pair of lists", n => $"{{\"before\":[{List(n, "§")}],\"after\":[{List(n, "-§")}]}}"),
        ("pair of objects", n => $"{{\"before\":{{{List(n, "\"k§\":[1,2]")}}},\"after\":{{{List(n, "\"k§\":[2,3]")}}}}}"),
        ("pair, deep nesting", n => $"{{\"before\":{Nested(List(n, "[1]"))},\"after\":{Nested(List(n, "[2]"))}}}"),
        ("many tiny values", n => $"{{{List(n, "\"§\":1")}}}"),
        ("many tiny objects", n => $"{{\"a\":[{List(n, "{}")}]}}"),
        ("many invalid documents", n => $"{{\"a\":[{List(n, "\"[Secret\"")}]}}"),
        ("long key with many children", n => $"{{\"{Repeat(n, "key")}\":[{List(n, "[1]")}]}}"),
        ("many credentials", n => Text(Repeat(n, "postgres://app:p§@db "))),
        ("unfinished URLs", n => Text(Repeat(n, $"a://{Repeat(99, "b")}:{Repeat(254, "c")} "))),
        ("unfinished tokens", n => Text(Repeat(n, "eyJaaaaaaaa.sk-"))),
        ("unfinished private keys", n => Text(Repeat(n, $"-----BEGIN PRIVATE KEY-----{Repeat(160, " ")}"))),
    ];

    private static string Plan(int count, string change) => $"{{\"plan\":{{\"format_version\":\"1.2\",\"resource_changes\":[{List(count, change)}]}}}}";

    private static string Update(string before, string after) => $"{{\"address\":\"a.b\",\"change\":{{\"actions\":[\"update\"],\"before\":{before},\"after\":{after}}}}}";

    private static string Call(string arguments) => $"{{\"toolCall\":{{\"name\":\"Edit\",\"arguments\":{{{arguments}}}}}}}";

    private static string Nested(string items) => Repeat(28, "[") + items + Repeat(28, "]");

    private static string Text(string text) => $"{{\"value\":{Quote(text)}}}";

    private static string Quote(string text) => $"\"{JsonEncodedText.Encode(text, System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping)}\"";

    private static string List(int count, string part) => Repeat(count, part + ",")[..^1];

    /// <summary>All numbers have five digits, so that a part has the same size in a small and a large context.</summary>
    private static string Repeat(int count, string part)
    {
        var text = new StringBuilder();
        for (var index = 0; index < count; index++)
            text.Append(part.Replace("§", (10_000 + index).ToString(CultureInfo.InvariantCulture), StringComparison.Ordinal));
        return text.ToString();
    }
}
