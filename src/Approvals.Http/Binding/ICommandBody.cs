namespace Approvals.Http.Binding;

/// <summary>The body of a command on one approval.</summary>
public interface ICommandBody : IRequestBody
{
    /// <summary>The revision that the caller saw; null when the caller does not say it.</summary>
    int? Revision { get; }
}
