using Qingjian.Platform.Operations.Secrets;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Sources.Checks;
using Qingjian.Registry.Stations;

namespace Qingjian.Registry.Sources;

/// <summary>登记、修改数采仪，绑定排放口.</summary>
internal static class MonitorActions
{
    /// <summary>A new logger, with the outlet that it reports for from a given day.</summary>
    internal sealed record NewMonitor(MonitorForm Monitor, string? OutletId, DateOnly? From);

    /// <summary>The days on which a logger reports for an outlet.</summary>
    internal sealed record BindingForm(
        [FormField("排放口")] string OutletId,
        IReadOnlyList<string>? Codes,
        [FormField("用途")] bool Record,
        [FormField("起始日期")] DateOnly From,
        [FormField("终止日期", Optional = true, Hint = "不填默认为长期。")] DateOnly? Until,
        long Version
    );

    internal sealed record Ending([FormField("终止日期", Hint = "该设备代表排放口的最后一天，可以是过去的日期。")] DateOnly Until, long Version);

    public static void Map(RouteGroupBuilder sources, RouteGroupBuilder monitors)
    {
        sources.MapPost("/{id}/monitors", Register).Requires(Permission.ManageMonitors).WithSummary("给企业登记数采仪");
        monitors.MapPut("/{id}", Edit).Requires(Permission.ManageMonitors).WithSummary("修改数采仪");
        monitors.MapPost("/{id}/bindings", Bind).Requires(Permission.ManageMonitors).WithSummary("把数采仪绑定到排放口");
        monitors.MapPost("/{id}/bindings/{bindingId}/end", EndBinding).Requires(Permission.ManageMonitors).WithSummary("结束数采仪与排放口的绑定");
    }

    [Signals("sources")]
    private static async Task<Outcome<Saved>> Register(
        [ById<RegistryDb>] Enterprise owner,
        NewMonitor request,
        RegistryDb db,
        SecretBox secrets,
        StationSnapshot stations,
        CancellationToken ct
    )
    {
        if (owner.CheckNotMerged() is { } merged)
            return merged;
        List<Refusal> faults = [];
        List<FormNote> notes = [];
        var form = MonitorCheck.Check(request.Monitor, isNew: true, faults, notes);
        await CheckDuplicateMn(form, ownId: null, stations, db, faults, ct);
        Binding? binding = null;
        var newMonitor = CreateMonitor(form, owner.Id, owner.Division, secrets, faults.Count == 0);
        if (request.OutletId is { } outletId)
        {
            binding = new Binding
            {
                Id = NewId.Make(),
                MonitorId = newMonitor.Id,
                OutletId = outletId,
                From = request.From ?? db.Today,
            };
            await CheckBinding(binding, newMonitor, db, faults, ct);
        }
        if (faults.Join() is { } refusal)
            return refusal;
        newMonitor.KeySince = newMonitor.SealedKey is null ? null : db.Now;
        db.Monitors.Add(newMonitor);
        if (binding is not null)
            db.Bindings.Add(binding);
        await db.Commit(
            new AuditRecord("monitor.register", "monitor", newMonitor.Id, $"登记数采仪{newMonitor.Mn}")
                .Publish(new MonitorRegistered(newMonitor.Id, newMonitor.Mn))
                .Publish(new SourceChanged(owner.Id, binding?.OutletId, newMonitor.Id)),
            ct
        );
        await stations.RefreshOf(owner.Id, ct);
        return new Saved(newMonitor.Id, newMonitor.Version, notes);
    }

