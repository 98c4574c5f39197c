using Qingjian.Staff.Training;

namespace Qingjian.Staff.Practice.Bases;

internal enum TrainingBaseState
{
    [Label("开放", Tone.Accent)]
    Open,

    [Label("已停用", Tone.Paused)]
    Closed,
}

/// <summary>The three terms of 1+1+n.</summary>
internal enum TrainingBaseKind
{
    [Label("综合实训基地")]
    General,

    [Label("自动监控实训基地")]
    Monitoring,

    [Label("企业实训基地")]
    Plant,
}

/// <summary>实训基地 of a centre, which the units of its area book. Every booking increments the base's version, so that two bookings cannot take the same
/// seats.</summary>
internal sealed class TrainingBase : IStateful<TrainingBaseState>, IShared
{
    private const int MaxSeats = 1000;

    public required string Id { get; init; }
    public required string Division { get; init; }
    public required string Guests { get; init; }
    public TrainingBaseKind Kind { get; init; }
    public required string Name { get; init; }
    public required string Address { get; set; }

    /// <summary>The most people at one time, from all units together.</summary>
    public int Seats { get; set; }
    public required string About { get; set; }
    public TrainingBaseState State { get; set; }
    public long Version { get; set; }

    public static Refusal? CheckSeats(int seats) =>
        seats is < 1 or > MaxSeats ? Refusal.OfField("base-seats", "seats", $"容量应在1到{MaxSeats}人之间。") : null;

    public bool CanBeBookedBy(Caller caller) => State == TrainingBaseState.Open && caller.May(Permission.KeepStaffFiles) && Centre.Serves(Division, caller);

    public InboxSummary DescribeForInbox() => new("training-base", "实训基地", Name, Address, State.InChinese(), $"/training-bases/{Id}");
}
