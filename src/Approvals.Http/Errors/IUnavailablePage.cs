namespace Approvals.Http.Errors;

/// <summary>Shows a 503 problem to a person in a browser, without using the database.</summary>
public interface IUnavailablePage
{
    Task WriteAsync(HttpContext context, Problem problem);
}
