namespace Approvals.Facts.Summary;

public enum StageState
{
    Passed,
    Rejected,
    Open,
    Later,
}
