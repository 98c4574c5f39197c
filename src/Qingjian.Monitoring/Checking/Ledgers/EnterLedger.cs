using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Checking.Ledgers;

/// <summary>填报 and 更正 of the ledger by the enterprise, on the page or by its own system. A correction keeps the earlier row.</summary>
internal sealed class EnterLedger(MonitoringDb db, ISources sources, LiveSignals live)
{
    private const string EfficiencyHint = "如没有脱硫设施，请填0。",
        DemandHint = "当日混合样的化验值；如登记了进水口监测，以监测数据为准。",
        NoteExample = "计量方式、煤种、化验单号";

    internal sealed record Request(
        [FormField("排放口")] string OutletId,
        [FormField("日期", NotFuture = true)] DateOnly Day,
        [FormField<LedgerDay>(Optional = true)] decimal? CoalTonnes = null,
        [FormField<LedgerDay>(Optional = true)] decimal? SulfurPercent = null,
        [FormField<LedgerDay>(Optional = true, Hint = EfficiencyHint)] decimal? EfficiencyPercent = null,
        [FormField<LedgerDay>(Optional = true)] decimal? WaterIn = null,
        [FormField<LedgerDay>(Optional = true, Hint = DemandHint)] decimal? DemandIn = null,
        [FormField<LedgerDay>(Optional = true, Example = NoteExample)] string? Note = null
    )
    {
        internal LedgerFigures Figures => new(CoalTonnes, SulfurPercent, EfficiencyPercent, WaterIn, DemandIn);
    }

    /// <param name="Version">Version the page was shown.</param>
    internal sealed record Correction(
        long Version,
        [FormField("更正理由", MaxLength = LedgerForm.MaxReasonLength, Example = "例如：化验室复核了入炉煤全硫分")] string Reason,
        [FormField<LedgerDay>(Optional = true)] decimal? CoalTonnes = null,
        [FormField<LedgerDay>(Optional = true)] decimal? SulfurPercent = null,
        [FormField<LedgerDay>(Optional = true, Hint = EfficiencyHint)] decimal? EfficiencyPercent = null,
        [FormField<LedgerDay>(Optional = true)] decimal? WaterIn = null,
        [FormField<LedgerDay>(Optional = true, Hint = DemandHint)] decimal? DemandIn = null,
        [FormField<LedgerDay>(Optional = true, Example = NoteExample)] string? Note = null
    )
    {
        internal LedgerFigures Figures => new(CoalTonnes, SulfurPercent, EfficiencyPercent, WaterIn, DemandIn);
    }

    /// <param name="Version">For a correction.</param>
    internal sealed record Entered(string Id, long Version, string Sentence);

    public static void Map(RouteGroupBuilder ledgers)
    {
        static Task<Outcome<Entered>> Enter(Request request, EnterLedger act, CancellationToken ct) => act.Enter(request, ct);
        static Task<Outcome<Entered>> Correct(string id, Correction request, EnterLedger act, CancellationToken ct) => act.Correct(id, request, ct);
        ledgers.MapPost("/", Enter).Requires(Permission.MarkData).WithSummary("填报生产台账");
        ledgers.MapPost("/{id}/correct", Correct).Requires(Permission.MarkData).WithSummary("更正生产台账");
    }

    /// <summary>The first row of an outlet and day.</summary>
    public async Task<Outcome<Entered>> Enter(Request request, CancellationToken ct)
    {
        if (await sources.DutiesOf(request.OutletId, request.Day, ct) is not { } duties)
            return Refusal.OfField("outlet-unknown", "outletId", "未找到该排放口，请从列表中选择。");
        if (LedgerForm.Validate(duties, request.Figures, request.Note, db.Today) is { } fault)
            return fault;
        if (await db.Set<LedgerDay>().AnyAsync(row => row.OutletId == request.OutletId && row.Day == request.Day && row.SupersededAt == null, ct))
            return Refusal.OfField("ledger-twice", "day", $"{request.Day:yyyy-MM-dd}的台账已经填报；如数值有误，请在该行点击“更正”。");
        var (row, audit) = AddFirstRow(duties, request.Figures, request.Note);
        db.NameForSigner(row.OutletId, row.OutletName);
        await db.Commit(audit, ct);
        live.Raise("ledgers");
        return new Entered(row.Id, row.Version, $"已填报{row.Day:M月d日}的台账，与监测数据的衡算结果稍后在“物料衡算”中查看。");
    }

