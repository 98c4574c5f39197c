using Qingjian.Judgement;
using Qingjian.Judgement.Instruments;
using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Judging.Quality;

/// <summary>登记质控记录: the enterprise or an engineer of the bureau enters a calibration or verification with its figures. What the bureau enters takes effect at
/// once; what the enterprise enters waits for an officer, for a failed check takes data out of judgement.</summary>
internal sealed class EnterCheck(MonitoringDb db, ISources sources, Rulebook book, FileStore files, QualityEffect effect, Workflow<QualityCheck> workflow)
{
    private const int MaxDaysBack = 366;

    /// <param name="Factor">HJ 212 code registered for it.</param>
    /// <param name="ZeroDrift">% of full scale.</param>
    /// <param name="SpanDrift">% of full scale.</param>
    internal sealed record Request(
        [FormField("排放口")] string OutletId,
        [FormField("因子")] string Factor,
        [FormField("类型")] InstrumentCheckKind Kind,
        [FormField("时间", Hint = "开始校准或比对的时间。")] DateTimeOffset MadeOn,
        [FormField("零点漂移（%）", Optional = true, Min = -100, Max = 100, Code = "check-figure")] decimal? ZeroDrift,
        [FormField("量程漂移（%）", Optional = true, Min = -100, Max = 100, Code = "check-figure")] decimal? SpanDrift,
        [FormField("相对误差（%）", Optional = true, Min = -100, Max = 100, Code = "check-figure")] decimal? RelativeError,
        [FormField("操作人员", MaxLength = 30, Code = "check-worker")] string Worker,
        [FormField("备注", Optional = true, MaxLength = 500, Code = "check-note", Example = "标准物质编号、仪器、调整情况")] string? Note = null,
        [FormField("附件", Optional = true, Hint = "校准、比对的原始记录，标准物质证书，现场照片。")] IReadOnlyList<string>? FileIds = null
    );

    internal sealed record Entered(string Id, QualityState State, InstrumentCheckResult Result, string Sentence);

    public static void Map(RouteGroupBuilder checks)
    {
        static async Task<Outcome<Entered>> Handle(Request request, EnterCheck act, CancellationToken ct) => await act.Enter(request, ct);
        checks.MapPost("/", Handle).Requires(Permission.ManageMonitors).WithSummary("登记质控记录");
        checks.MapPost("/own", Handle).Requires(Permission.MarkData).WithSummary("企业报送质控记录");
    }