    [Signals("sources")]
    private static async Task<Outcome<Saved>> Edit(
        [ById<RegistryDb>] Monitor row,
        MonitorForm request,
        MonitorKeys keys,
        RegistryDb db,
        SecretBox secrets,
        StationSnapshot stations,
        CancellationToken ct
    )
    {
        List<Refusal> faults = [];
        List<FormNote> notes = [];
        var form = MonitorCheck.Check(request, isNew: false, faults, notes);
        await CheckDuplicateMn(form, row.Id, stations, db, faults, ct);
        if (form.SuccessorId == row.Id)
            faults.Add("successorId", "设备不能由自身接替。");
        else if (form.SuccessorId is { } successor && !await db.Monitors.AnyAsync(m => m.Id == successor && m.EnterpriseId == row.EnterpriseId, ct))
            faults.Add("successorId", "接替设备须是同一企业已登记的设备。");
        if (faults.Join() is { } refusal)
            return refusal;
        db.Entry(row).Property(m => m.Version).OriginalValue = request.Version;
        var mnChanged = row.Mn != form.Mn;
        ApplyForm(form, row);
        if (form.Password is { } password)
            row.SealedPassword = secrets.Seal(password);
        var lastDay = row.State == MonitorState.Active ? null : form.LastDay;
        if (lastDay is { } endDay)
        {
            var bindings = await db.Bindings.Where(b => b.MonitorId == row.Id).ToListAsync(ct);
            var latest = bindings.Exists(b => b.Until is null) ? null : bindings.Max(b => b.Until);
            foreach (var binding in bindings.FindAll(b => b.Until == latest || b.Until > endDay))
                await SetBindingEnd(endDay, binding, row, "lastDay", db, faults, notes, ct);
            if (faults.Join() is { } unended)
                return unended;
        }
        keys.EnterKey(row, form.Key);
        db.Entry(row).State = EntityState.Modified;
        var endedText = lastDay is null ? "" : $"，绑定至{lastDay:yyyy-MM-dd}";
        var audit = new AuditRecord("monitor.edit", "monitor", row.Id, $"修改数采仪{row.Mn}{endedText}").Publish(
            new SourceChanged(row.EnterpriseId!, OutletId: null, row.Id)
        );
        if (mnChanged)
            audit.Publish(new MonitorRegistered(row.Id, row.Mn));
        await db.Commit(audit, ct);
        await stations.RefreshOf(row.EnterpriseId!, ct);
        return new Saved(row.Id, row.Version, notes);
    }

    [Signals("sources")]
    private static async Task<Outcome<Saved>> Bind(
        [ById<RegistryDb>] Monitor monitor,
        BindingForm request,
        RegistryDb db,
        StationSnapshot stations,
        CancellationToken ct
    )
    {
        List<Refusal> faults = [];
        var binding = new Binding
        {
            Id = NewId.Make(),
            MonitorId = monitor.Id,
            OutletId = request.OutletId,
            Codes = request.Codes ?? [],
            Record = request.Record,
            From = request.From,
            Until = request.Until,
        };
        await CheckBinding(binding, monitor, db, faults, ct);
        if (faults.Join() is { } refusal)
            return refusal;
        db.Entry(monitor).Property(m => m.Version).OriginalValue = request.Version;
        db.Entry(monitor).State = EntityState.Modified;
        db.Bindings.Add(binding);
        await db.Commit(
            new AuditRecord("monitor.bind", "monitor", monitor.Id, $"数采仪{monitor.Mn}自{binding.From:yyyy-MM-dd}起绑定排放口").Publish(
                new SourceChanged(monitor.EnterpriseId!, binding.OutletId, monitor.Id)
            ),
            ct
        );
        await stations.RefreshOf(monitor.EnterpriseId!, ct);
        return new Saved(binding.Id, monitor.Version, []);
    }

    [Signals("sources")]
    private static async Task<Outcome<Saved>> EndBinding(
        string id,
        string bindingId,
        Ending request,
        RegistryDb db,
        StationSnapshot stations,
        CancellationToken ct
    )
    {
        var monitor = await db.Monitors.SingleOrDefaultAsync(m => m.Id == id, ct);
        if (monitor is null || await db.Bindings.SingleOrDefaultAsync(b => b.Id == bindingId && b.MonitorId == id, ct) is not { } binding)
            return Refusal.NotFound;
        if (request.Until < binding.From)
            return Refusal.OfField("binding-days", "until", "终止日期早于绑定起始日期，请核对。");
        List<Refusal> faults = [];
        List<FormNote> notes = [];
        await SetBindingEnd(request.Until, binding, monitor, "until", db, faults, notes, ct);
        if (faults.Join() is { } refusal)
            return refusal;
        db.Entry(monitor).Property(m => m.Version).OriginalValue = request.Version;
        db.Entry(monitor).State = EntityState.Modified;
        await db.Commit(
            new AuditRecord("monitor.unbind", "monitor", id, $"数采仪{monitor.Mn}于{request.Until:yyyy-MM-dd}终止绑定").Publish(
                new SourceChanged(monitor.EnterpriseId!, binding.OutletId, id)
            ),
            ct
        );
        await stations.RefreshOf(monitor.EnterpriseId!, ct);
        return new Saved(bindingId, monitor.Version, notes);
    }

