namespace Approvals.Http.Binding;

/// <summary>
/// A body that may be missing. It is then read as an object without fields, and so is <c>null</c>, which many generated clients send instead of no body.
/// </summary>
public interface IOptionalBody;
