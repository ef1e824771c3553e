using Approvals.Domain.Principals;

namespace Approvals.Domain.Tests.PersonalData;

public sealed class PseudonymizeTests
{
    private static readonly ApprovalCommand.Pseudonymize Rename = new(Operator, Ann.Self, Principal.User("erased-1"));

    [Fact]
    public void Only_an_operator_renames_a_voter_and_only_after_the_decision() => Given(Requested())
        .When(Rename with { Caller = Stranger }).ThenRefused(RefusalCode.NotFound)
        .When(Rename with { Caller = Rita }).ThenRefused(RefusalCode.Forbidden)
        .When(Rename).ThenRefused(RefusalCode.NotDecided)
        .When(Approved(Ann)).When(Rename).ThenState(approval => approval.Votes[0].By.ShouldBe(Rename.Pseudonym))
        .When(Rename).ThenUnchanged();
}
