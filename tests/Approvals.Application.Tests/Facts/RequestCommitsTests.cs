using System.Text.Json;
using Approvals.Domain.Context;
using Approvals.Domain.Requests;
using Approvals.Facts;

namespace Approvals.Application.Tests.Facts;

public sealed class RequestCommitsTests
{
    private const string Head = "4f2a9c1d8e7b6a5f4e3d2c1b0a9f8e7d6c5b4a39";
    private const string Other = "8ac41f0d8e7b6a5f4e3d2c1b0a9f8e7d6c5b4a39";
    private const string Lookalike = "4f2a9c1000000000000000000000000000000000";

    private static readonly Source Shipped =
        new("https://github.com/acme/shop.git", "main", [new SourceCommit(Head, "Skip 3-D Secure", DateTimeOffset.UnixEpoch)]);

    [Theory]
    [InlineData(Head, "refs/heads/main", "acme/shop", "")]
    [InlineData(Head, "main", "https://github.com/acme/shop.git", "")]
    [InlineData(Head, "refs/heads/hotfix", "acme/shop", "refs/heads/hotfix")]
    [InlineData(Head, "main", "fork/shop", "fork/shop")]
    [InlineData(Other, "main", "acme/shop", "8ac41f0 main acme/shop")]
    [InlineData(Lookalike, "main", "acme/shop", $"{Lookalike} main acme/shop")]
    public void Only_values_that_differ_from_the_source_are_shown(string commit, string @ref, string repository, string expected)
    {
        var run = new { commit, @ref, repository };

        TextOf(FactsOf(run)).ShouldBe(expected);
        TextOf(FactsOf(new { ci = run })).ShouldBe(expected);
    }

    [Theory]
    [InlineData(Head, "Runs at the commit shown,")]
    [InlineData(Other, "Runs at commit 8ac41f0,")]
    [InlineData(Lookalike, $"Runs at commit {Lookalike},")]
    public void Coverage_names_only_a_commit_that_differs_from_the_source(string commit, string expected)
    {
        var checkout = new { commit, uncommitted = Array.Empty<string>(), uncommittedCount = 0, exempt = Array.Empty<string>() };

        var facts = FactsOf(new { command = (string[])["make"], workingDirectory = "/srv/shop", checkout });

        facts.Artifacts.ShouldHaveSingleItem().Artifact.Coverage.ShouldStartWith(expected);
    }

    [Fact]
    public void Hash_that_is_not_a_commit_is_not_abbreviated() =>
        TextOf(FactsOf(new { digest = Other, previousCommit = Other })).ShouldBe($"{Other} 8ac41f0");

    private static RequestFacts FactsOf(object context)
    {
        var request = Read.Request(JsonSerializer.Serialize(context));
        return RequestFacts.OfMasked(request, ContextFacts.Of(request.Context), Shipped, CancellationToken.None);
    }

    private static string TextOf(RequestFacts facts) =>
        string.Join(' ', facts.Values.Select(fact => ((BriefValue.Plain)facts.ItemOf(fact).Value).Text));
}
