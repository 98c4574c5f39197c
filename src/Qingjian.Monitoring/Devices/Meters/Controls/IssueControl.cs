using Qingjian.Judgement;
using Qingjian.Judgement.Electricity;
using Qingjian.Monitoring.Contract;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Devices.Meters.Controls;

/// <summary>下达、解除停限产指令; the enterprise acknowledges it.</summary>
internal sealed class IssueControl(MonitoringDb db, ISources sources, Rulebook book, LiveSignals live)
{
    /// <param name="Level">Warning level; for heavy pollution only.</param>
    /// <param name="LimitShare">For a limit: share of the usual electricity, above 0 and below 1.</param>
    /// <param name="ToAt">End, exclusive; the settings of electricity monitoring say how long an order may last.</param>
    internal sealed record Request(
        [FormField("类别")] ControlKind Kind,
        [FormField("预警级别", Optional = true)] ControlLevel? Level,
        [FormField("措施")] ControlMeasure Measure,
        [FormField("允许负荷（%）", Optional = true)] decimal? LimitShare,
        [FormField("开始时间")] DateTimeOffset FromAt,
        [FormField("结束时间")] DateTimeOffset ToAt,
        [FormField("区域", Optional = true, Hint = "所选区域内安装生产用电监控的企业全部执行")] IReadOnlyList<string> Areas,
        [FormField("点名企业", Optional = true)] IReadOnlyList<string> EnterpriseIds,
        [FormField("依据", Code = "control-basis", Example = "文件名称和文号")] string Basis
    );

    internal sealed record LiftRequest(
        long Version,
        [FormField("依据", MaxLength = FormFieldAttribute.Paragraphs, Code = "reason-missing", Example = "例如：预警解除通知及文号")] string Reason
    );

    public static void Map(RouteGroupBuilder controls)
    {
        controls
            .MapPost("/", async Task<Outcome<string>> (Request request, IssueControl act, CancellationToken ct) => (await act.Create(request, ct)))
            .Requires(Permission.CheckOrders)
            .WithSummary("下达停限产指令");
        controls.MapPost("/{id}/lift", Lift).Requires(Permission.CheckOrders).WithSummary("解除停限产指令");
        controls.MapPost("/{id}/receive", Receive).Requires(Permission.AnswerOrders).WithSummary("企业签收停限产指令");
    }

    private static Refusal? Validate(Request request, int? longestDays)
    {
        if (!Enum.IsDefined(request.Kind) || !Enum.IsDefined(request.Measure))
            return Refusal.OfField("control-kind", "kind", "请选择指令的类别和措施。");
        if (request.Kind == ControlKind.CardCorrection)
            return Refusal.OfField("control-kind", "kind", "黄红牌整改的停限产在黄红牌页面随“责令整改”一起下达。");
        if ((request.Kind == ControlKind.HeavyPollution) != (request.Level is not null))
            return Refusal.OfField("control-level", "level", "重污染天气应急须填写预警级别，其他类别无需填写。");
        if (request.Measure == ControlMeasure.Limit && request.LimitShare is not (> 0 and < 1))
            return Refusal.OfField("control-limit", "limitShare", "限产须填写允许生产负荷，大于0、小于100%。");
        if (request.ToAt <= request.FromAt)
            return Refusal.OfField("control-time", "toAt", "结束时间须晚于开始时间。");
        if (longestDays is { } max && request.ToAt - request.FromAt > TimeSpan.FromDays(max))
            return Refusal.OfField("control-time", "toAt", $"每条指令最长{max}天，如超出，请分次下达。");
        return FormFields.Validate(request);
    }

    /// <summary>Issues a new order and returns its id.</summary>
    public async Task<Outcome<string>> Create(Request request, CancellationToken ct)
    {
        if (Validate(request, book.ElectricityOn(db.Today)?.LongestOrderDays) is { } fault)
            return fault;
        var namedEnterprises = await sources.LoadEnterprises([.. request.EnterpriseIds.Distinct()], ct);
        if (namedEnterprises.Count != request.EnterpriseIds.Distinct().Count())
            return Refusal.OfField("enterprise-unknown", "enterpriseIds", "部分企业不存在或不在您的辖区，请从列表中选择。");
        var meteredPlants = await db.Set<MeterPoint>()
            .AsNoTracking()
            .Where(meter => meter.Kind == MeterKind.Production && meter.RetiredAt == null)
            .Select(meter => new
            {
                meter.EnterpriseId,
                meter.EnterpriseName,
                meter.Division,
            })
            .Distinct()
            .ToListAsync(ct);
        var prefixes = request.Areas.Select(DivisionScope.Prefix).ToList();
        var targets = meteredPlants
            .Where(plant => prefixes.Exists(prefix => plant.Division.StartsWith(prefix, StringComparison.Ordinal)))
            .ToDictionary(plant => plant.EnterpriseId!, plant => (plant.EnterpriseName, plant.Division));
        foreach (var each in namedEnterprises.Values)
            targets[each.Id] = (each.Name, each.Division);
        if (targets.Count == 0)
            return Refusal.OfField("control-nobody", "areas", "所选区域内没有安装生产用电监控的企业，也未指定企业；请选择企业，或先登记用电监控点。");

        return await Issue(request, cardId: null, targets, (db.Caller.Name, db.Caller.Division), ct);
    }

