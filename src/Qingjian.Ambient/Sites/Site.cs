using Qingjian.Ambient.Contract;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Ambient.Sites;

/// <summary>监测点位: a station, a section of a river, a well or a plot.</summary>
internal sealed class Site : IDivisionScoped, IVersioned
{
    /// <summary>The department whose sites count in evaluations.</summary>
    public const string OwnDepartment = "生态环境";

    /// <summary>The live signal topic for sites and their values.</summary>
    public const string Topic = "sites";

    private const int CountyDigits = 6;

    public required string Id { get; init; }
    public required string Code { get; init; }
    public required string Name { get; set; }
    public SiteKind Kind { get; init; }
    public SiteLevel Level { get; set; }
    public required string Division { get; init; }
    public double Longitude { get; set; }
    public double Latitude { get; set; }
    public required string Department { get; set; }
    public bool Lake { get; set; }
    public bool Closed { get; set; }

    /// <summary>责任单位.</summary>
    public string Keeper { get; set; } = "";
    public string Method { get; set; } = "";
    public SiteZone? Zone { get; set; }

    /// <summary>The default purpose, for days on which no purpose entry applies.</summary>
    public SitePurpose Presumed { get; set; }
    public IReadOnlyList<PurposeEntry> Purposes { get; set; } = [];

    /// <summary>The MN of the site's logger, in upper case; null if it has no logger.</summary>
    public string? Mn { get; set; }

    [Encrypted("数采仪的密码和密钥", ByBox = true)]
    public string? SealedPassword { get; set; }

    /// <summary>Its logger labels hours by their end.</summary>
    public bool LabelsEnd { get; set; }

    /// <summary>Units by factor, where its logger does not send in those of HJ 212.</summary>
    public IReadOnlyDictionary<string, string> SentIn { get; set; } = new Dictionary<string, string>();
    public long Version { get; set; }

    /// <summary>A county is ranked by the sites of higher levels, so it may not change those sites or void their values.</summary>
    public Refusal? CheckMayManage(Caller caller) =>
        caller.Division.Length >= CountyDigits && Level is not SiteLevel.County
            ? Refusal.Of("site-level", $"{Name}是{Level.InChinese()}点位，请由上级办理。")
            : null;

    /// <summary>A county may fill gaps at a higher-level site, but may not replace its values.</summary>
    public Refusal? CheckMayCorrect(Caller caller) =>
        CheckMayManage(caller) is null ? null : Refusal.Of("site-level", $"{Name}是{Level.InChinese()}点位，已有的数值请由上级更正；此处只能补报缺少的数值。");

    /// <summary>Other departments measure by their own methods, so their sites never count for an area.</summary>
    public PurposeHistory ToPurposeHistory() => new(Kind is SiteKind.Air or SiteKind.Water && Department == OwnDepartment ? Presumed : null, Purposes);

    /// <summary>Checks that the caller may give the site this purpose, or withdraw that purpose.</summary>
    public Refusal? ValidatePurpose(Caller caller, SitePurpose purpose, DateOnly? from)
    {
        if (ToPurposeHistory().Presumed is null)
            return Refusal.OfField("site-purpose-kind", "purpose", $"{Name}不是生态环境部门的空气站或地表水断面，请勿填写评价用途。");
        if (!Enum.IsDefined(purpose))
            return Refusal.OfField("site-purpose", "purpose", "请从列表中选择评价用途。");
        if (from?.Year is < DaySpan.FirstYear or > 2200)
            return Refusal.OfField("site-purpose-day", "from", "请核对起始日期的年份。");
        return caller.Division.Length >= CountyDigits && purpose is SitePurpose.City
            ? Refusal.OfField("site-purpose-city", "purpose", $"{Name}是否参与城市评价，请由市级设定。")
            : null;
    }

    /// <summary>A county that is ranked against others may not choose which of its registered sites count.</summary>
    /// <param name="divisions">The divisions of all sites in the installation.</param>
    public Refusal? CheckMayRepurpose(Caller caller, IEnumerable<string> divisions) =>
        caller.Division.Length >= CountyDigits && divisions.Any(division => !division.StartsWith(caller.Division, StringComparison.Ordinal))
            ? Refusal.OfField("site-purpose-city", "purpose", $"{Name}的评价用途关系到区县排名，请由市级更改。")
            : null;

    /// <summary>Handing a site to another department removes it from all figures, including past ones, so it counts as a change of purpose.</summary>
    public Refusal? CheckMayHandOver(Caller caller, string department, IEnumerable<string> divisions) =>
        department != OwnDepartment && ToPurposeHistory().EverCounts && CheckMayRepurpose(caller, divisions) is not null
            ? Refusal.OfField("site-purpose-city", "department", $"{Name}的监测部门关系到区县排名，请由市级更改。")
            : null;

    /// <summary>A purpose without a start day would not override a purpose that has one, so it would change nothing today.</summary>
    public Refusal? CheckStartDay(DateOnly? from, DateOnly today) =>
        from is null && ToPurposeHistory().EntryOn(today)?.From is not null
            ? Refusal.OfField("site-purpose-day", "from", $"{Name}的现有用途设有起始日期，请填写新用途的起始日期，或先撤回原设定。")
            : null;

    public AmbientSite ToAmbientSite(DateOnly today) =>
        new(Id, Code, Name, Kind, Level, Division, Longitude, Latitude, Department, Lake, Closed)
        {
            Method = Method,
            Zone = Zone,
            Purpose = ToPurposeHistory().PurposeOn(today),
            Purposes = ToPurposeHistory(),
        };
}
