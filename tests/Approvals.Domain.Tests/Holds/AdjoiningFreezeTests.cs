using System.Collections;
using Approvals.Domain.Holds;
using static Approvals.Domain.Tests.Holds.HoldSteps;

namespace Approvals.Domain.Tests.Holds;

/// <summary>Every answer to "until when?" includes the freezes that follow without a gap.</summary>
public sealed class AdjoiningFreezeTests
{
    private static readonly Freeze Weekend =
        Holiday with { Id = Guid.NewGuid(), Reason = "Weekend", From = Holiday.Until!.Value, Until = Start.AddDays(2) };

    [Theory]
    [InlineData(-60, "Weekend", "Holiday; then Weekend")]
    [InlineData(0, "Weekend", "Holiday; then Weekend")]
    [InlineData(1, "Holiday", "Holiday")]
    public void Hold_names_the_active_freeze_and_ends_with_the_last_that_follows_without_a_gap(int gapMinutes, string last, string reason)
    {
        Freeze[] freezes = [Holiday, Weekend with { From = Weekend.From.AddMinutes(gapMinutes) }];
        var expected = new Hold(HoldKind.Freeze, reason, freezes.Single(freeze => freeze.Reason == last).Until, Ready: true);

        Given(During(freezes), Requested(), Approved(Ann)).CurrentView().Hold.ShouldBe(expected);
        Given(Requested(Request() with { ValidForMs = 600_000 }), Approved(Ann), During(freezes))
            .CurrentView().StartHold.ShouldBe(expected);
        new FreezeSet(1, freezes).EndOfScope(Holiday).ShouldBe(expected.Until);
    }

    [Theory]
    [InlineData(1, "Incident 1; Holiday")]
    [InlineData(4, "Incident 4; Incident 3; Incident 2; 2 more")]
    public void Longer_freeze_does_not_hide_a_newer_one(int count, string reason)
    {
        var longer = Holiday with { From = Start.AddDays(-1) };
        var incidents = Enumerable.Range(1, count).Select(number => longer with
        {
            Id = Guid.NewGuid(),
            Reason = $"Incident {number}",
            From = longer.From.AddHours(number),
            Until = Start.AddHours(1),
        });

        Given(During([longer, .. incidents]), Requested()).CurrentView().Hold
            .ShouldBe(new Hold(HoldKind.Freeze, reason, Holiday.Until, Ready: false));
    }

    [Fact]
    public void Long_chain_is_followed_in_any_order_and_in_a_few_passes_if_it_is_sorted()
    {
        var chain = Enumerable.Range(1, 200)
            .Select(hour => Holiday with { Id = Guid.NewGuid(), From = Start.AddHours(hour), Until = Start.AddHours(hour + 1) })
            .ToList();
        var sorted = new CountedFreezes(chain);

        new FreezeSet(1, sorted).EndOfScope(chain[0]).ShouldBe(chain[^1].Until);
        new FreezeSet(1, [.. chain.AsEnumerable().Reverse()]).EndOfScope(chain[0]).ShouldBe(chain[^1].Until);
        sorted.Passes.ShouldBeLessThan(20);
    }

    [Fact]
    public void Freeze_of_another_policy_does_not_extend_the_hold() =>
        Given(During(Holiday, Weekend with { Policies = ["other"] }), Requested()).CurrentView().Hold!.Until.ShouldBe(Holiday.Until);

    [Fact]
    public void Start_time_within_the_following_freeze_does_not_end_the_hold() =>
        Given(During(Holiday, Weekend), Requested(Request() with { NotBefore = Start.AddDays(1) }))
            .CurrentView().Hold!.Until.ShouldBe(Weekend.Until);

    [Fact]
    public void Request_is_released_after_the_first_freeze_if_the_following_one_was_lifted()
    {
        var held = Given(During(Holiday, Weekend), Requested(), Approved(Ann));

        held.Open().Ready!.Hold.Until.ShouldBe(Holiday.Until);
        held.When(During(Holiday)).When(Minutes(300)).When(RunDueTimers()).CurrentView().Status.ShouldBe(ApprovalStatus.Approved);
    }