    /// <summary>Sets or corrects the last day of a binding. If the logger has a successor, its binding begins on the next day.</summary>
    private static async Task SetBindingEnd(
        DateOnly endDay,
        Binding binding,
        Monitor monitor,
        string field,
        RegistryDb db,
        List<Refusal> faults,
        List<FormNote> notes,
        CancellationToken ct
    )
    {
        if (endDay < binding.From)
        {
            faults.Add(field, $"日期早于绑定起始日期（{binding.From:yyyy-MM-dd}），请核对。");
            return;
        }
        var laterBindings = await db.Bindings.Where(b => b.OutletId == binding.OutletId && b.Record == binding.Record && b.From > binding.From).ToListAsync(ct);
        var next = laterBindings.Where(b => b.MonitorId == monitor.SuccessorId && b.Codes.SequenceEqual(binding.Codes)).MinBy(b => b.From);
        var oldUntil = binding.Until;
        binding.Until = endDay;
        // If the same logger has a later binding elsewhere, the successor does not take over this one.
        var movedOn = await db.Bindings.AnyAsync(b => b.MonitorId == monitor.Id && b.From > endDay, ct);
        var successor = movedOn || endDay == DateOnly.MaxValue ? null : await db.Monitors.SingleOrDefaultAsync(m => m.Id == monitor.SuccessorId, ct);
        if (endDay > oldUntil)
            await CheckBinding(binding, monitor, db, faults, ct, field, [successor is null ? null : next?.Id]);
        if (successor is null || (next is null && laterBindings.Count > 0))
        {
            if (binding.Record && laterBindings.Count == 0)
                notes.Add(new(field, "此后没有设备接替该项绑定，不再判定，也不会有断线督办；如仍需监测，请绑定新设备。"));
            return;
        }
        var spares = await db.Bindings.Where(b => b.MonitorId == successor.Id && b.OutletId == binding.OutletId && !b.Record).ToListAsync(ct);
        var formerSpare = spares.Find(b => b.From == oldUntil && b.Until == oldUntil && b.Codes.SequenceEqual(binding.Codes));
        var successorBinding = next ?? CopyBinding(binding, successor, binding.Record);
        successorBinding.From = endDay.AddDays(1);
        await CheckBinding(successorBinding, successor, db, faults, ct, field, [binding.Id, formerSpare?.Id]);
        if (faults.Count > 0)
            return;
        if (next is null)
            db.Bindings.Add(successorBinding);
        if (formerSpare is not null)
            db.Bindings.Remove(formerSpare);
        // On the day of the change the successor is the spare logger, whose values count for the hours that the old one did not send.
        var spare = CopyBinding(binding, successor, ofRecord: false);
        List<Refusal> clashes = [];
        (spare.From, spare.Until) = (endDay, endDay);
        await CheckBinding(spare, successor, db, clashes, ct, field, [successorBinding.Id, formerSpare?.Id]);
        if (binding.Record && clashes.Count == 0)
            db.Bindings.Add(spare);
        notes.Add(new(field, $"数采仪{successor.Mn}自{successorBinding.From:yyyy-MM-dd}起接替，已收到的小时值随即补判。"));
    }

    private static Binding CopyBinding(Binding binding, Monitor monitor, bool ofRecord) =>
        new()
        {
            Id = NewId.Make(),
            MonitorId = monitor.Id,
            OutletId = binding.OutletId,
            Codes = binding.Codes,
            Record = ofRecord,
        };