    /// <summary>Replaces a row with a corrected one.</summary>
    public async Task<Outcome<Entered>> Correct(string id, Correction request, CancellationToken ct)
    {
        if (
            await db.Set<LedgerDay>().FirstOrDefaultAsync(row => row.Id == id, ct) is not { } before
            || await sources.DutiesOf(before.OutletId, before.Day, ct) is not { } duties
        )
            return Refusal.NotFound;
        if (before.SupersededAt is not null)
            return Refusal.Of("ledger-superseded", "该条台账已被后来的更正代替，请刷新后更正最新的一条。");
        if (LedgerForm.Validate(duties, request.Figures, request.Note, db.Today) is { } fault)
            return fault;
        if (LedgerForm.ValidateReason(request.Reason) is { } reasonRefusal)
            return reasonRefusal;
        if (request.Figures == before.Figures)
            return Refusal.Of("ledger-same", "各项数值与原数值相同，未作更正。");
        db.ExpectVersion(before, request.Version);
        var (row, audit) = AddCorrection(before, duties, request.Figures, request.Note ?? before.Note, request.Reason);
        await db.Commit(audit, ct);
        live.Raise("ledgers");
        return new Entered(row.Id, row.Version, "已更正，原数值留存；该日的物料衡算随后重新进行。");
    }

    /// <summary>Adds the first row of a day, whose figures have already been validated. The caller commits.</summary>
    public (LedgerDay Row, AuditRecord Act) AddFirstRow(OutletDuties duties, LedgerFigures figures, string? note)
    {
        var row = Row(duties, figures, note);
        db.Add(row);
        return (
            row,
            new AuditRecord(
                "ledger.enter",
                "ledger",
                row.Id,
                $"填报台账：{row.EnterpriseName} {row.OutletName} {row.Day:yyyy-MM-dd} {row.Figures.InChinese}"
            ).AddEvidence("case.step", BuildEvidence(row))
        );
    }

    /// <summary>Adds a row that takes the place of another, which is kept; the caller commits.</summary>
    public (LedgerDay Row, AuditRecord Act) AddCorrection(LedgerDay before, OutletDuties duties, LedgerFigures figures, string? note, string reason)
    {
        var row = Row(duties, figures, note, before.Id, reason.Trim());
        before.SupersededAt = db.Now;
        db.Add(row);
        return (
            row,
            new AuditRecord(
                "ledger.correct",
                "ledger",
                row.Id,
                $"更正台账：{row.EnterpriseName} {row.OutletName} {row.Day:yyyy-MM-dd} {before.Figures.InChinese} 改为 {row.Figures.InChinese}"
            )
            {
                Reason = row.Reason,
            }.AddEvidence("case.step", BuildEvidence(row))
        );
    }

    private LedgerDay Row(OutletDuties duties, LedgerFigures figures, string? note, string? replaces = null, string? reason = null) =>
        new()
        {
            Id = NewId.Make(),
            EnterpriseId = duties.Outlet.EnterpriseId,
            EnterpriseName = duties.Outlet.EnterpriseName,
            Division = duties.Outlet.Division,
            OutletId = duties.Outlet.Id,
            OutletName = $"{duties.Outlet.Code} {duties.Outlet.Name}",
            Medium = duties.Outlet.Medium,
            Day = duties.Day,
            CoalTonnes = figures.CoalTonnes,
            SulfurPercent = figures.SulfurPercent,
            EfficiencyPercent = figures.EfficiencyPercent,
            WaterIn = figures.WaterIn,
            DemandIn = figures.DemandIn,
            Note = note?.Trim() ?? "",
            MadeBy = db.Caller.Name,
            MadePost = db.Caller.PostTitle,
            MadeAt = db.Now,
            Reason = reason,
            Replaces = replaces,
        };

    private object BuildEvidence(LedgerDay row) =>
        new
        {
            row.Id,
            row.OutletId,
            row.Day,
            row.CoalTonnes,
            row.SulfurPercent,
            row.EfficiencyPercent,
            row.WaterIn,
            row.DemandIn,
            row.Replaces,
            row.Reason,
            person = db.Caller.PersonId,
            at = row.MadeAt,
        };
}
