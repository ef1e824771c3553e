using System.Globalization;
using System.Text.Json.Nodes;

namespace Approvals.Host.Tests.Offers;

/// <summary>A random context and description in which every leaf is unique, so that a test can search any output for it.</summary>
internal sealed class RandomRequest
{
    public const string Password = "Tr0ub4dor";

    private static readonly string[] Decorations = ["", " <b>&amp;", " \"quoted\" \\", " 日本語 😀", " \u202e", "\tx", " *_`|", " [x](y)"];

    private readonly Random random;

    /// <param name="seed">Also selects the size, so that consecutive seeds include requests that fit everywhere and nowhere.</param>
    public RandomRequest(int seed)
    {
        random = new Random(seed);
        var size = seed % 6;
        foreach (var _ in Enumerable.Range(0, size switch { 0 => 1, 1 => 3, 2 => 12, 3 => 40, _ => random.Next(6) }))
            Context[Word()] = Value(depth: 0);
        foreach (var _ in Enumerable.Range(0, size == 4 ? random.Next(20, 400) : 0))
            Context[Word()] = Leaf();
        var paragraphs = size == 5 ? random.Next(20, 400) : random.Next(4);
        var isHuge = size == 5 && seed / 6 % 2 == 0;
        Description = string.Join("\n\n", Enumerable.Range(0, paragraphs).Select(_ => Paragraph()))
            + (isHuge ? new string('\n', 2) + "```" + new string('\n', 6_000) + Leaf() : "");
        if (random.Next(3) == 0)
            AddPair();
    }

    public JsonObject Context { get; } = [];

    public string Description { get; }

    public object[]? Highlights { get; private set; }

    public List<string> Leaves { get; } = [];

    public bool HasPassword { get; private set; }

    private string Word() => "w" + random.NextInt64(1L << 36, 1L << 37).ToString("x", CultureInfo.InvariantCulture);

    private string Leaf()
    {
        Leaves.Add(Word());
        return Leaves[^1];
    }

    private string Lines(int count) => string.Join('\n', Enumerable.Range(0, count).Select(_ => Decorated()));

    private string Decorated() => $"{Leaf()}{Decorations[random.Next(Decorations.Length)]} {Leaf()}";

    private JsonNode Value(int depth) => random.Next(depth < 2 ? 11 : 5) switch
    {
        0 or 1 => Leaf(),
        2 or 3 => Decorated(),
        4 => new JsonArray(Leaf(), Leaf()),
        5 => Lines(random.Next(2, 12)),
        6 => new JsonObject { ["command"] = $"rm -rf /srv/{Leaf()}" },
        7 => new JsonObject { [Word()] = Value(depth + 1), [Word()] = Value(depth + 1) },
        8 => new JsonArray([.. Enumerable.Range(0, random.Next(1, 5))
            .Select(_ => new JsonObject { ["id"] = Leaf(), ["to"] = Value(depth + 1) })]),
        9 => string.Join(' ', Enumerable.Range(0, random.Next(8, 40)).Select(_ => Leaf())),
        _ => Url(),
    };

    private string Url()
    {
        HasPassword = true;
        return $"postgres://app:{Password}@db/{Leaf()}";
    }

    private string Paragraph() => random.Next(12) switch
    {
        0 => $"[{Leaf()}](https://example.com/{Leaf()} \"{Leaf()}\")",
        1 => $"![{Leaf()}](https://example.com/{Leaf()}.png)",
        2 => $"<!-- {Leaf()} -->",
        3 => $"[{Word()}]: <{Leaf()}> ({Leaf()})",
        4 => $"```sh {Leaf()}\n{Leaf()}\n\n  {Leaf()}\n```",
        5 => $"[{Leaf()}](javascript:{Leaf()})",
        6 => $"| {Leaf()} | b |\n|---|---|\n| {Leaf()} | c | {Leaf()} |",
        7 => $"1. **{Leaf()}**\n2. ~~{Leaf()}~~\n   - [x] `{Leaf()}`",
        8 => $"> # {Leaf()}\n> https://example.com/{Leaf()} &amp; <details>{Leaf()}</details>",
        _ => Lines(2),
    };

    /// <summary>The difference of a pair leaves out its unchanged lines.</summary>
    private void AddPair()
    {
        var same = Lines(12);
        Context["old"] = $"{same}\n{Leaf()}";
        Context["new"] = $"{same}\n{Leaf()}";
        Highlights = [new { before = "/old", after = "/new" }];
    }
}
