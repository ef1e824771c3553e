using System.Runtime.InteropServices;
using Approvals.Cli;
using Approvals.Cli.Output;
using Approvals.Cli.Running;
using Approvals.Client.Transport;

_ = ParentProcess.Id;
Console.SetError(new StandardError(Console.Error));
var commandLine = new CommandLine(Console.Out, Console.Error, Environment.GetEnvironmentVariable, NewHandler, Console.In);
using var stop = new CancellationTokenSource();
var stopCode = ExitCodes.Interrupted;
using var interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, Stop);
using var terminate = PosixSignalRegistration.Create(PosixSignal.SIGTERM, Stop);
using var hangUp = PosixSignalRegistration.Create(PosixSignal.SIGHUP, Stop);

var code = await commandLine.RunAsync(args, stop.Token);
var exitCode = code == ExitCodes.Interrupted ? stopCode : code;
// A shell reports 130 either way. Other parents get the documented exit code, unless the signal terminated the command that was run.
var endsBySignal = commandLine.Signals.HasPassedOnInterrupt || (stop.IsCancellationRequested && ParentProcess.IsShell());
if (exitCode == ExitCodes.Interrupted && endsBySignal)
    Signals.ExitWithInterrupt();
return exitCode;

static ConnectionResetHandler NewHandler() => new(Connections.NewHandler());

void Stop(PosixSignalContext signal)
{
    if (commandLine.Signals.TryPassOn(signal.Signal))
    {
        signal.Cancel = true;
        return;
    }

    // The second Ctrl-C ends the process at once, because the first one may have met something that does not stop. Programs such as timeout send their
    // signal twice in any case.
    signal.Cancel = signal.Signal != PosixSignal.SIGINT || !stop.IsCancellationRequested;
    stopCode = signal.Signal switch
    {
        PosixSignal.SIGTERM => ExitCodes.Terminated,
        PosixSignal.SIGHUP => ExitCodes.HungUp,
        _ => ExitCodes.Interrupted,
    };
    stop.Cancel();
}
