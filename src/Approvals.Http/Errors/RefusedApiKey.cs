using Approvals.Application.Keys;

namespace Approvals.Http.Errors;

/// <summary>The request shows an API key that does not work. The answer says why, because whoever has the key may know that.</summary>
public sealed record RefusedApiKey(ApiKeyStatus Status)
{
    public string Detail => Status switch
    {
        ApiKeyStatus.Ended => "This API key has expired because its validity period ended. Ask an operator for a new key.",
        ApiKeyStatus.Revoked => "This API key was revoked. Ask an operator for a new key.",
        _ => "This API key is unknown. Check the key that you send in the Authorization: Bearer header.",
    };
}
