namespace Qingjian.Ambient.Surveys;

internal enum OffsiteState
{
    [Label("待研判", Tone.Near)]
    Open,

    [Label("核查中", Tone.Blue)]
    Checking,

    [Label("查实", Tone.Bad)]
    Confirmed,

    [Label("查无", Tone.Good)]
    Unfounded,

    [Label("已排除", Tone.Paused)]
    Dismissed,
}

/// <summary>By what means it was seen.</summary>
internal enum OffsiteKind
{
    [Label("用电")]
    Electricity,

    [Label("用水")]
    WaterUse,

    [Label("无人机")]
    Drone,

    [Label("卫星遥感")]
    Satellite,

    [Label("走航")]
    MobileLab,
}

internal enum OffsiteElement
{
    [Label("大气")]
    Air,

    [Label("水")]
    Water,

    [Label("固体废物")]
    Solid,

    [Label("其他")]
    Other,
}

/// <summary>非现场发现: something observed about a source without visiting it. Only the bureau sees it, because it is merely a suspicion.</summary>
internal sealed class OffsiteFinding : IStateful<OffsiteState>
{
    public const string Pages = "/offsite-findings/";

    public required string Id { get; init; }
    public OffsiteKind Kind { get; init; }

    [FormField("企业")]
    public required string EnterpriseId { get; init; }
    public required string EnterpriseName { get; init; }
    public required string Division { get; init; }

    [FormField("环境要素")]
    public OffsiteElement Element { get; init; }

    [FormField("发现时间")]
    public DateTimeOffset FoundAt { get; init; }

    [FormField("发现的情况", MaxLength = 2000)]
    public required string Text { get; init; }
    public IReadOnlyList<string> FileIds { get; set; } = [];

    /// <summary>The survey and the number of the hot spot from which the finding was created.</summary>
    public string? SurveyId { get; set; }
    public int? Spot { get; set; }
    public required string ByName { get; init; }
    public DateTimeOffset EnteredAt { get; init; }
    public OffsiteState State { get; set; }
    public long Version { get; set; }

    public static OffsiteFinding Create(SourceEnterprise source, OffsiteKind kind, OffsiteElement element, DateTimeOffset foundAt, string text, ModuleDb db) =>
        new()
        {
            Id = NewId.Make(),
            Kind = kind,
            EnterpriseId = source.Id,
            EnterpriseName = source.Name,
            Division = source.Division,
            Element = element,
            FoundAt = foundAt,
            Text = text,
            ByName = db.Caller.Name,
            EnteredAt = db.Now,
        };

    public InboxSummary DescribeForInbox() =>
        new(
            "offsite-finding",
            "非现场发现",
            $"{EnterpriseName} {Kind.InChinese()}发现",
            ByName,
            State.InChinese(),
            Pages + Id,
            State is OffsiteState.Open ? [new InboxEntry("研判", EnteredAt) { Permission = Permission.TriageClues }] : []
        )
        {
            EnterpriseId = EnterpriseId,
        };
}
