using Approvals.Domain;
using Approvals.Domain.Principals;

namespace Approvals.Facts.Summary;

/// <summary>Names the people who decided a request, and the approvers for whom they voted as delegates.</summary>
public static class DecisionMakers
{
    /// <summary>Such as <c>bob on behalf of ann</c>, or <c>bob (on behalf of ann) and carl</c>.</summary>
    /// <param name="most">The longest list of names.</param>
    public static Sentence Of(Approval.Decided request, int most)
    {
        var people = request.Decision.By;
        if (people is [var only])
            return Of(only, DelegatorOf(request, only));

        var named = people.Count <= most ? people : people.Take(most - 1);
        var items = named.Select(person => InList(person, DelegatorOf(request, person))).ToList();
        if (items.Count < people.Count)
            items.Add(Sentence.Of($"{people.Count - items.Count} more"));
        return Sentence.List(items);
    }

    /// <param name="delegator">Null if the person voted in their own right.</param>
    public static Sentence Of(Principal person, Principal? delegator) =>
        delegator is null ? Sentence.Of($"{person}") : Sentence.Of($"{person} on behalf of {delegator}");

    /// <returns>Null unless votes decided the request, and the person voted as a delegate.</returns>
    public static Principal? DelegatorOf(Approval.Decided request, Principal person) =>
        request.Decision.EndsWithVotes() ? request.Votes.LastOrDefault(vote => vote.By == person)?.OnBehalfOf : null;

    /// <summary>Everyone whom the decision names, including the delegators.</summary>
    public static IEnumerable<Principal> NamedIn(Approval.Decided request) =>
        request.Decision.By.Concat(request.Decision.By.Select(person => DelegatorOf(request, person)).OfType<Principal>());

    private static Sentence InList(Principal person, Principal? delegator) =>
        delegator is null ? Sentence.Of($"{person}") : Sentence.Of($"{person} (on behalf of {delegator})");
}
