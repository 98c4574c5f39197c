using Qingjian.Registry.Contract;
using Qingjian.Registry.Sources.Checks;

namespace Qingjian.Registry.Sources;

/// <summary>Saves the standard or limit that was chosen for a result to its outlet.</summary>
internal sealed class OutletLimits(RegistryDb db, DutiesCheck checks, ISourceRules rules, LiveSignals live) : IOutletLimits
{
    private const int MaxNameLength = 100;

    public async Task<Outcome<LimitedOutlet>> AddStandard(SampledOutlet place, string standardNo, string category, DateOnly firstDay, CancellationToken ct)
    {
        if (!(await FindOrCreateOutlet(place, ct)).Try(out var outlet, out var why))
            return why;
        var replacedDays = await RemoveReplaced(outlet, place.Replaced, firstDay, ct);
        firstDay = replacedDays?.From ?? firstDay;
        var categories = rules.StandardsOn(firstDay).Where(each => each.StandardNo == standardNo).SelectMany(each => each.Categories);
        var units = categories.FirstOrDefault(each => each.Name == category)?.Units ?? UnitAge.New;
        var all = await ListKept(db.Standards.Where(each => each.OutletId == outlet.Id), ct);
        var registered = all.FindAll(each => each.StandardNo == standardNo);
        if (registered.Find(each => each.From <= firstDay && !(each.Until < firstDay) && each.Category != category) is { } other)
            return Refusal.OfField(
                "standard-overlaps",
                "category",
                $"该排放口当天执行{standardNo}的“{other.Category}”一类。如登记有误，请在据此判定的结果上“改选执行标准”。"
            );
        // A standard that is registered from a later day keeps its days, and this one ends before them.
        var until = registered.Where(each => each.From > firstDay).Min(each => (DateOnly?)each.From.AddDays(-1)) ?? replacedDays?.Until;
        List<Refusal> faults = [];
        var standard = checks.Check(new DutiesForm([], [new(standardNo, category, units, firstDay, until)], [], 0), place.Medium, faults, []).Standards[0];
        if (faults is [var fault, ..])
            return Refusal.OfField("standard-unfit", "standardNo", fault.Message);
        var others = all.Select(each => new AppliedStandard(each.StandardNo, each.Category, each.Units, each.From, each.Until));
        if (BoundaryLimits.Check(place.Medium, outlet.Name, standard, others, "standardNo") is { } mixed)
            return mixed;
        if (!registered.Exists(each => each.From <= firstDay && !(each.Until < firstDay)))
            db.Standards.Add(OutletActions.CreateStandard(standard, outlet.Id));
        return await Save(outlet, firstDay, $"{standardNo} {category}", standard, ct);
    }

    public async Task<Outcome<LimitedOutlet>> AddLimit(SampledOutlet place, OwnLimit limit, CancellationToken ct)
    {
        if (!(await FindOrCreateOutlet(place, ct)).Try(out var outlet, out var why))
            return why;
        // A figure for one factor cannot stand in for a standard, whose other factors would lose their limits.
        if (place.Replaced is { StandardNo: { } wrongStandard })
            return Refusal.OfField("limit-unfit", "standardNo", $"该排放口登记的是{wrongStandard}，请改选正确的标准和类别。");
        var replacedDays = await RemoveReplaced(outlet, place.Replaced, limit.From, ct);
        limit = limit with { From = replacedDays?.From ?? limit.From };
        var registered = await ListKept(db.Limits.Where(each => each.OutletId == outlet.Id && each.Code == limit.Code && each.Basis == limit.Basis), ct);
        var until = registered.Where(each => each.From > limit.From).Min(each => (DateOnly?)each.From.AddDays(-1)) ?? replacedDays?.Until;
        List<Refusal> faults = [];
        limit = checks.CheckLimit(limit with { Until = until }, "limit", [], place.Medium, faults, []);
        if (faults is [var fault, ..])
            return Refusal.OfField("limit-unfit", "limit", fault.Message);
        if (!registered.Exists(each => each.From <= limit.From && !(each.Until < limit.From)))
            db.Limits.Add(OutletActions.CreateLimit(limit, outlet.Id));
        return await Save(outlet, limit.From, $"{limit.Reference}的限值", limit, ct);
    }

