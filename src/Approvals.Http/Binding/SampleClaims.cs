using System.Text;
using System.Text.Json;
using Approvals.Domain.Json;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Principals;
using Approvals.Http.Errors;

namespace Approvals.Http.Binding;

/// <summary>Reads the claims that an operator enters for a preview. Nothing has verified them, so they must never reach a create.</summary>
public static class SampleClaims
{
    public const string Format = "a JSON object of at most 8 KiB, such as {\"ref\": \"refs/heads/main\"}";

    /// <returns>Null if the text does not have the <see cref="Format"/>.</returns>
    public static Workload? Read(string json)
    {
        try
        {
            var parsed = StrictJson.Parse(Encoding.UTF8.GetBytes(json));
            var claims = new RawJson(CanonicalJson.Write(parsed));
            var isValid = parsed.ValueKind == JsonValueKind.Object && claims.Size <= Workload.MaxClaimsSize;
            return isValid ? PolicyTrial.WorkloadOf(claims) : null;
        }
        catch (Exception invalid) when (invalid is ProblemException or FormatException)
        {
            return null;
        }
    }
}