    /// <summary>An MN must be unique across all areas.</summary>
    internal static async Task CheckDuplicateMn(MonitorForm form, string? ownId, IStations stations, RegistryDb db, List<Refusal> faults, CancellationToken ct)
    {
        if (stations.Find(form.Mn) is { EnterpriseId: Station.NoEnterprise })
            faults.Add("mn", $"MN {form.Mn}已登记在环境质量监测点位，同一MN不能重复登记。");
        if (!await db.Monitors.IgnoreQueryFilters().AnyAsync(m => m.Mn == form.Mn && m.Id != ownId, ct))
            return;
        var ownerName = await db
            .Monitors.Where(m => m.Mn == form.Mn)
            .Join(db.Enterprises, m => m.EnterpriseId, e => e.Id, (m, e) => e.Name)
            .FirstOrDefaultAsync(ct);
        faults.Add("mn", ownerName is null ? $"MN {form.Mn}已由其他地区登记，请核对设备。" : $"MN {form.Mn}已登记在“{ownerName}”，同一MN不能重复登记。");
    }

    /// <summary>Only one logger of record may report a factor of an outlet on a day; a second logger can be bound as a spare.</summary>
    internal static async Task CheckBinding(
        Binding binding,
        Monitor monitor,
        RegistryDb db,
        List<Refusal> faults,
        CancellationToken ct,
        string field = "from",
        List<string?>? exceptIds = null
    )
    {
        if (await db.Outlets.SingleOrDefaultAsync(o => o.Id == binding.OutletId && o.EnterpriseId == monitor.EnterpriseId, ct) is not { } outlet)
        {
            faults.Add("outletId", "请选择该企业的排放口。");
            return;
        }
        if (outlet.Medium != monitor.Medium)
            faults.Add("outletId", $"{outlet.Code}是{(outlet.Medium == Medium.Air ? "废气" : "废水")}排放口，与设备介质不符。");
        if (binding.Until is { } until && until < binding.From)
            faults.Add("until", "终止日期早于起始日期。");
        var others = await db
            .Bindings.IgnoreQueryFilters()
            .AsNoTracking()
            .Where(b => (b.OutletId == binding.OutletId && b.Record || b.MonitorId == binding.MonitorId) && b.Id != binding.Id)
            .ToListAsync(ct);
        foreach (var other in others.Where(o => o.From <= (binding.Until ?? DateOnly.MaxValue) && binding.From <= (o.Until ?? DateOnly.MaxValue)))
        {
            var sharesFactors = other.Codes.Count == 0 || binding.Codes.Count == 0 || other.Codes.Intersect(binding.Codes).Any();
            if (!sharesFactors || exceptIds?.Contains(other.Id) == true)
                continue;
            if (other.MonitorId == binding.MonitorId)
                faults.Add(field, $"该设备在该时段已绑定了排放口（自{other.From:yyyy-MM-dd}起），请先终止前一绑定。");
            else if (binding.Record)
                faults.Add(field, $"{outlet.Code}在该时段已有主用数采仪（自{other.From:yyyy-MM-dd}起），请先终止前一绑定，或登记为备用。");
        }
    }

    internal static Monitor CreateMonitor(MonitorForm form, string enterpriseId, string division, SecretBox secrets, bool seal = true)
    {
        var newMonitor = new Monitor
        {
            Id = NewId.Make(),
            EnterpriseId = enterpriseId,
            Division = division,
            Mn = form.Mn,
            Name = form.Name,
            SystemType = form.SystemType,
            SealedPassword = seal ? secrets.Seal(form.Password ?? "") : "",
        };
        ApplyForm(form, newMonitor);
        if (seal && form.Key is { Length: > 0 } key)
            newMonitor.SealedKey = secrets.Seal(key);
        return newMonitor;
    }

    private static void ApplyForm(MonitorForm form, Monitor row)
    {
        (row.Mn, row.Name, row.Edition, row.Medium, row.SystemType, row.CrcMode) = (
            form.Mn,
            form.Name,
            form.Edition,
            form.Medium,
            form.SystemType,
            form.CrcMode
        );
        (row.AcceptWrongLength, row.AcceptWrongPassword, row.RtdInterval, row.MinInterval) = (
            form.AcceptWrongLength,
            form.AcceptWrongPassword,
            form.RtdInterval,
            form.MinInterval
        );
        (row.DataTimeIsPeriodEnd, row.State, row.SuccessorId, row.Maker, row.Model) = (
            form.DataTimeIsPeriodEnd,
            form.State,
            form.SuccessorId,
            form.Maker ?? "",
            form.Model ?? ""
        );
    }
}
