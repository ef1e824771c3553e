using System.Text;
using System.Text.Json;
using Approvals.Domain.Json;

namespace Approvals.Domain.Tests.Json;

public sealed class WholeNumberTests
{
    [Theory]
    [InlineData("0", 0L)]
    [InlineData("-0", 0L)]
    [InlineData("0.0", 0L)]
    [InlineData("0e9", 0L)]
    [InlineData("2.0", 2L)]
    [InlineData("1800000.0", 1_800_000L)]
    [InlineData("1e3", 1_000L)]
    [InlineData("1E+3", 1_000L)]
    [InlineData("1.5e1", 15L)]
    [InlineData("20e-1", 2L)]
    [InlineData("-7.000", -7L)]
    [InlineData("1200.00e-2", 12L)]
    [InlineData("9223372036854775807", long.MaxValue)]
    [InlineData("9223372036854775807.0", long.MaxValue)]
    [InlineData("-9223372036854775808.0", long.MinValue)]
    public void Number_without_a_fraction_is_read_in_every_notation(string text, long value) => Read(text).ShouldBe(value);

    [Theory]
    [InlineData("1.5")]
    [InlineData("0.1")]
    [InlineData("15e-1")]
    [InlineData("1e-1")]
    [InlineData("1800000.0000000000000000001")]
    [InlineData("9223372036854775808")]
    [InlineData("9223372036854775808.0")]
    [InlineData("1e19")]
    [InlineData("1e2147483647")]
    [InlineData("1e99999999999")]
    [InlineData("\"1\"")]
    [InlineData("true")]
    [InlineData("null")]
    public void Value_that_is_not_a_whole_number_is_refused_and_not_rounded(string text) => Read(text).ShouldBeNull();

    [Fact]
    public void Whole_number_is_read_with_any_number_of_zeros()
    {
        Read("7." + new string('0', 1000)).ShouldBe(7L);
        Read("7" + new string('0', 1000) + "e-1000").ShouldBe(7L);
    }

    [Theory]
    [InlineData("2147483647", int.MaxValue)]
    [InlineData("2147483647.0", int.MaxValue)]
    [InlineData("-2147483648", int.MinValue)]
    [InlineData("20e-1", 2)]
    public void Number_of_32_bits_is_read_in_every_notation(string text, int value) =>
        JsonSerializer.Deserialize<int>(text, OptionsWith(new WholeInt32JsonConverter())).ShouldBe(value);

    [Theory]
    [InlineData("2147483648")]
    [InlineData("-2147483649")]
    [InlineData("1e18")]
    [InlineData("1.5")]
    [InlineData("\"1\"")]
    public void Value_that_is_not_a_whole_number_of_32_bits_is_refused(string text) =>
        Should.Throw<JsonException>(() => JsonSerializer.Deserialize<int>(text, OptionsWith(new WholeInt32JsonConverter())));

    private static long? Read(string text)
    {
        var reader = new Utf8JsonReader(Encoding.UTF8.GetBytes(text));
        reader.Read();
        return WholeNumber.TryRead(ref reader, out var value) ? value : null;
    }
}
