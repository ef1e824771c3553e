using Approvals.Application.Setup;
using Approvals.Http.Authentication;

namespace Approvals.Host.Operations.Commands;

/// <summary>Warns in <c>doctor</c> while the server still prints setup links.</summary>
internal static class SetupCheck
{
    /// <param name="storage">The storage services of a database whose schema is up to date.</param>
    public static async Task<IReadOnlyList<Finding>> RunAsync(
        IServiceProvider storage, AuthOptions auth, CancellationToken cancellationToken)
    {
        if (!auth.LocalAccounts || !await storage.GetRequiredService<IFirstOperatorSetup>().IsOpenAsync(cancellationToken))
            return [];
        return
        [
            Finding.Notice(
                "setup",
                "nobody has signed in yet, so anyone who can read the server's output can use its setup link to become an operator",
                "open the setup link and create the first operator; see /docs/guide/local-accounts"),
        ];
    }
}
