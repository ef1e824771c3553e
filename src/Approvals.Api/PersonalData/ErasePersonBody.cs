using System.ComponentModel.DataAnnotations;
using Approvals.Domain.PersonalData;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Http.Binding;

namespace Approvals.Api.PersonalData;

/// <param name="Reason">Why the person is erased. It stays in the journal, so it must not name the person.</param>
public sealed record ErasePersonBody([property: Required] string? Reason) : IRequestBody
{
    public void Check(ValidationErrors errors)
    {
        TextRules.Required(errors, "reason", Reason);
        TextRules.Lines(errors, "reason", Reason, TextRules.MaxRemark);
    }

    internal bool Names(Principal person) =>
        Reason is not null && (Reason.Contains(person.Text, StringComparison.OrdinalIgnoreCase) || new PersonMentions(person).IsIn(Reason));
}
