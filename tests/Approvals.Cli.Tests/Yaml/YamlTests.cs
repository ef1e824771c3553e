using Approvals.Cli.Yaml;
using YamlDotNet.Core;

namespace Approvals.Cli.Tests.Yaml;

public sealed class YamlTests
{
    [Theory]
    [InlineData(".5", "0.5")]
    [InlineData("-.5e3", "-0.5e3")]
    [InlineData("+5", "5")]
    [InlineData("5.", "5")]
    [InlineData("+1.50E+3", "1.50E+3")]
    [InlineData("0", "0")]
    [InlineData("0x10", "16")]
    [InlineData("0xFFFFffffFFFFffff", "18446744073709551615")]
    [InlineData("0o17", "15")]
    [InlineData("'10_000'", "\"10_000\"")]
    [InlineData("\"007\"", "\"007\"")]
    [InlineData("1.2.3", "\"1.2.3\"")]
    [InlineData("00:30:00", "\"00:30:00\"")]
    [InlineData("2026-01-31", "\"2026-01-31\"")]
    [InlineData("30s", "\"30s\"")]
    [InlineData(".", "\".\"")]
    public void Scalar_follows_the_core_schema(string yaml, string json) =>
        YamlToJson.Convert($"value: {yaml}").ShouldBe($$"""{"value":{{json}}}""");

    [Theory]
    [InlineData("+4915112345678")]
    [InlineData("0x52908400")]
    [InlineData("0o17")]
    [InlineData("1.")]
    public void Number_that_would_lose_its_text_in_an_equality_needs_quotes(string yaml)
    {
        var fault = Should.Throw<YamlException>(() => YamlToJson.Convert($"path: /to\nop: in\nvalue: [1, {yaml}]\n"));

        fault.Message.ShouldStartWith($"{yaml} would be compared as the number");
        fault.Message.ShouldContain("Use quotes");
        YamlToJson.Convert($"op: in\nvalue: ['{yaml}']").ShouldContain("[\"");
        YamlToJson.Convert($"op: gt\nvalue: {yaml}").ShouldNotEndWith("\"}");
    }

    [Theory]
    [InlineData("10_000")]
    [InlineData("1_000.5")]
    [InlineData("007")]
    [InlineData("-010")]
    [InlineData("0b101")]
    [InlineData("0X10")]
    [InlineData("-0x10")]
    [InlineData("0x52908400098527886E0F7030069857D2E4169EE7")]
    [InlineData(".inf")]
    [InlineData("-.INF")]
    [InlineData(".nan")]
    public void Ambiguous_or_infinite_number_is_refused_with_its_line(string yaml)
    {
        var fault = Should.Throw<YamlException>(() => YamlToJson.Convert($"path: /amount\nop: gt\nvalue: {yaml}\n"));

        fault.Start.Line.ShouldBe(3);
        fault.Message.ShouldStartWith($"{yaml} is ");
        fault.Message.ShouldContain("use quotes");
    }

    [Theory]
    [InlineData("{<<: *a, z: 3}", """{"x":1,"y":1,"z":3}""")]
    [InlineData("{<<: *a, x: 3}", """{"x":3,"y":1}""")]
    [InlineData("{x: 3, <<: *a}", """{"x":3,"y":1}""")]
    [InlineData("{<<: *b}", """{"x":1,"y":2}""")]
    [InlineData("{<<: [*a, *b]}", """{"x":1,"y":1}""")]
    [InlineData("{<<: [*b, *a]}", """{"x":1,"y":2}""")]
    [InlineData("{'<<': 1}", """{"\u003C\u003C":1}""")]
    public void Merge_key_adds_the_keys_that_the_mapping_lacks(string yaml, string json) =>
        YamlToJson.Convert($"- &a {{x: 1, y: 1}}\n- &b {{<<: *a, y: 2}}\n- {yaml}\n").ShouldEndWith($",{json}]");

    [Theory]
    [InlineData("a: 1\n<<: 5\n", "A merge key (<<) requires a mapping")]
    [InlineData("a: 1\n<<: [[]]\n", "A merge key (<<) requires a mapping")]
    [InlineData("a: &a\n  <<: *a\n", "nested too deeply")]
    [InlineData("a: 1\nb: *missing\n", "The anchor &missing must be defined")]
    public void Invalid_merge_or_alias_is_refused_with_its_line(string yaml, string message)
    {
        var fault = Should.Throw<YamlException>(() => YamlToJson.Convert(yaml));

        fault.Start.Line.ShouldBe(2);
        fault.Message.ShouldContain(message);
    }

    [Theory]
    [InlineData("[ALIASES]")]
    [InlineData("{<<: [ALIASES]}")]
    [InlineData("{[ALIASES]: 1}")]
    public void Nine_levels_of_nine_aliases_are_refused_with_the_limit(string level)
    {
        var lines = Enumerable.Range(1, 9).Select(index =>
        {
            var aliases = string.Join(", ", Enumerable.Repeat($"*a{index - 1}", 9));
            return $"- &a{index} {level.Replace("ALIASES", aliases, StringComparison.Ordinal)}";
        });

        var fault = Should.Throw<YamlException>(() => YamlToJson.Convert(string.Join('\n', lines.Prepend("- &a0 {x: 1}"))));

        fault.Message.ShouldBe("Aliases expand to more than the limit of 4,000,000 characters.");
    }

    [Fact]
    public void Deep_nesting_is_refused_before_it_overflows_the_stack()
    {
        var yaml = string.Concat(Enumerable.Repeat("- ", 100_000)) + "x";

        Should.Throw<YamlException>(() => YamlToJson.Convert(yaml)).Message.ShouldBe(YamlLimits.TooDeep);
    }
}
