using System.Security.Cryptography;
using System.Text;

namespace Approvals.Host.Tests.GitHub;

/// <summary>Signs a webhook payload as GitHub does for the <c>X-Hub-Signature-256</c> header.</summary>
internal static class GitHubSignature
{
    public static string Of(string secret, ReadOnlySpan<byte> body) => "sha256=" + Convert.ToHexStringLower(HMACSHA256.HashData(Encoding.UTF8.GetBytes(secret), body));
}
