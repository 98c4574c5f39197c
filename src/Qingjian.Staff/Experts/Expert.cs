namespace Qingjian.Staff.Experts;

internal enum ExpertState
{
    [Says("在库", Tone.Accent)]
    Listed,

    [Says("已出库", Tone.Paused)]
    Retired,
}

internal enum ExpertRole
{
    [Says("专家")]
    Adviser,

    [Says("讲师")]
    Trainer,

    [Says("律师")]
    Lawyer,
}

internal enum ExpertField
{
    [Says("水")]
    Water,

    [Says("大气")]
    Air,

    [Says("土壤和地下水")]
    Soil,

    [Says("固废和危废")]
    Waste,

    [Says("噪声")]
    Noise,

    [Says("核与辐射")]
    Radiation,

    [Says("自然生态")]
    Ecology,

    [Says("监测和自动监控")]
    Monitoring,

    [Says("环评和排污许可")]
    Permits,

    [Says("应急和损害鉴定")]
    Damage,

    [Says("调查取证")]
    Investigation,

    [Says("法律")]
    Law,
}

/// <summary>Somebody in the pool of an area, which all areas below it draw on too.</summary>
internal sealed class Expert : ILiving<ExpertState>, IShared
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

    public Standing Standing() => new("expert", "专家", Name, Unit, State.InChinese(), $"/experts/{Id}");
}
