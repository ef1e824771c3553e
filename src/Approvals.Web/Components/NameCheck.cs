using Approvals.Application.People;
using Approvals.Common.Text;
using Approvals.Domain.Principals;
using Approvals.Web.Rendering;

namespace Approvals.Web.Components;

/// <summary>Finds the names in a <see cref="Picker"/> that may be misspelled.</summary>
public sealed class NameCheck(IMembershipReader membership, NameSuggestions suggestions)
{
    /// <summary>Each name costs a query.</summary>
    private const int MaxChecked = 200;

    /// <summary>A search for a similar name costs several queries, so only the first warnings offer one.</summary>
    private const int MaxCorrected = 5;

    private const int MaxCandidates = 100;

    /// <summary>Returns no warnings if the database is unavailable.</summary>
    public async Task<IReadOnlyList<NameWarning>> WarningsAsync(Caller caller, PickerText text, CancellationToken cancellationToken) =>
        (await Part.TryAsync(ReadWarningsAsync(caller, text, cancellationToken))).Value ?? [];

    /// <summary>True if no credential, account or directory has ever had this user name. False if the database is unavailable.</summary>
    public async Task<bool> IsUnknownUserAsync(Principal user, CancellationToken cancellationToken) =>
        await Part.TryAsync(membership.IsKnownAsync(user, cancellationToken)) is { Value: false, IsThere: true };

    /// <summary>Adds <c>group:</c> to each name without a kind that belongs to a known group and to no known user.</summary>
    /// <param name="lines">The text of a field of the kind <see cref="PickerKind.Principals"/>.</param>
    public async Task<string> QualifyGroupsAsync(Caller caller, string lines, CancellationToken cancellationToken)
    {
        var text = PickerText.Read(PickerKind.Principals, lines);
        var names = text.Names.ToList();
        for (var index = 0; index < names.Count; index++)
        {
            if (await NamesakeGroupAsync(caller, text, index, cancellationToken) is { } group
                && !await membership.IsKnownAsync(text.PrincipalAt(index)!, cancellationToken))
            {
                names[index] = group.Text;
            }
        }

        return names.SequenceEqual(text.Names, StringComparer.Ordinal) ? lines : PrincipalLines.Text(names);
    }

    private async Task<IReadOnlyList<NameWarning>> ReadWarningsAsync(Caller caller, PickerText text, CancellationToken cancellationToken)
    {
        var warnings = new List<NameWarning>();
        for (var index = 0; index < Math.Min(text.Names.Count, MaxChecked); index++)
        {
            if (await WarningAsync(caller, text, index, offersSimilar: warnings.Count < MaxCorrected, cancellationToken) is { } warning)
                warnings.Add(warning);
        }

        return warnings;
    }

    private async Task<NameWarning?> WarningAsync(
        Caller caller, PickerText text, int index, bool offersSimilar, CancellationToken cancellationToken)
    {
        // A service needs no registration, so an unknown one is no sign of a mistake.
        if (text.PrincipalAt(index) is not { Kind: not PrincipalKind.Service } name || !text.Takes(name.Kind))
            return null;
        var isKnown = await IsKnownAsync(caller, name, cancellationToken);
        if (await NamesakeGroupAsync(caller, text, index, cancellationToken) is { } group)
        {
            if (text.Takes(PrincipalKind.Group))
                return isKnown ? new NameWarning(index, $"{name.Name} is both a user and a group. Here it means the user.", group) : null;
            if (!isKnown)
                return new NameWarning(index, $"{name.Name} is a group, but this field takes a user.", null);
        }

        if (isKnown)
            return null;
        if (text.Kind == PickerKind.Person && await suggestions.WithFullNameAsync(text.Names[index], cancellationToken) is [var account])
            return new NameWarning(index, $"{text.Names[index]} is a full name.", account.Name);
        if (text.Kind == PickerKind.Principals && name == ExampleGroup.Name)
            return new NameWarning(index, ExampleGroup.Note, null) { NextStep = ExampleGroup.NextStep };
        var similar = offersSimilar ? await SimilarAsync(caller, text, name, cancellationToken) : null;
        if (text.CreatesGroups)
            return new NameWarning(index, $"{name.Name} is a new group.", similar) { NextStep = "It's created when you submit this form." };
        return new NameWarning(index, $"{name.Name} isn't a known {(name.IsUser ? "user" : "group")}.", similar);
    }

    /// <summary>Only operators and auditors learn which groups exist. Other callers know their own.</summary>
    public async Task<bool> IsKnownAsync(Caller caller, Principal name, CancellationToken cancellationToken) =>
        name.IsUser || caller.ReadsEverything ? await membership.IsKnownAsync(name, cancellationToken) : caller.Groups.Contains(name);

    /// <summary>The known group that has the same name as a user who was typed without <c>user:</c>; otherwise null.</summary>
    private async Task<Principal?> NamesakeGroupAsync(Caller caller, PickerText text, int index, CancellationToken cancellationToken)
    {
        if (text.PrincipalAt(index) is not { IsUser: true } user || PersonField.HasKind(text.Names[index]))
            return null;
        var group = Principal.Group(user.Name);
        return await IsKnownAsync(caller, group, cancellationToken) ? group : null;
    }

    private async Task<Principal?> SimilarAsync(Caller caller, PickerText text, Principal name, CancellationToken cancellationToken)
    {
        // The empty prefix finds a mistake in the first letters, at least in a small directory.
        var local = LocalPartOf(name);
        string[] prefixes = [local[..Math.Min(local.Length, 2)], ""];
        var candidates = new List<Principal>();
        foreach (var prefix in prefixes)
        {
            var found = await suggestions.FindAsync(caller, text, prefix.Trim(), MaxCandidates, cancellationToken);
            candidates.AddRange(found.Select(option => option.Name));
        }

        // A shared domain alone does not make two addresses similar.
        candidates.RemoveAll(other => other == name || Nearest.Of(local, [LocalPartOf(other)]) is null);
        var nearest = Nearest.Of(name.Name, candidates.Select(other => other.Name));
        var similar = candidates.Find(other => other.Name == nearest);
        // An earlier request may contain the same mistake.
        return similar is { IsUser: true } && !await membership.IsKnownAsync(similar, cancellationToken) ? null : similar;
    }

    private static string LocalPartOf(Principal name) =>
        name.Name.IndexOf('@', StringComparison.Ordinal) is > 0 and var at ? name.Name[..at] : name.Name;
}