    /// <summary>Issues an order that was decided with a card.</summary>
    public Task Issue(CardRestricted decided, CancellationToken ct) =>
        Issue(
            new(
                ControlKind.CardCorrection,
                Level: null,
                decided.Measure,
                decided.LimitShare,
                decided.FromAt,
                decided.ToAt,
                [],
                [decided.EnterpriseId],
                decided.Basis
            ),
            decided.CardId,
            new() { [decided.EnterpriseId] = (decided.EnterpriseName, decided.Division) },
            (decided.ByName, decided.ByDivision),
            ct
        );

    /// <summary>Adds the order that a stage of a warning gives to the enterprises that must cut production by the same percentage. The caller
    /// commits.</summary>
    public Task<(ControlOrder Order, AuditRecord Act)> Add(
        PollutionWarningChanged warning,
        WarningStage stage,
        int percent,
        IEnumerable<OrderedCut> cuts,
        CancellationToken ct
    ) =>
        Add(
            new(
                ControlKind.HeavyPollution,
                stage.Level,
                percent == 100 ? ControlMeasure.Stop : ControlMeasure.Limit,
                1 - percent / 100m,
                stage.From,
                stage.To,
                [],
                [],
                $"重污染天气{stage.Level.InChinese()}预警（{warning.Number}）及应急减排清单"
            ),
            (null, stage.Id),
            cuts.ToDictionary(cut => cut.EnterpriseId, cut => (cut.EnterpriseName, cut.Division)),
            (warning.ByName, DivisionScope.Prefix(warning.Division)),
            ct
        );

    private async Task<string> Issue(
        Request request,
        string? cardId,
        Dictionary<string, (string Name, string Division)> targets,
        (string Name, string Division) issuer,
        CancellationToken ct
    )
    {
        var (_, audit) = await Add(request, (cardId, null), targets, issuer, ct);
        await db.Commit(audit, ct);
        live.Raise("controls");
        live.Raise("inbox");
        return audit.ObjectId;
    }

    private async Task<(ControlOrder Order, AuditRecord Act)> Add(
        Request request,
        (string? CardId, string? StageId) source,
        Dictionary<string, (string Name, string Division)> targets,
        (string Name, string Division) issuer,
        CancellationToken ct
    )
    {
        var year = db.Today.Year;
        var order = new ControlOrder
        {
            Id = NewId.Make(),
            Number = $"管控〔{year}〕{await db.NextNumber("control", "", year, ct):D4}号",
            Kind = request.Kind,
            Level = request.Level,
            Measure = request.Measure,
            LimitShare = request.Measure == ControlMeasure.Limit ? request.LimitShare!.Value : 0,
            FromAt = request.FromAt,
            ToAt = request.ToAt,
            Areas = [.. request.Areas.Distinct()],
            Basis = request.Basis.Trim(),
            CardId = source.CardId,
            StageId = source.StageId,
            Division = issuer.Division,
            IssuedByName = issuer.Name,
            IssuedAt = db.Now,
        };
        db.Add(order);
        foreach (var (enterprise, (name, division)) in targets)
            db.Add(
                new ControlTarget
                {
                    Id = NewId.Make(),
                    OrderId = order.Id,
                    EnterpriseId = enterprise,
                    EnterpriseName = name,
                    Division = division,
                }
            );
        var audit = new AuditRecord(
            "control.issue",
            "control",
            order.Id,
            $"下达{order.Kind.InChinese()}{ControlWords.DescribeMeasure(order.Measure, order.LimitShare)}指令 {order.Number}，{targets.Count}家企业"
        ).AddEvidence(
            "decision",
            new
            {
                order.Number,
                order.Kind,
                order.Level,
                order.Measure,
                order.LimitShare,
                order.FromAt,
                order.ToAt,
                order.Areas,
                order.Basis,
                enterprises = targets.Keys,
            }
        );
        return (order, audit);
    }

    [Signals("controls")]
    private static async Task<Refusal?> Lift(string id, LiftRequest request, MonitoringDb db, CancellationToken ct)
    {
        if (await ReadControl.QueryVisible(db).FirstOrDefaultAsync(each => each.Id == id, ct) is not { } order)
            return Refusal.NotFound;
        if (!order.Division.StartsWith(db.Caller.Division, StringComparison.Ordinal))
            return Refusal.Of("control-foreign", "该指令由上级下达，只能由下达机关解除。").WithStatus(StatusCodes.Status409Conflict);
        db.ExpectVersion(order, request.Version);
        if (FormFields.Validate(request) is { } invalid)
            return invalid;
        if (order.LiftedAt is not null || order.ToAt <= db.Now)
            return Refusal.Of("control-over", "指令已经结束，无需解除。").WithStatus(StatusCodes.Status409Conflict);
        await db.Commit(order.Lift(db.Now, db.Now, request.Reason.Trim()), ct);
        return null;
    }

    [Signals("controls", "inbox")]
    private static async Task<Refusal?> Receive(string id, MonitoringDb db, CancellationToken ct)
    {
        if (await db.Set<ControlTarget>().FirstOrDefaultAsync(each => each.OrderId == id, ct) is not { } target)
            return Refusal.NotFound;
        if (target.ReceivedAt is not null)
            return Refusal.Of("control-received", "本企业已经签收该指令。").WithStatus(StatusCodes.Status409Conflict);
        (target.ReceivedAt, target.ReceivedBy) = (db.Now, db.Caller.Name);
        await db.Commit(new AuditRecord("control.receive", "control", id, $"{target.EnterpriseName}签收停限产指令"), ct);
        return null;
    }
}
