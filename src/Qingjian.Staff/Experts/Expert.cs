namespace Qingjian.Staff.Experts;

internal enum ExpertState
{
    [Label("在库", Tone.Accent)]
    Listed,

    [Label("已出库", Tone.Paused)]
    Retired,
}

internal enum ExpertRole
{
    [Label("专家")]
    Adviser,

    [Label("讲师")]
    Trainer,

    [Label("律师")]
    Lawyer,
}

internal enum ExpertField
{
    [Label("水")]
    Water,

    [Label("大气")]
    Air,

    [Label("土壤和地下水")]
    Soil,

    [Label("固废和危废")]
    Waste,

    [Label("噪声")]
    Noise,

    [Label("核与辐射")]
    Radiation,

    [Label("自然生态")]
    Ecology,

    [Label("监测和自动监控")]
    Monitoring,

    [Label("环评和排污许可")]
    Permits,

    [Label("应急和损害鉴定")]
    Damage,

    [Label("调查取证")]
    Investigation,

    [Label("法律")]
    Law,
}

/// <summary>An expert in the pool of an area, which all areas below it can use too.</summary>
internal sealed class Expert : IStateful<ExpertState>, IShared
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public required string Guests { get; init; }

    /// <summary>Null for somebody from outside, who has no account.</summary>
    public string? PersonId { get; init; }
    public string Name { get; set; } = "";
    public string Unit { get; set; } = "";
    public string JobTitle { get; set; } = "";
    public string OfficePhone { get; set; } = "";
    public List<ExpertRole> Roles { get; set; } = [];
    public List<ExpertField> Fields { get; set; } = [];

    /// <summary>Code of a <see cref="TalentGrade"/>; only the bureau's own people have one.</summary>
    public string? Grade { get; set; }
    public string About { get; set; } = "";
    public ExpertState State { get; set; }
    public long Version { get; set; }

    public InboxSummary DescribeForInbox() => new("expert", "专家", Name, Unit, State.InChinese(), $"/experts/{Id}");
}
