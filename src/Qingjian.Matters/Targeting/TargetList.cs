using Qingjian.Matters.Contract;
using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Targeting;

internal enum TargetListState
{
    [Label("待下达", Tone.Near)]
    Made,

    [Label("已下达", Tone.Good)]
    Started,

    [Label("已作废", Tone.Paused)]
    Voided,
}

/// <summary>检查名单: the enterprises to visit next. Most are those likeliest to be in breach; the others are drawn by lot, so that the program keeps learning
/// about unsuspected enterprises and none escapes visits by looking harmless.</summary>
internal sealed class TargetList : IStateful<TargetListState>
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public required string Number { get; init; }

    /// <summary>The number of enterprises on the list. ByLot is the number of them that were drawn by lot.</summary>
    public int Size { get; init; }
    public int ByLot { get; init; }

    /// <summary>Hex digits that determine the random draw.</summary>
    public required string Seed { get; init; }
    public required string MadeByName { get; init; }
    public DateTimeOffset MadeAt { get; init; }
    public TargetListState State { get; set; }
    public long Version { get; set; }

    public InboxSummary DescribeForInbox() =>
        new(
            "target-list",
            "检查名单",
            Number,
            MadeByName,
            State.InChinese(),
            $"/target-lists/{Id}",
            State == TargetListState.Made ? [new InboxEntry("下达任务", MadeAt) { Permission = Permission.DispatchTasks }] : []
        );

    /// <summary>Draws from the pool the enterprises with the lowest SHA-256 hash of <c>seed:id</c>.</summary>
    public List<string> DrawLot(IEnumerable<string> pool) =>
        [.. pool.OrderBy(id => Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes($"{Seed}:{id}"))), StringComparer.Ordinal).Take(ByLot)];
}

/// <summary>The enterprises that a list was drawn from; the id is that of the list.</summary>
internal sealed class TargetPool
{
    public required string Id { get; init; }
    public required IReadOnlyList<string> Members { get; init; }
}

/// <summary>One enterprise of a list, with what was known of it then.</summary>
internal sealed class TargetPick
{
    public required string Id { get; init; }
    public required string ListId { get; init; }
    public required string EnterpriseId { get; init; }
    public required string Name { get; init; }
    public PickWay Way { get; init; }

    /// <summary>Its place in the ranking.</summary>
    public int Place { get; init; }
    public required FindChance Chance { get; init; }
    public required IReadOnlyList<TargetReason> Reasons { get; init; }
    public required IReadOnlyList<HitBehind> Hits { get; init; }

    [NamesVisit]
    public string? TaskId { get; set; }

    /// <summary>Why no task was begun when the list was started.</summary>
    public string? LeftFor { get; set; }
}
