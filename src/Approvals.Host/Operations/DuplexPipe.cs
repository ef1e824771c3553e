using System.IO.Pipelines;

namespace Approvals.Host.Operations;

public sealed record DuplexPipe(PipeReader Input, PipeWriter Output) : IDuplexPipe;
