namespace Qingjian.Matters.Emergencies;

/// <summary>生成监测方案: the usual points for the medium, which are then named and placed one by one.</summary>
internal sealed class DraftWatchPlan : EntityAction<Emergency, DraftWatchPlan.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("评价标准", Hint = "按受影响水体的功能类别或环境空气功能区选择")] WatchStandard Standard,
        [FormField("监测项目", MaxLength = 200, Example = "例如：石油类、化学需氧量")] string Factors,
        [FormField("监测间隔（小时）", Min = 0.25, Max = 168, Hint = "初期加密，摸清变化规律后再调整")] double EveryHours,
        [FormField("采样单位或人员", Picker = Picker.People, MaxLength = 100)] string Who,
        [FormField("是湖泊或水库", Optional = true)] bool Lake = false
    ) : IRequest;

    public override Task<bool> IsOffered(Emergency entity, UnitOfWork work) => Task.FromResult(entity.Points.Count == 0);

    public override Task<Refusal?> Execute(Emergency entity, Request request, UnitOfWork work)
    {
        if (entity.Points.Count > 0)
            return Task.FromResult<Refusal?>(Refusal.Of("watch-planned", "已经有监测点，请用“布设监测点”增加，或调整已有的点位。"));
        string[] names = request.Standard switch
        {
            WatchStandard.Air1 or WatchStandard.Air2 => ["上风向对照点", "事发点", "下风向监测点", "下风向敏感点"],
            WatchStandard.Groundwater3 => ["上游对照井", "事发点监测井", "下游监测井"],
            WatchStandard.Other => ["对照点", "事发点"],
            _ => request.Lake ? ["对照点", "事发点", "出水口"] : ["上游对照断面", "控制断面", "下游削减断面"],
        };
        entity.Points =
        [
            .. names.Select(name => new WatchPoint(
                name,
                Longitude: null,
                Latitude: null,
                request.Factors.Trim(),
                request.Standard,
                request.Lake,
                request.EveryHours,
                request.Who.Trim(),
                work.Now
            )),
        ];
        work.AddHistory($"制定监测方案：{string.Join('、', names)}；{AdjustWatchPoint.DescribePoint(entity.Points[0])}");
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>调整点位: the point's line of the plan changes, or an entry mistake in it is corrected. The point's values are judged anew.</summary>
internal sealed class AdjustWatchPoint(IDivisions divisions, EmergencyLimits limits) : EntityAction<Emergency, AdjustWatchPoint.Request>
{
    /// <param name="Point">The current name of the point.</param>
    internal sealed record Request(
        long Version,
        string Point,
        [FormField("点位", MaxLength = 40)] string Name,
        [FormField("监测项目", MaxLength = 200)] string Factors,
        [FormField("评价标准")] WatchStandard Standard,
        [FormField("理由", MaxLength = 500)] string Reason,
        [FormField("监测间隔（小时）", Optional = true, Min = 0.25, Max = 168)] double? EveryHours = null,
        [FormField("采样单位或人员", Picker = Picker.People, Optional = true, MaxLength = 100)] string? Who = null,
        [FormField("是湖泊或水库", Optional = true)] bool Lake = false,
        [FormField("经度", Optional = true, Max = 180)] double? Longitude = null,
        [FormField("纬度", Optional = true, Max = 90)] double? Latitude = null,
        [FormField("停止监测", Optional = true, Hint = "尚无结果的点位停止后将从方案中移除")] bool Stopped = false
    ) : IRequest, IHasReason;

    public static string DescribePoint(WatchPoint point) =>
        string.Join(
            '，',
            new[]
            {
                point.Factors,
                point.Standard?.InChinese(),
                point.Lake ? "湖库" : null,
                point.EveryHours is { } hours ? $"每{hours}小时一次" : null,
                point.Who,
                point.Stopped ? "停止监测" : null,
            }.Where(each => !string.IsNullOrEmpty(each))
        );

    public override Task<Refusal?> Execute(Emergency entity, Request request, UnitOfWork work)
    {
        if (entity.Points.FirstOrDefault(each => each.Name == request.Point) is not { } old)
            return Task.FromResult<Refusal?>(Refusal.Of("watch-unknown", "未找到该点位，请刷新页面。"));
        var stopped = request.Stopped || entity.State != EmergencyState.Responding;
        var updated = old with
        {
            Name = request.Name.Trim(),
            Factors = request.Factors.Trim(),
            Standard = request.Standard,
            Lake = request.Lake,
            EveryHours = request.EveryHours,
            Who = request.Who?.Trim(),
            Longitude = request.Longitude,
            Latitude = request.Latitude,
            Stopped = stopped,
        };
        if (AddWatchPoint.CheckPoint(entity, updated, old, divisions) is { } why)
            return Task.FromResult<Refusal?>(why);
        if ((updated.Factors, updated.EveryHours, updated.Stopped) != (old.Factors, old.EveryHours, old.Stopped))
            updated = updated with { Since = work.Now, MissedBefore = WatchPlan.CountMissed(entity, old, work.Now) };
        var isRemoved = request.Stopped && !entity.Values.Any(value => value.Point == old.Name);
        entity.Points = [.. entity.Points.Where(each => !isRemoved || each != old).Select(each => each == old ? updated : each)];
        entity.Values = [.. entity.Values.Select(value => value.Point == old.Name ? value with { Point = updated.Name } : value)];
        limits.JudgeAllValues(entity);
        work.AddHistory(isRemoved ? $"去掉点位{old.Name}" : $"调整点位：{updated.Name}（{DescribePoint(updated)}）；原为{old.Name}（{DescribePoint(old)}）");
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>设定参照限值: sets a reference limit for a factor that the standard of a point does not cover. Setting it again replaces the earlier limit.</summary>
internal sealed class SetWatchLimit(EmergencyLimits limits) : EntityAction<Emergency, SetWatchLimit.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("监测项目", MaxLength = 40, Example = "例如：氯气")] string Factor,
        [FormField("限值", Optional = true, Min = 0.000000001, Max = 1_000_000_000, Hint = "不填表示取消已有设定")] decimal? Upper,
        [FormField("单位", MaxLength = 20, Example = "例如：mg/m³")] string Unit,
        [FormField("依据", MaxLength = 200, Hint = "参照的标准及其条款，或专家组的意见")] string Basis
    ) : IRequest;

    public override Task<Refusal?> Execute(Emergency entity, Request request, UnitOfWork work)
    {
        var (factor, key) = (request.Factor.Trim(), limits.KeyOf(request.Factor, work.Today));
        var old = entity.Limits.FirstOrDefault(each => limits.KeyOf(each.Factor, work.Today) == key);
        if (request.Upper is null && old is null)
            return Task.FromResult<Refusal?>(Refusal.OfField("watch-limit", "upper", "请填写限值。"));
        WatchLimit[] newLimits = request.Upper is null ? [] : [new(factor, Lower: null, request.Upper, request.Unit.Trim(), $"参照{request.Basis.Trim()}")];
        entity.Limits = [.. entity.Limits.Where(each => each != old), .. newLimits];
        limits.JudgeAllValues(entity);
        var was = old is null ? "" : $"（原{EmergencyLimits.FormatLimit(old)}）";
        work.AddHistory(
            newLimits is [var updated] ? $"设定{factor}的限值{EmergencyLimits.FormatLimit(updated)}{was}，{updated.Basis}" : $"取消{factor}的参照限值{was}"
        );
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>撤销监测结果: removes a value that was entered for the wrong point, factor or round. The value remains in the history.</summary>
internal sealed class StrikeValue : EntityAction<Emergency, StrikeValue.Request>
{
    internal sealed record Request(long Version, int Round, string Point, string Factor, [FormField("理由", MaxLength = 500)] string Reason)
        : IRequest,
            IHasReason;

    public override Task<Refusal?> Execute(Emergency entity, Request request, UnitOfWork work)
    {
        if (entity.Values.FirstOrDefault(each => (each.Round, each.Point, each.Factor) == (request.Round, request.Point, request.Factor)) is not { } wrong)
            return Task.FromResult<Refusal?>(Refusal.Of("watch-unknown", "未找到该结果，请刷新页面。"));
        entity.Values = [.. entity.Values.Where(each => each != wrong)];
        work.AddHistory($"撤销第{wrong.Round}轮的结果：{wrong.Point} {wrong.Factor} {wrong.Value}{wrong.Unit}");
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>终止响应: no more samples are due, and the samples missed so far stay on record.</summary>
internal sealed class EndResponse : EntityAction<Emergency, ReasonRequest>
{
    public override Task<Refusal?> Execute(Emergency entity, ReasonRequest request, UnitOfWork work)
    {
        entity.Points = [.. entity.Points.Select(point => point with { MissedBefore = WatchPlan.CountMissed(entity, point, work.Now), Stopped = true })];
        return Task.FromResult<Refusal?>(null);
    }
}
