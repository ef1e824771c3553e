namespace Approvals.Application.Deliveries;

/// <summary>A delivery that was running alone when its node crashed.</summary>
/// <param name="InDigest">True if the delivery was part of a digest, so that another approval may have caused the crash.</param>
/// <param name="Count">The number of crashes, including those of related deliveries that were known when the attempt started.</param>
public sealed record DeliveryCrash(string Channel, string Destination, bool InDigest, int Count);
