using System.Text.Json.Serialization;

namespace Approvals.Application.Signing;

/// <param name="Typ">What is signed; null: the header does not say it.</param>
public sealed record JoseHeader(string Alg, string Kid, [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Typ = null);
