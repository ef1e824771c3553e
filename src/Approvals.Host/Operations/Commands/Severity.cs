namespace Approvals.Host.Operations.Commands;

internal enum Severity
{
    Ok,
    Notice,
    Wrong,
}
