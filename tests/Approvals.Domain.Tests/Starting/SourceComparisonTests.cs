using Approvals.Common.Checkouts;
using Approvals.Domain.Requests;
using Approvals.Domain.Sources;

namespace Approvals.Domain.Tests.Starting;

public sealed class SourceComparisonTests
{
    private const string Shop = "https://github.com/acme/shop";

    [Fact]
    public void Ancestry_decides_whatever_the_times_say()
    {
        var older = Shipping(Commit(1, minutesAgo: 1));
        var newer = Shipping(Commit(3, minutesAgo: 9), Commit(2, minutesAgo: 9), Commit(1, minutesAgo: 1));

        var forward = SourceComparison.Of(newer, older);

        (forward.Order, forward.IsByAncestry).ShouldBe((CommitOrder.Ahead, true));
        forward.Added.Select(commit => commit.Subject).ShouldBe(["Change 3", "Change 2"]);
        SourceComparison.Of(older, newer).Order.ShouldBe(CommitOrder.Behind);
        SourceComparison.Of(older, older).Order.ShouldBe(CommitOrder.Same);
    }

    [Theory]
    [InlineData(5, CommitOrder.Ahead)]
    [InlineData(10, CommitOrder.Unknown)]
    [InlineData(15, CommitOrder.Behind)]
    public void Time_decides_between_shallow_clones(int minutesAgo, CommitOrder expected)
    {
        var comparison = SourceComparison.Of(Shipping(Commit(1, minutesAgo)), Shipping(Commit(2, minutesAgo: 10)));

        (comparison.Order, comparison.IsByAncestry).ShouldBe((expected, false));
    }

    [Fact]
    public void Time_in_the_future_counts_as_the_time_of_creation()
    {
        var wrongClock = Shipping(Commit(1, minutesAgo: -100_000));
        var later = Shipping(Commit(2, minutesAgo: -5)) with { CreatedAt = Start.AddMinutes(10) };

        SourceComparison.Of(later, wrongClock).Order.ShouldBe(CommitOrder.Ahead);
    }

    [Fact]
    public void Branch_adds_only_the_commits_that_the_other_request_lacks()
    {
        var main = Shipping(Commit(3, minutesAgo: 20), Commit(2, minutesAgo: 40), Commit(1, minutesAgo: 50));
        var hotfix = Shipping(Commit(9, minutesAgo: 1), Commit(8, minutesAgo: 30), Commit(1, minutesAgo: 50));

        SourceComparison.Of(hotfix, main).Added.Select(commit => commit.Subject).ShouldBe(["Change 9", "Change 8"]);
        SourceComparison.Of(hotfix, main).Missing.ShouldBe(2);
    }

    [Theory]
    [InlineData("git@github.com:acme/shop.git", CommitOrder.Behind)]
    [InlineData("ssh://git@ssh.github.com:443/Acme/Shop.git/", CommitOrder.Behind)]
    [InlineData("github-work:acme/shop", CommitOrder.Behind)]
    [InlineData("github.com/acme/shop", CommitOrder.Behind)]
    [InlineData("acme/shop", CommitOrder.Behind)]
    [InlineData("https://github.com/acme/search", CommitOrder.Unknown)]
    [InlineData("https://github.com/other/shop", CommitOrder.Unknown)]
    [InlineData(null, CommitOrder.Unknown)]
    public void Times_are_compared_only_within_a_repository(string? repository, CommitOrder expected) =>
        SourceComparison.Of(From(repository, Commit(1, minutesAgo: 9)), Shipping(Commit(2, minutesAgo: 1))).Order.ShouldBe(expected);

    [Theory]
    [InlineData("git@ssh.dev.azure.com:v3/acme/web/shop", CommitOrder.Behind)]
    [InlineData(null, CommitOrder.Behind)]
    [InlineData("https://github.com/acme/search", CommitOrder.Unknown)]
    public void Shared_commit_identifies_a_repository_unless_its_name_differs(string? repository, CommitOrder expected)
    {
        var newer = Shipping(Commit(2, minutesAgo: 1), Commit(1, minutesAgo: 9));

        SourceComparison.Of(From(repository, Commit(1, minutesAgo: 9)), newer).Order.ShouldBe(expected);
    }

    [Fact]
    public void Request_without_a_source_has_no_order()
    {
        var plain = Given(Requested(Request())).Approval!;
        var shipping = Shipping(Commit(1, minutesAgo: 1));

        SourceComparison.Of(plain, shipping).Order.ShouldBe(CommitOrder.Unknown);
        SourceComparison.Of(shipping, plain).Order.ShouldBe(CommitOrder.Unknown);
        SourceComparison.Of(shipping, null).Order.ShouldBe(CommitOrder.Unknown);
    }

    [Theory]
    [InlineData("https://token@github.com/acme/shop", "https://github.com/acme/shop")]
    [InlineData("https://ci:p@ss/word@github.com/acme/shop", "https://github.com/acme/shop")]
    [InlineData("ssh://git:secret@example.com/acme/shop", "ssh://example.com/acme/shop")]
    [InlineData("ssh://git@example.com:2222/acme/shop", "ssh://git@example.com:2222/acme/shop")]
    [InlineData("git@github.com:acme/shop.git", "git@github.com:acme/shop.git")]
    public void Credentials_are_removed_from_a_URL(string sent, string stored) => RepositoryUrl.WithoutCredentials(sent).ShouldBe(stored);

    private static SourceCommit Commit(int number, int minutesAgo) =>
        new($"{number:x40}", $"Change {number}", Start.AddMinutes(-minutesAgo));

    private static Approval Shipping(params SourceCommit[] commits) => From(Shop, commits);

    private static Approval From(string? repository, params SourceCommit[] commits) =>
        Given(Requested(Request() with { Source = new Source(repository, "main", commits) })).Approval!;
}