    // Removes the wrong registration that holds on a day, and returns its days; null if there is none.
    private async Task<(DateOnly From, DateOnly? Until)?> RemoveReplaced(Outlet outlet, ReplacedLimit? replaced, DateOnly day, CancellationToken ct)
    {
        if (replaced is null)
            return null;
        var standards = (await db.Standards.Where(each => each.OutletId == outlet.Id).ToListAsync(ct)).FindAll(each =>
            each.StandardNo == replaced.StandardNo && each.From <= day && !(each.Until < day)
        );
        if (standards.Count > 1)
            standards.RemoveAll(each => !replaced.Source.Contains(each.Category, StringComparison.Ordinal));
        var limits = (await db.Limits.Where(each => each.OutletId == outlet.Id && each.Code == replaced.Factor).ToListAsync(ct)).FindAll(each =>
            replaced.StandardNo is null && each.From <= day && !(each.Until < day)
        );
        db.Standards.RemoveRange(standards);
        db.Limits.RemoveRange(limits);
        var days = standards.Select(each => (each.From, each.Until)).Concat(limits.Select(each => (each.From, each.Until))).ToList();
        return days.Count == 0 ? null : days.MaxBy(each => each.From);
    }

    private async Task<List<T>> ListKept<T>(IQueryable<T> rows, CancellationToken ct)
        where T : class => (await rows.ToListAsync(ct)).FindAll(row => db.Entry(row).State != EntityState.Deleted);

    private async Task<Outcome<Outlet>> FindOrCreateOutlet(SampledOutlet place, CancellationToken ct)
    {
        if (await db.Enterprises.AsNoTracking().FirstOrDefaultAsync(each => each.Id == place.EnterpriseId, ct) is not { } enterprise)
            return Refusal.Of("limit-enterprise", "该企业不在本岗位的辖区内，请由其主管单位登记限值。");
        var outlets = await db.Outlets.Where(each => each.EnterpriseId == enterprise.Id && each.Medium == place.Medium).ToListAsync(ct);
        var name = place.Point.Length == 0 ? "采样点" : string.Concat(place.Point.EnumerateRunes().Take(MaxNameLength));
        if (outlets.Find(each => place.OutletId is null ? each.Name == name : each.Id == place.OutletId) is { } found)
            return db.Caller.May(Permission.EditSources) || !await db.Bindings.AnyAsync(binding => binding.OutletId == found.Id, ct)
                ? found
                : Refusal.Of("limit-monitored", "该排放口装有自动监测设备，其限值也用于判定自动监测数据，请由负责自动监控的人员登记。");
        var codes = OutletNames.ListProvisionalCodes(place.Medium);
        if (place.OutletId is not null || codes.Except(outlets.Select(each => each.Code)).FirstOrDefault() is not { } code)
            return Refusal.OfField("limit-outlet", "outletId", "请选择该企业已经登记的排放口。");
        return new Outlet
        {
            Id = NewId.Make(),
            EnterpriseId = enterprise.Id,
            Division = enterprise.Division,
            Code = code,
            Name = name,
            Medium = place.Medium,
            Note = "按采样点位登记，编号是暂编的。",
        };
    }

    private async Task<LimitedOutlet> Save(Outlet outlet, DateOnly firstDay, string source, object content, CancellationToken ct)
    {
        var entry = db.Entry(outlet);
        entry.State = entry.State == EntityState.Detached ? EntityState.Added : EntityState.Modified;
        var title = $"为判定监测结果，登记{outlet.Code} {outlet.Name}自{BeijingTime.InChinese(firstDay)}起执行{source}";
        var audit = new AuditRecord("outlet.standard", "outlet", outlet.Id, title).AddEvidence("config", content);
        await db.Commit(audit.Publish(new SourceChanged(outlet.EnterpriseId!, outlet.Id, MonitorId: null)), ct);
        live.Raise("sources");
        return new(outlet.Id, $"{outlet.Code} {outlet.Name}");
    }
}
