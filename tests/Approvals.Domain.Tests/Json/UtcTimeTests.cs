using System.Text.Json;
using Approvals.Domain.Json;

namespace Approvals.Domain.Tests.Json;

public sealed class UtcTimeTests
{
    [Theory]
    [InlineData("2026-12-21T10:00:00", "2026-12-21T10:00:00.000Z")]
    [InlineData("2026-12-21T10:00:00Z", "2026-12-21T10:00:00.000Z")]
    [InlineData("2026-12-21T10:00:00.5+09:00", "2026-12-21T01:00:00.500Z")]
    public void Time_without_an_offset_is_in_UTC_whatever_the_time_zone_of_the_server_is(string text, string utc)
    {
        var zone = Environment.GetEnvironmentVariable("TZ");
        try
        {
            Environment.SetEnvironmentVariable("TZ", "Asia/Tokyo");
            TimeZoneInfo.ClearCachedData();
            var options = new JsonSerializerOptions { Converters = { new UtcJsonConverter() } };
            JsonSerializer.Serialize(JsonSerializer.Deserialize<DateTimeOffset>($"\"{text}\"", options), options).ShouldBe($"\"{utc}\"");
        }
        finally
        {
            Environment.SetEnvironmentVariable("TZ", zone);
            TimeZoneInfo.ClearCachedData();
        }
    }
}