    [Fact]
    public void Rejection_names_the_end_of_the_last_freeze() =>
        Given(During(Holiday, Weekend), Requested(Request() with { ValidForMs = 600_000 }), Approved(Ann), Minutes(10))
            .When(RunDueTimers()).Decision().Decision.Reason.ShouldEndWith("until 2026-02-02T09:30:00Z. Reason: Holiday; then Weekend");

    [Fact]
    public void Following_freeze_without_an_end_rejects_no_request_at_its_creation()
    {
        var request = Request() with { WaitsForMs = 6 * 3_600_000 };

        Given(During(Holiday, Weekend with { Until = null })).When(Create(request)).Then(Opened()).CurrentView().Hold!.Until.ShouldBeNull();
        Given(During(Holiday, Weekend)).When(Create(request)).Decision().Decision.Reason
            .ShouldEndWith("Reason: Holiday; then Weekend");
    }

    [Fact]
    public void Scope_stays_frozen_only_while_all_its_policies_do()
    {
        var both = Holiday with { Policies = ["api", "web"] };
        var api = Weekend with { Policies = ["api"] };
        var allButApi = Weekend with { Except = ["api"], Until = null };

        EndOf(both, api).ShouldBe(Holiday.Until);
        EndOf(Holiday, allButApi).ShouldBe(Holiday.Until);
        EndOf(both, api, allButApi).ShouldBe(Weekend.Until);
        EndOf(Holiday with { Except = ["api"] }, allButApi).ShouldBeNull();
    }

    [Fact]
    public void Scope_stays_frozen_only_while_all_its_environments_and_services_do()
    {
        var shops = Holiday with { Environments = ["production"], Services = ["shop-*"] };

        EndOf(shops, Weekend with { Environments = ["production"] }).ShouldBe(Weekend.Until);
        EndOf(shops, Weekend with { Services = ["shop*"] }).ShouldBe(Weekend.Until);
        EndOf(shops, Weekend with { Services = ["shop-", "shop-eu*"] }).ShouldBe(Holiday.Until);
        EndOf(shops, Weekend with { Environments = ["staging"] }).ShouldBe(Holiday.Until);
        EndOf(shops with { Services = null }, Weekend with { Services = ["*"] }).ShouldBe(Holiday.Until);
    }

    [Fact]
    public void Freezes_overlap_if_they_share_a_time_and_a_part_of_their_scope()
    {
        var shops = Holiday with { Except = ["emergency"], Environments = ["production"], Services = ["shop-*"] };
        var other = Holiday with { Id = Weekend.Id };

        Overlaps(other).ShouldBeTrue();
        Overlaps(other with { Policies = ["deploy"], Services = ["shop-eu"] }).ShouldBeTrue();
        Overlaps(other with { Policies = ["emergency"] }).ShouldBeFalse();
        Overlaps(other with { Environments = ["staging"] }).ShouldBeFalse();
        Overlaps(other with { Services = ["blog*"] }).ShouldBeFalse();
        Overlaps(Weekend).ShouldBeFalse();

        bool Overlaps(Freeze second) => new FreezeSet(1, [shops, second]).Overlapping(shops, shops.From).Contains(second);
    }

    private static DateTimeOffset? EndOf(params Freeze[] freezes) => new FreezeSet(1, freezes).EndOfScope(freezes[0]);

    private sealed class CountedFreezes(List<Freeze> freezes) : IReadOnlyList<Freeze>
    {
        public int Passes { get; private set; }

        public int Count => freezes.Count;

        public Freeze this[int index] => freezes[index];

        public IEnumerator<Freeze> GetEnumerator()
        {
            Passes++;
            return freezes.GetEnumerator();
        }

        IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
    }
}
