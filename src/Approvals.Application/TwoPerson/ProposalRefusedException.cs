using Approvals.Domain;

namespace Approvals.Application.TwoPerson;

/// <summary>Nothing was changed, because the change can be neither proposed nor applied.</summary>
public sealed class ProposalRefusedException(Refusal refusal) : Exception(refusal.Detail)
{
    public ProposalRefusedException(RefusalCode code, string detail)
        : this(new Refusal(code, detail))
    {
    }

    public Refusal Refusal { get; } = refusal;
}
