using Qingjian.Staff.Practice.Scenes;

namespace Qingjian.Staff.Practice.Runs;

internal enum SceneRunState
{
    [Label("进行中", Tone.Blue)]
    Playing,

    [Label("已完成", Tone.Good)]
    Finished,
}

/// <summary>A spot as it was when the run began, with its options shuffled, and the player's answer.</summary>
/// <param name="Found">The player can see the spot: it is marked, or the player has clicked on it.</param>
internal sealed record PlayedSpot(HotSpot Spot, bool Found, int? Given = null);

/// <summary>One person's attempt at a scene. The division is that of the person's post.</summary>
internal sealed class SceneRun : IStateful<SceneRunState>
{
    /// <summary>A default of this program: enough for a few wrong guesses, too few to sweep the picture.</summary>
    public const int MaxMisses = 5;

    public required string Id { get; init; }
    public required string Division { get; init; }
    public required string SceneId { get; init; }
    public required string Title { get; init; }
    public required string Brief { get; init; }
    public required string PersonId { get; init; }
    public required string Name { get; init; }
    public required string Unit { get; init; }

    /// <summary>Null for a run played away from a base.</summary>
    public string? BaseId { get; init; }
    public string? BaseName { get; init; }
    public int Attempt { get; init; }

    /// <summary>Whether the run counts: it is the player's first attempt, and not at a scene whose solutions the player can read.</summary>
    public bool Counts { get; init; }
    public DateTimeOffset BegunAt { get; init; }
    public DateTimeOffset EndsAt { get; init; }
    public int? Score { get; set; }
    public int? Seconds { get; set; }
    public List<string> Pictures { get; init; } = [];
    public List<PlayedSpot> Spots { get; set; } = [];
    public List<ScenePoint> Misses { get; set; } = [];
    public SceneRunState State { get; set; }
    public long Version { get; set; }

    public Refusal? CheckIsPlayer(Caller caller) => caller.Is(PersonId) ? null : Refusal.OfCaller("run-player", "实训由本人完成。");

    public Refusal? CheckMayPlay(UnitOfWork work) =>
        CheckIsPlayer(work.Caller) ?? (work.Now < EndsAt ? null : Refusal.Of("run-over", "时间已到，请结束实训查看成绩。"));

    public void ReplaceSpot(int place, PlayedSpot played) => Spots = [.. Spots.Select((each, at) => at == place ? played : each)];

    /// <summary>Each right answer is a point, and so is each fault found; the score is their share of a hundred.</summary>
    public void CalculateScore(DateTimeOffset now)
    {
        var faults = Spots.FindAll(each => each.Spot.Kind == HotSpotKind.Fault);
        var earned = faults.Count(each => each.Found) + Spots.Count(each => each.Given == each.Spot.Solution);
        Score = (int)Math.Round(100.0 * earned / (Spots.Count + faults.Count), MidpointRounding.AwayFromZero);
        Seconds = (int)((now < EndsAt ? now : EndsAt) - BegunAt).TotalSeconds;
    }

    public InboxSummary DescribeForInbox() =>
        new(
            "scene-run",
            "模拟实训",
            $"{Name} {Title}",
            Unit,
            State.InChinese(),
            $"/scene-runs/{Id}",
            State == SceneRunState.Playing ? [new InboxEntry("结束实训", BegunAt) { People = [PersonId], Due = EndsAt }] : []
        );
}