    /// <summary>A new record.</summary>
    public async Task<Outcome<Entered>> Enter(Request request, CancellationToken ct)
    {
        var day = BeijingTime.DayOf(request.MadeOn);
        if (await sources.DutiesOf(request.OutletId, day, ct) is not { } duties)
            return Refusal.OfField("outlet-unknown", "outletId", "未找到该排放口，请从列表中选择。");
        if (book.InstrumentsOn(duties.Outlet.Medium, day) is not { } rule)
            return Refusal.Of("control-rule", "该日期没有校准校验规则，不能登记。");
        var figures = QualityCheck.CollectFigures(request.ZeroDrift, request.SpanDrift, request.RelativeError);
        if (Validate(request, duties, rule, figures, db.Now) is { } fault)
            return fault;
        var attached = (request.FileIds ?? []).Distinct().ToList();
        if ((await files.Find(attached, ct)).Count != attached.Count)
            return Refusal.OfField("file-missing", "fileIds", "部分附件未找到，请重新上传后再提交。");
        if (
            await db.Set<QualityCheck>()
                .AnyAsync(
                    each =>
                        each.OutletId == request.OutletId
                        && each.Factor == request.Factor
                        && each.Kind == request.Kind
                        && each.MadeOn == request.MadeOn
                        && each.State != QualityState.Refused,
                    ct
                )
        )
            return Refusal.OfField("check-twice", "madeOn", "该因子在同一时间的同类记录已经登记，无需重复登记。");
        var byEnterprise = db.Caller.EnterpriseId is not null;
        var (result, say) = rule.EvaluateCheck(new("", request.Kind, request.Factor, BeijingTime.ClockOf(request.MadeOn), figures));
        var check = new QualityCheck
        {
            Id = NewId.Make(),
            EnterpriseId = duties.Outlet.EnterpriseId,
            EnterpriseName = duties.Outlet.EnterpriseName,
            Division = duties.Outlet.Division,
            OutletId = duties.Outlet.Id,
            OutletName = $"{duties.Outlet.Code} {duties.Outlet.Name}",
            Factor = request.Factor,
            FactorName = ReadSource.NameOf(request.Factor),
            Kind = request.Kind,
            MadeOn = request.MadeOn,
            ZeroDrift = request.ZeroDrift,
            SpanDrift = request.SpanDrift,
            RelativeError = request.RelativeError,
            Worker = request.Worker.Trim(),
            Note = request.Note?.Trim() ?? "",
            FileIds = attached,
            Result = result,
            Say = say,
            Rule = rule.Rule.Digest,
            State = byEnterprise ? QualityState.Waiting : QualityState.Standing,
            MadeBy = db.Caller.Name,
            MadeAt = db.Now,
            AcceptedAt = byEnterprise ? null : db.Now,
        };
        db.NameForSigner(check.OutletId, check.OutletName);
        db.NameForSigner(check.Factor, check.FactorName);
        db.NameForSigner(check.Kind.ToString(), ListQualityChecks.DescribeKind(check.Kind, duties.Outlet.Medium));
        db.Add(check);
        var work = workflow
            .BeginCreate(check, "enter", $"登记质控记录：{say}", ct)
            .AddEvidenceDetail(
                new
                {
                    check.OutletId,
                    check.Factor,
                    check.Kind,
                    check.MadeOn,
                    check.ZeroDrift,
                    check.SpanDrift,
                    check.RelativeError,
                    check.Result,
                    check.Rule,
                }
            );
        if (!byEnterprise)
            await effect.PublishChange(work.Audit, check, ct);
        await workflow.Commit(check, work);
        return new Entered(
            check.Id,
            check.State,
            result,
            byEnterprise ? $"{say}。已提交，经审核采纳后生效。"
                : result == InstrumentCheckResult.Out ? $"{say}。自该时刻起至下次合格为失控时段，数据不参与判定。"
                : $"{say}。"
        );
    }

    /// <summary>Pure: returns what is wrong with the request, or null.</summary>
    internal static Refusal? Validate(
        Request request,
        OutletDuties duties,
        InstrumentRule rule,
        IReadOnlyDictionary<InstrumentFigure, decimal> figures,
        DateTimeOffset now
    )
    {
        if (duties.Factors.All(factor => factor.Code != request.Factor))
            return Refusal.OfField("check-factor", "factor", "该排放口未登记该因子，请从列表中选择。");
        if (!Enum.IsDefined(request.Kind))
            return Refusal.OfField("check-kind", "kind", "请选择校准（标样核查）或校验（比对）。");
        if (request.MadeOn > now)
            return Refusal.OfField("check-future", "madeOn", "时间不能晚于当前时间。");
        if (request.MadeOn < now.AddDays(-MaxDaysBack))
            return Refusal.OfField("check-old", "madeOn", $"只登记最近{MaxDaysBack}天内的记录。");
        if (FormFields.Validate(request) is { } invalid)
            return invalid;
        if (request.Worker.Trim().Length < 2)
            return Refusal.OfField("check-worker", "worker", "请填写操作人员的全名。");
        var limits = rule.LimitsOf(request.Kind, request.Factor);
        return limits.Any(limit => figures.ContainsKey(limit.Measure))
            ? null
            : Refusal.OfField("check-empty", "zeroDrift", $"请填写{string.Join('、', limits.Select(limit => limit.Name))}中的至少一项。");
    }
}
