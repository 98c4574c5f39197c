namespace Qingjian.Staff.Practice.Scenes;

internal enum SceneState
{
    [Label("草稿", Tone.Near)]
    Draft,

    [Label("已发布", Tone.Accent)]
    Published,
}

/// <summary>模拟场景: pictures of a plant with their hot spots. A centre makes a scene for its area; the shipped scenes are not stored in the database.</summary>
internal sealed class Scene : IStateful<SceneState>, IShared
{
    private const int MaxMinutes = 120;

    public required string Id { get; init; }
    public required string Division { get; init; }
    public required string Guests { get; init; }

    /// <summary>Whose teaching material it is.</summary>
    public required string Maker { get; init; }
    public required string Title { get; set; }

    /// <summary>What the player is told before he begins.</summary>
    public required string Brief { get; set; }
    public int Minutes { get; set; }
    public List<string> Pictures { get; set; } = [];
    public List<HotSpot> Spots { get; set; } = [];
    public SceneState State { get; set; }
    public long Version { get; set; }

    public static Refusal? CheckMinutes(int minutes) =>
        minutes is < 1 or > MaxMinutes ? Refusal.OfField("scene-minutes", "minutes", $"限时应在1到{MaxMinutes}分钟之间。") : null;

    public InboxSummary DescribeForInbox() => new("scene", "模拟场景", Title, Maker, State.InChinese(), $"/scenes/{Id}");
}
