using Qingjian.Ambient.Contract;

namespace Qingjian.Ambient.Sites;

/// <summary>登记点位.</summary>
internal static class RegisterSite
{
    internal sealed record Request(
        [FormField("点位编码", MaxLength = 30)] string Code,
        [FormField("名称", MaxLength = 60)] string Name,
        [FormField("要素")] SiteKind Kind,
        [FormField("事权")] SiteLevel Level,
        [FormField("所在区县")] string Division,
        [FormField("经度")] double Longitude,
        [FormField("纬度")] double Latitude,
        [FormField("监测部门", Picker = Picker.Unit, MaxLength = 30)] string Department = Site.OwnDepartment,
        [FormField("在湖泊或水库（总磷按湖库限值）", Optional = true)] bool Lake = false,
        [FormField("责任单位", Picker = Picker.Unit, MaxLength = 60, Optional = true)] string Keeper = "",
        [FormField("监测方法", Optional = true)] string Method = "",
        [FormField("声功能区", Optional = true, Example = "不选则不评价")] SiteZone? Zone = null,
        [FormField("评价用途", Optional = true, Example = "不选则按名称和监测方法推定")] SitePurpose? Purpose = null,
        DateOnly? PurposeFrom = null
    )
    {
        public string NormaliseCode() => UserInput.ToHalfWidth(Code).ToUpperInvariant();

        /// <summary>Validates the request for a new or a changed site.</summary>
        public Refusal? Validate(IDivisions divisions, string area)
        {
            if (FormFields.Validate(this) is { } fault)
                return fault;
            if (!Enum.IsDefined(Kind) || !Enum.IsDefined(Level))
                return Refusal.OfField("site-kind", "kind", "请从列表中选择要素和事权。");
            if (divisions.Find(Division) is null || !Division.StartsWith(area, StringComparison.Ordinal))
                return Refusal.OfField("site-division", "division", "请选择本辖区内的区县。");
            if (!new Coordinates(Longitude, Latitude).AreInChina)
                return Refusal.OfField("site-place", "longitude", "经纬度不在中国境内，请核对是否写反。");
            return
                (Kind, Zone)
                    is
                        (_, null)
                        or
                        (SiteKind.Noise, >= SiteZone.Convalescent and <= SiteZone.Railside)
                        or
                        (SiteKind.Soil, >= SiteZone.Paddy and <= SiteZone.OtherLand)
                ? null
                : Refusal.OfField("site-zone", "zone", "声环境点位请选择声功能区，土壤点位请选择用地类型，其他点位无需填写。");
        }

        public Site ToSite() =>
            ApplyTo(
                new()
                {
                    Id = NewId.Make(),
                    Code = NormaliseCode(),
                    Name = Name,
                    Kind = Kind,
                    Division = Division,
                    Department = Department,
                }
            );

        /// <summary>Copies all changeable fields to the site.</summary>
        public Site ApplyTo(Site site)
        {
            (site.Name, site.Level, site.Longitude, site.Latitude, site.Zone) = (UserInput.Line(Name), Level, Longitude, Latitude, Zone);
            (site.Keeper, site.Method, site.Lake) = (UserInput.Line(Keeper), UserInput.Line(Method), Lake && Kind is SiteKind.Water);
            // A name such as 生态环境局 must not be treated as another department, whose sites would not count.
            site.Department = Department.Contains(Site.OwnDepartment, StringComparison.Ordinal) ? Site.OwnDepartment : UserInput.Line(Department);
            return site;
        }
    }

    internal sealed record Registered(string Id, SitePurpose? Purpose);

    [Signals(Site.Topic)]
    public static async Task<Outcome<Registered>> Handle(Request request, AmbientDb db, IDivisions divisions, FirstPurpose purposes, CancellationToken ct)
    {
        if (request.Validate(divisions, db.Caller.Division) is { } fault)
            return fault;
        var site = request.ToSite();
        if (await db.Sites.IgnoreQueryFilters().AnyAsync(other => other.Code == site.Code, ct))
            return Refusal.OfField("site-known", "code", $"点位编码{site.Code}已经登记，请更换编码。");
        await purposes.Load(ct);
        if (purposes.AssignPurpose(site, request.Purpose, request.PurposeFrom) is { } refusal)
            return refusal;
        db.Sites.Add(site);
        await db.Commit(new AuditRecord("site.register", "site", site.Id, $"登记点位{site.Name}"), ct);
        return new Registered(site.Id, site.ToPurposeHistory().PurposeOn(db.Today));
    }
}
