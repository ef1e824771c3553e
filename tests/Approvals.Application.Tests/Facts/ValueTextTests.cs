using System.Text.Json;
using Approvals.Domain.Context;
using Approvals.Facts;

namespace Approvals.Application.Tests.Facts;

public sealed class ValueTextTests
{
    [Theory]
    [InlineData("2340", "EUR", "2,340 EUR")]
    [InlineData("12.5", "USD", "12.50 USD")]
    [InlineData("-1234567.891", null, "-1,234,567.891")]
    [InlineData("0.0234", "USD", "0.0234 USD")]
    [InlineData("123456789012345678901234.01", "EUR", "123,456,789,012,345,678,901,234.01 EUR")]
    [InlineData("1e3", "EUR", "1e3 EUR")]
    [InlineData("\"18400.00\"", "EUR", "18,400.00 EUR")]
    [InlineData("\"a lot\"", "EUR", null)]
    [InlineData("\"12,5\"", "EUR", null)]
    [InlineData("null", "EUR", null)]
    [InlineData("[5]", "EUR", null)]
    public void Money_keeps_every_digit(string value, string? currency, string? text) =>
        ValueFormats.Money(JsonElement.Parse(value), currency).ShouldBe(text);

    [Theory]
    [InlineData("1862904", "rows", "1,862,904")]
    [InlineData("2026", "since", "2026")]
    [InlineData("10418", "orderId", "10418")]
    [InlineData("27017", "server.port", "27017")]
    [InlineData("1e10", "rows", "1e10")]
    public void Number_is_grouped_unless_it_is_a_name(string number, string name, string text) =>
        ValueFormats.Number(number, name).ShouldBe(text);

    [Theory]
    [InlineData("14400000", "4 h")]
    [InlineData("5400001", "1 h 30 min 1 ms")]
    [InlineData("0", "0 s")]
    [InlineData("\"90s\"", "1 min 30 s")]
    [InlineData("\"PT1H30M\"", "1 h 30 min")]
    [InlineData("\"P2D\"", "2 days")]
    [InlineData("\"P1M\"", null)]
    [InlineData("\"soon\"", null)]
    [InlineData("-5", null)]
    [InlineData("1.5", null)]
    [InlineData("9223372036854775807", null)]
    [InlineData("\"P99999999999999999999D\"", null)]
    [InlineData("\"9999999999d\"", null)]
    public void Duration_has_all_its_parts(string value, string? text) => ValueText.Duration(JsonElement.Parse(value)).ShouldBe(text);

    [Theory]
    [InlineData("\"2027-01-05\"", "5 Jan 2027")]
    [InlineData("\"2027-02-30\"", null)]
    [InlineData("20270105", null)]
    public void Day_is_written_for_people(string value, string? text) => ValueFormats.Day(JsonElement.Parse(value)).ShouldBe(text);

    [Theory]
    [InlineData("\"2026-12-22T04:00:00Z\"", true)]
    [InlineData("\"2026-12-22T04:00:00.123+01:00\"", true)]
    [InlineData("\"2026-12-22T04:00:00\"", false)]
    [InlineData("\"2026-13-22T04:00:00Z\"", false)]
    public void Moment_needs_an_offset(string value, bool isMoment) => (ValueText.Moment(JsonElement.Parse(value)) is not null).ShouldBe(isMoment);
}
