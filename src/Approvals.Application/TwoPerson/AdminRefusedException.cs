using Approvals.Domain;

namespace Approvals.Application.TwoPerson;

/// <summary>Nothing was changed, because the change can be neither proposed nor applied.</summary>
public sealed class AdminRefusedException(Refusal refusal) : Exception(refusal.Detail)
{
    public AdminRefusedException(RefusalCode code, string detail)
        : this(new Refusal(code, detail))
    {
    }

    public Refusal Refusal { get; } = refusal;
}
