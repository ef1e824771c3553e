using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Tests.Preferences;

public sealed class PersonalPreferencesTests
{
    private static readonly string[] Known = ["slack", "email"];
    private static readonly Principal Self = Principal.User("zoë@example.com");
    private static readonly DateTimeOffset Monday = new(2026, 12, 21, 8, 0, 0, TimeSpan.Zero);

    [Fact]
    public void Channels_are_set_per_event_and_other_events_use_the_channels_of_the_request()
    {
        var preferences = WithChannels(("stageOpened", ["email"]), ("commented", []));
        preferences.ChannelsFor(NotificationKind.StageOpened).ShouldBe(["email"]);
        preferences.ChannelsFor(NotificationKind.Commented).ShouldBe([]);
        preferences.ChannelsFor(NotificationKind.Decided).ShouldBeNull();
        Errors(preferences).ShouldBeEmpty();
    }

    [Fact]
    public void Unknown_events_and_channels_and_repeats_are_refused()
    {
        Errors(WithChannels(("StageOpened", ["email"]))).ShouldBe(["channels.StageOpened"]);
        Errors(WithChannels(("decided", ["pigeon"]))).ShouldBe(["channels.decided"]);
        Errors(WithChannels(("decided", ["email", "email"]))).ShouldBe(["channels.decided"]);
        Errors(WithChannels(("decided", null!))).ShouldBe(["channels.decided"]);
        Errors(WithChannels(("decided", [null!]))).ShouldBe(["channels.decided"]);
    }

    [Fact]
    public void Out_of_office_delegate_is_active_from_the_start_until_before_the_end()
    {
        var period = new OutOfOfficePeriod(Monday, Monday.AddDays(1), "user:Ben@example.com");
        period.DelegateAt(Monday.AddTicks(-1)).ShouldBeNull();
        period.DelegateAt(Monday).ShouldBe(Principal.User("ben@example.com"));
        period.DelegateAt(Monday.AddDays(1)).ShouldBeNull();
    }

    [Fact]
    public void Out_of_office_without_a_start_is_refused() =>
        Errors(new PersonalPreferences(OutOfOffice: new OutOfOfficePeriod(null, Monday, "user:ben"))).ShouldBe(["outOfOffice.from"]);

    [Fact]
    public void Out_of_office_without_an_end_or_with_a_group_as_delegate_is_refused()
    {
        Errors(new PersonalPreferences(OutOfOffice: new OutOfOfficePeriod(Monday, null, "user:ben"))).ShouldBe(["outOfOffice.to"]);
        Errors(new PersonalPreferences(OutOfOffice: new OutOfOfficePeriod(Monday, Monday, "user:ben"))).ShouldBe(["outOfOffice.to"]);
        Errors(new PersonalPreferences(OutOfOffice: new OutOfOfficePeriod(Monday, Monday.AddDays(1), "group:ops"))).ShouldBe(["outOfOffice.delegate"]);
    }

    [Theory]
    [InlineData("user:zoë@example.com")]
    [InlineData("user:ZOË@example.com")]
    [InlineData("USER:Zoë@Example.COM")]
    [InlineData("user:zoe\u0308@example.com")]
    [InlineData("user:ZOE\u0308@EXAMPLE.COM")]
    public void Out_of_office_delegate_may_not_be_the_same_person_in_any_spelling(string self) =>
        Errors(new PersonalPreferences(OutOfOffice: new OutOfOfficePeriod(Monday, Monday.AddDays(1), self))).ShouldBe(["outOfOffice.delegate"]);

    [Theory]
    [InlineData("service:zoë@example.com")]
    [InlineData("group:zoë@example.com")]
    [InlineData("zoe@example.com")]
    [InlineData("user:")]
    [InlineData("")]
    [InlineData(null)]
    public void Out_of_office_delegate_must_be_a_user(string? name) =>
        Errors(new PersonalPreferences(OutOfOffice: new OutOfOfficePeriod(Monday, Monday.AddDays(1), name))).ShouldBe(["outOfOffice.delegate"]);

    [Fact]
    public void Out_of_office_is_stored_with_a_normalized_name_and_whole_milliseconds()
    {
        var kept = new PersonalPreferences(OutOfOffice: new OutOfOfficePeriod(Monday.AddTicks(12_345), Monday.AddDays(1), "user:ZOE\u0308@Example.com")).Normalized();
        kept.OutOfOffice.ShouldBe(new OutOfOfficePeriod(Monday.AddMilliseconds(1), Monday.AddDays(1), "user:zoë@example.com"));
        new PersonalPreferences(OutOfOffice: new OutOfOfficePeriod(Monday, null, "nobody")).Normalized().OutOfOffice!.Delegate.ShouldBe("nobody");
    }

    [Fact]
    public void Time_zone_can_be_set_without_quiet_hours()
    {
        Errors(new PersonalPreferences(TimeZone: "Europe/Berlin")).ShouldBeEmpty();
        Errors(new PersonalPreferences(TimeZone: "europe/berlin")).ShouldBe(["timeZone"]);
        Errors(new PersonalPreferences(TimeZone: "")).ShouldBe(["timeZone"]);
    }

    [Fact]
    public void Quiet_hours_without_a_time_zone_are_in_the_time_zone_of_the_person()
    {
        new PersonalPreferences(TimeZone: "Europe/Berlin", QuietHours: new QuietHours("22:00", "07:00", null)).Normalized().QuietHours!.TimeZone.ShouldBe("Europe/Berlin");
        new PersonalPreferences(TimeZone: "Europe/Berlin", QuietHours: new QuietHours("22:00", "07:00", "UTC")).Normalized().QuietHours!.TimeZone.ShouldBe("UTC");
        Errors(new PersonalPreferences(QuietHours: new QuietHours("22:00", "07:00", null)).Normalized()).ShouldBe(["quietHours.timeZone"]);
    }

    private static PersonalPreferences WithChannels(params (string Event, IReadOnlyList<string> Channels)[] chosen) =>
        new(chosen.ToDictionary(entry => entry.Event, entry => entry.Channels));

    private static IEnumerable<string> Errors(PersonalPreferences preferences)
    {
        var errors = new ValidationErrors();
        preferences.Check(errors, Known, Self);
        return errors.ToErrors().Keys;
    }
}
