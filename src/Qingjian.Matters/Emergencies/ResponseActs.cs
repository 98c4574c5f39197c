namespace Qingjian.Matters.Emergencies;

/// <summary>完成步骤: the request names the step, so that two people who complete the same step do not complete two different steps.</summary>
internal sealed class DoStep : EntityAction<Emergency, DoStep.Request>
{
    internal sealed record Request(long Version, [FormField("步骤", MaxLength = 40)] string Name, [FormField("完成情况", MaxLength = 500)] string Note)
        : IRequest;

    public override Task<Refusal?> Execute(Emergency entity, Request request, UnitOfWork work)
    {
        var name = UserInput.Text(request.Name);
        if (entity.Steps.FirstOrDefault(each => each.Name == name) is not { } step)
            return Task.FromResult<Refusal?>(
                Refusal.OfField("step-unknown", "name", $"未找到该步骤，步骤有：{string.Join("、", entity.Steps.Select(each => each.Name))}。")
            );
        if (step.DoneAt is not null)
            return Task.FromResult<Refusal?>(Refusal.OfField("step-done", "name", $"{name}已由{step.By}完成。"));
        entity.CompleteStep(name, work, request.Note.Trim());
        work.AddHistory($"{name}：{request.Note.Trim()}");
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>布设监测点.</summary>
internal sealed class AddWatchPoint(IDivisions divisions) : EntityAction<Emergency, AddWatchPoint.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("点位", MaxLength = 40, Example = "例如：下游500米桥")] string Name,
        [FormField("监测项目", MaxLength = 200, Example = "例如：苯、pH")] string Factors,
        [FormField("评价标准", Optional = true, Hint = "按水体的功能类别或环境空气功能区选择")] WatchStandard? Standard = null,
        [FormField("监测间隔（小时）", Optional = true, Min = 0.25, Max = 168)] double? EveryHours = null,
        [FormField("采样单位或人员", Picker = Picker.People, Optional = true, MaxLength = 100)] string? Who = null,
        [FormField("是湖泊或水库", Optional = true)] bool Lake = false,
        [FormField("经度", Optional = true, Max = 180)] double? Longitude = null,
        [FormField("纬度", Optional = true, Max = 90)] double? Latitude = null
    ) : IRequest;

    /// <param name="old">What the point was before; null for a new one.</param>
    public static Refusal? CheckPoint(Emergency entity, WatchPoint point, WatchPoint? old, IDivisions divisions)
    {
        if (entity.Points.Any(each => each != old && each.Name == point.Name))
            return Refusal.OfField("watch-known", "name", "已经有该点位。");
        if (point.Longitude is null != point.Latitude is null)
            return Refusal.OfField("watch-place", point.Longitude is null ? "longitude" : "latitude", "经度和纬度须同时填写。");
        return point is { Longitude: { } lon, Latitude: { } lat } && divisions.Locate(lon, lat) is { } at && at[..4] != entity.Division[..4]
            ? Refusal.OfField("watch-place", "longitude", $"该位置在{divisions.NameOf(at)}，请核对经度和纬度。")
            : null;
    }

    public override Task<Refusal?> Execute(Emergency entity, Request request, UnitOfWork work)
    {
        var (name, factors) = (request.Name.Trim(), request.Factors.Trim());
        var point = new WatchPoint(
            name,
            request.Longitude,
            request.Latitude,
            factors,
            request.Standard,
            request.Lake,
            request.EveryHours,
            request.Who?.Trim(),
            work.Now
        );
        if (CheckPoint(entity, point, old: null, divisions) is { } why)
            return Task.FromResult<Refusal?>(why);
        entity.Points = [.. entity.Points, point];
        work.AddHistory($"布设监测点：{name}");
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>录入监测结果 of a round, as laboratories read them out: a line for each value.</summary>
internal sealed class EnterRound(EmergencyLimits limits) : EntityAction<Emergency, EnterRound.Request>
{
    private static readonly Rule<string> ReadableValueRule = new(
        "watch-line",
        "监测结果是数值或未检出",
        "",
        value => !UserInput.ReadMeasuredValue(value).Try(out _, out _),
        "数值看不懂。"
    );

    internal sealed record Request(
        long Version,
        [FormField("采样时间")] DateTimeOffset At,
        [FormField("结果", MaxLength = 5000, Hint = "每行一个：点位、项目、数值、单位，可从表格复制；水样未填单位时默认为mg/L。是否超标按点位的标准判定")]
            string Lines,
        [FormField("第几轮", Optional = true, Hint = "不填表示新的一轮")] int? Round = null
    ) : IRequest;

    public override Task<bool> IsOffered(Emergency entity, UnitOfWork work) => Task.FromResult(entity.Points.Count > 0);

    public override Task<Refusal?> Execute(Emergency entity, Request request, UnitOfWork work)
    {
        var lastRound = entity.Values.Count == 0 ? 0 : entity.Values.Max(each => each.Round);
        var round = request.Round ?? lastRound + 1;
        if (round < 1 || round > lastRound + 1)
            return Task.FromResult<Refusal?>(Refusal.OfField("watch-round", "round", $"当前为第{lastRound}轮，可补录此前轮次，或录入第{lastRound + 1}轮。"));
        if (request.At > work.Now)
            return Task.FromResult<Refusal?>(Refusal.OfField("watch-time", "at", "采样时间不能晚于当前时间。"));
        var values = new List<WatchValue>();
        foreach (var line in request.Lines.Split('\n').Select(each => each.Trim()).Where(each => each.Length > 0))
        {
            // The name of a point may contain spaces.
            var point = entity.Points.Where(each => StartsWithName(line, each.Name)).MaxBy(each => each.Name.Length);
            var cells = SplitCells(line[(point?.Name.Length ?? 0)..]);
            // The page offers a line for each factor of the plan; a factor that was not measured has no value.
            if (point is not null && cells.Count == 1 && WatchPlan.FactorsOf(point).Contains(cells[0]))
                continue;
            if (point is null || cells.Count < 2 || ReadableValueRule.CheckNow(cells[1]) is not null)
                return Task.FromResult<Refusal?>(
                    Refusal.OfField(
                        "watch-line",
                        "lines",
                        $"“{line[..Math.Min(40, line.Length)]}”无法识别：须包含已布设的点位、项目和数值，例如“下游500米桥 苯 0.02 mg/L”。"
                    )
                );
            var (key, unit) = (limits.KeyOf(cells[0], work.Today), cells.Count > 2 && cells[2] != "超标" ? cells[2] : "");
            var factor = WatchPlan.FactorsOf(point).FirstOrDefault(each => limits.KeyOf(each, work.Today) == key) ?? cells[0];
            values.RemoveAll(each => each.Point == point.Name && each.Factor == factor);
            values.Add(limits.JudgeValue(entity, new(round, point.Name, factor, cells[1], unit, cells[^1] == "超标", request.At, work.Caller.Name)));
        }
        if (values.Count == 0)
            return Task.FromResult<Refusal?>(Refusal.OfField("watch-line", "lines", "请在点位和项目后面填上数值。"));
        // A value entered again for the same round replaces the earlier value.
        var replacedValues = entity
            .Values.Where(each => values.Exists(now => now.Round == each.Round && now.Point == each.Point && now.Factor == each.Factor))
            .ToList();
        entity.Values = [.. entity.Values.Except(replacedValues), .. values];
        entity.CompleteStep("布点监测", work, $"第{round}轮监测");
        work.AddHistory(
            $"第{round}轮监测：{EmergencyLimits.SummariseValues(values)}"
                + (
                    replacedValues.Count == 0
                        ? ""
                        : $"；更正{string.Join("、", replacedValues.Select(each => $"{each.Point}{each.Factor}（原{each.Value}{each.Unit}）"))}"
                )
        );
        return Task.FromResult<Refusal?>(null);
    }

    private static bool StartsWithName(string line, string name) =>
        line.StartsWith(name, StringComparison.Ordinal)
        && line.Length > name.Length
        && (char.IsWhiteSpace(line[name.Length]) || line[name.Length] is ',' or '，' or '、');

    private static List<string> SplitCells(string text) => [.. WatchPlan.SeparatorPattern().Split(text).Select(UserInput.Text).Where(cell => cell.Length > 0)];
}

/// <summary>调整级别: open steps get the deadlines of the new level, still counted from the time of the report.</summary>
internal sealed class ChangeLevel(EmergencyLaw law) : EntityAction<Emergency, ChangeLevel.Request>
{
    internal sealed record Request(long Version, [FormField("级别")] EmergencyLevel Level, [FormField("依据", MaxLength = 500)] string Reason)
        : IRequest,
            IHasReason;

    public override Task<Refusal?> Execute(Emergency entity, Request request, UnitOfWork work)
    {
        if (entity.Level == request.Level)
            return Task.FromResult<Refusal?>(Refusal.OfField("level-same", "level", "已经是该级别。"));
        var times = law.BuildSteps(request.Level, entity.ReportedAt, BeijingTime.DayOf(entity.ReportedAt)).ToDictionary(each => each.Name, each => each.DueAt);
        entity.Steps = [.. entity.Steps.Select(each => each.DoneAt is null && times.TryGetValue(each.Name, out var due) ? each with { DueAt = due } : each)];
        work.AddHistory($"级别由{entity.Level.InChinese()}调整为{request.Level.InChinese()}");
        entity.Level = request.Level;
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>总结: records the lessons learned.</summary>
internal sealed class ReviewEmergency : EntityAction<Emergency, ReviewEmergency.Request>
{
    internal sealed record Request(
        long Version,
        [FormField<Emergency>("总结", Hint = "事件原因、处置经验教训和预案修订建议")] string Lessons,
        [FormField("损害评估", Optional = true, MaxLength = 2000, Hint = "评估机构、报告编号和直接经济损失；如未评估，无需填写")] string? Assessment = null
    ) : IRequest;

    public override Task<Refusal?> Execute(Emergency entity, Request request, UnitOfWork work)
    {
        entity.Lessons = request.Lessons.Trim();
        entity.Assessment = UserInput.Optional(request.Assessment);
        return Task.FromResult<Refusal?>(null);
    }
}
