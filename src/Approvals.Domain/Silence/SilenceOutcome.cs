using Approvals.Domain.Principals;

namespace Approvals.Domain.Silence;

/// <summary>What a timeout that treats silence as consent does to the open stage.</summary>
/// <param name="Obstacle">Null if the stage passes. Otherwise the request is rejected.</param>
public sealed record SilenceOutcome(SilenceObstacle? Obstacle)
{
    private const int MostNamed = 3;

    /// <summary>True if the stage passes and another stage follows. False if the timeout decides the request.</summary>
    public bool OpensNextStage { get; init; }

    /// <summary>How many more approvers had to be able to vote.</summary>
    public int Missing { get; init; }

    /// <summary>The groups in which another member would have helped.</summary>
    public IReadOnlyList<Principal> Groups { get; init; } = [];

    public bool Passes => Obstacle is null;

    /// <summary>The rejection reason; null if the stage passes. It names no person, because reasons are never pseudonymized.</summary>
    public string? Reason => Passes ? null : $"The timeout did not approve this request, because {Cause("were")}.";

    /// <summary>The words that follow "because" before the deadline; null if the stage would pass.</summary>
    public string? Explanation => Passes ? null : Cause("are");

    private string Cause(string verb) => Obstacle switch
    {
        SilenceObstacle.MandatoryStage => "a mandatory stage is incomplete",
        SilenceObstacle.StartTime => "a request with a start time needs votes",
        SilenceObstacle.Rejection => "an approver has rejected it",
        SilenceObstacle.Comment => "an approver has commented without approving",
        SilenceObstacle.TooLittleTime => "its stage opened too close to the deadline",
        SilenceObstacle.TooFewApprovers => $"too few approvers {verb} able to vote near the deadline ({Shortage()})",
        SilenceObstacle.Outage => "the server was unavailable near the deadline",
        SilenceObstacle.Restore => "a restore of the database may have lost an objection",
        _ => "the server could not check who was able to vote",
    };

    private string Shortage()
    {
        var others = Groups.Count > MostNamed ? " and other groups" : "";
        return Groups.Count == 0 ? $"{Missing} missing" : $"{Missing} missing from {string.Join(", ", Groups.Take(MostNamed))}{others}";
    }
}
