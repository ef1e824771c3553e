using Approvals.Host.Configuration;
using Approvals.Storage.Postgres;

namespace Approvals.Host.Operations.Commands;

/// <summary>What the commands share.</summary>
internal sealed class CommandContext(Func<ServiceSettings> settings, TextWriter output, TextWriter errors, ProgressLine progress)
{
    public TextWriter Output => output;

    public TextWriter Errors => errors;

    public ProgressLine Progress => progress;

    /// <exception cref="ConfigurationException">The configuration is invalid.</exception>
    public ServiceSettings Settings => field ??= settings();

    /// <summary>Runs the action of a command. An error of the database or of a file becomes one line, and so does an interruption.</summary>
    public async Task<int> RunAsync(Func<Task<int>> action)
    {
        try
        {
            return await action();
        }
        catch (OperationCanceledException)
        {
            progress.Clear();
            await errors.WriteLineAsync("Interrupted. The command did not finish, and its output is incomplete.");
            return ExitCodes.Interrupted;
        }
        catch (Exception fault) when (fault is not ConfigurationException)
        {
            progress.Clear();
            var message = PostgresErrors.Explain(fault) ?? fault.Message;
            await errors.WriteLineAsync(string.Join(' ', message.Split(['\r', '\n'], StringSplitOptions.RemoveEmptyEntries)));
            return ExitCodes.Failed;
        }
    }
}
