using Approvals.Domain.Inputs;

namespace Approvals.Domain.Tests.Inputs;

public sealed class TypedNumberTests
{
    [Theory]
    [InlineData("1,249.50", "1249.50")]
    [InlineData("1249,50", "1249.50")]
    [InlineData("1.249,50", "1249.50")]
    [InlineData("1 249,50", "1249.50")]
    [InlineData("1\u202f249,50 €", "1249.50")]
    [InlineData("1'249.50", "1249.50")]
    [InlineData("1’249.50", "1249.50")]
    [InlineData("€1,249.50", "1249.50")]
    [InlineData("eur 1249.50", "1249.50")]
    [InlineData("-€5", "-5")]
    [InlineData("€ -5", "-5")]
    [InlineData("+007", "7")]
    [InlineData(",5", "0.5")]
    [InlineData("0,125", "0.125")]
    [InlineData("1249,500", "1249.500")]
    [InlineData("1 249", "1249")]
    [InlineData("1.249.000", "1249000")]
    [InlineData("1,24,950", "124950")]
    [InlineData("1e3", "1e3")]
    [InlineData("12,345,678,901,234,567,890.12", "12345678901234567890.12")]
    public void Amount_keeps_every_digit(string typed, string number) => TypedNumber.Read(typed, "EUR").Number.ShouldBe(number);

    [Theory]
    [InlineData("1,249")]
    [InlineData("1.249 €")]
    public void One_separator_before_three_digits_is_ambiguous(string typed)
    {
        var read = TypedNumber.Read(typed, "EUR");

        read.Number.ShouldBeNull();
        read.Readings.ShouldBe(["1249", "1.249"], ignoreOrder: true);
    }

    [Theory]
    [InlineData("")]
    [InlineData(".")]
    [InlineData("€")]
    [InlineData("$5")]
    [InlineData("5 USD")]
    [InlineData("5k")]
    [InlineData("--5")]
    [InlineData("5-")]
    [InlineData("12 50")]
    [InlineData("1,2,3")]
    [InlineData("1.249.50")]
    [InlineData("1,24.50")]
    [InlineData("EUR.50")]
    [InlineData("NaN")]
    [InlineData("1e999")]
    [InlineData("٥")]
    public void Other_text_is_not_guessed(string typed) => TypedNumber.Read(typed, "EUR").Readings.ShouldBeEmpty();
}
