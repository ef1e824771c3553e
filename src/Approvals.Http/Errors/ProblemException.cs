using Approvals.Domain.Requests;

namespace Approvals.Http.Errors;

/// <summary>Stops the reading of a request that cannot be processed. It contains the answer.</summary>
public sealed class ProblemException(Problem problem) : Exception(problem.Detail)
{
    public Problem Problem { get; } = problem;

    public static ProblemException Invalid(string detail) => new(new Problem(ErrorKind.InvalidRequest, detail));

    public static ProblemException Invalid(string field, string message) =>
        Invalid(new Dictionary<string, string[]>(StringComparer.Ordinal) { [field] = [message] });

    public static ProblemException Invalid(IReadOnlyDictionary<string, string[]> errors) =>
        new(new Problem(ErrorKind.InvalidRequest, "One or more fields are missing or invalid. See errors for details.", errors));

    public static void ThrowIfAny(ValidationErrors errors)
    {
        if (errors.Any)
            throw Invalid(errors.ToErrors());
    }
}
