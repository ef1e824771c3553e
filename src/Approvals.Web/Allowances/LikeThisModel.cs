using Approvals.Domain.Allowances;
using Approvals.Domain.Conditions;
using Approvals.Domain.Context;
using Approvals.Domain.Requests;
using Approvals.Facts.Secrets;

namespace Approvals.Web.Allowances;

/// <summary>What a later request must have in common with this one, and what it need not.</summary>
/// <param name="Same">The values that must be the same, by name.</param>
/// <param name="Free">The names of those that may differ.</param>
internal sealed record LikeThisModel(IReadOnlyList<(string Name, FactText Value)> Same, IReadOnlyList<string> Free)
{
    public static LikeThisModel Of(ApprovalRequest stored, CancellationToken cancellationToken)
    {
        var request = new SecretMasker(cancellationToken).Mask(stored);
        var context = request.Context.Parse();
        var pointers = request.Allowance!.SameAs.Union(CallTarget.PointersOf(request, context), StringComparer.Ordinal).ToList();
        var form = new FormLabels(request.Form);
        var same = new List<(string, FactText)>();
        foreach (var pointer in pointers)
        {
            if (JsonPointer.Find(context, pointer) is { } value)
                same.Add((form.NameOf(pointer, NameOf(pointer)), FieldFormat.TextOf(form.At(pointer), value, isOneLine: true)));
        }

        var free = ContextFacts.Of(request.Context).WithForm(request.Form).All.Where(fact =>
            !pointers.Exists(pointer => fact.Pointer == pointer || fact.Pointer.StartsWith(pointer + "/", StringComparison.Ordinal)));
        return new LikeThisModel(same, [.. free.Select(fact => fact.Name)]);
    }

    private static string NameOf(string pointer)
    {
        var place = pointer.Split('/').Skip(1).Aggregate(
            ContextPlace.Root, (parent, token) => parent.Member(token.Replace("~1", "/", StringComparison.Ordinal).Replace("~0", "~", StringComparison.Ordinal)));
        return place.Depth == 0 ? "the entire context" : place.Name;
    }
}
