using Qingjian.Platform.Edge;
using Qingjian.Platform.Lives;
using Qingjian.Registry.Contract;
using Qingjian.Vocabulary;

namespace Qingjian.Matters.Emergencies;

/// <summary>完成步骤: one that is named, so that two people who do the same do not complete two.</summary>
internal sealed class DoStep : ActOn<Emergency, DoStep.Request>
{
    internal sealed record Request(long Version, [Asks("步骤", Most = 40)] string Name, [Asks("完成情况", Most = 500)] string Note) : IAsk;

    public override Task<Refusal?> Do(Emergency thing, Request ask, Work work)
    {
        var name = Typed.Text(ask.Name);
        if (thing.Steps.FirstOrDefault(each => each.Name == name) is not { } step)
            return Task.FromResult<Refusal?>(
                Refusal.OfField("step-unknown", "name", $"没有这个步骤，步骤有：{string.Join("、", thing.Steps.Select(each => each.Name))}。")
            );
        if (step.DoneAt is not null)
            return Task.FromResult<Refusal?>(Refusal.OfField("step-done", "name", $"{name}已由{step.By}完成。"));
        thing.Complete(name, work, ask.Note.Trim());
        work.Say($"{name}：{ask.Note.Trim()}");
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>布设监测点.</summary>
internal sealed class AddWatchPoint(IDivisions divisions) : ActOn<Emergency, AddWatchPoint.Request>
{
    internal sealed record Request(
        long Version,
        [Asks("点位", Most = 40, Example = "例如：下游500米桥")] string Name,
        [Asks("监测项目", Most = 200, Example = "例如：苯、pH")] string Factors,
        [Asks("经度", Optional = true, To = 180)] double? Longitude = null,
        [Asks("纬度", Optional = true, To = 90)] double? Latitude = null
    ) : IAsk;

    public override Task<Refusal?> Do(Emergency thing, Request ask, Work work)
    {
        var name = ask.Name.Trim();
        if (thing.Points.Any(each => each.Name == name))
            return Task.FromResult<Refusal?>(Refusal.OfField("watch-known", "name", "已经有这个点位。"));
        if (ask.Longitude is null != ask.Latitude is null)
            return Task.FromResult<Refusal?>(Refusal.OfField("watch-place", ask.Longitude is null ? "longitude" : "latitude", "经度和纬度要一起填写。"));
        if (ask is { Longitude: { } lon, Latitude: { } lat } && divisions.At(lon, lat) is { } at && at[..4] != thing.Division[..4])
            return Task.FromResult<Refusal?>(Refusal.OfField("watch-place", "longitude", $"这个位置在{divisions.NameOf(at)}，请核对经度和纬度。"));
        thing.Points = [.. thing.Points, new(name, ask.Longitude, ask.Latitude, ask.Factors.Trim())];
        work.Say($"布设监测点：{name}");
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>录入监测结果 of a round, as laboratories read them out: a line for each value.</summary>
internal sealed class EnterRound : ActOn<Emergency, EnterRound.Request>
{
    internal sealed record Request(
        long Version,
        [Asks("采样时间")] DateTimeOffset At,
        [Asks("结果", Most = 5000, Hint = "每行一个：点位、项目、数值、单位，超标的在最后写“超标”，可从表格复制")] string Lines,
        [Asks("第几轮", Optional = true, Hint = "不填就是新的一轮")] int? Round = null
    ) : IAsk;

    public override Task<Refusal?> Do(Emergency thing, Request ask, Work work)
    {
        var last = thing.Values.Count == 0 ? 0 : thing.Values.Max(each => each.Round);
        var round = ask.Round ?? last + 1;
        if (round < 1 || round > last + 1)
            return Task.FromResult<Refusal?>(Refusal.OfField("watch-round", "round", $"现在到第{last}轮，可以补录以前的，或者录第{last + 1}轮。"));
        if (ask.At > work.Now)
            return Task.FromResult<Refusal?>(Refusal.OfField("watch-time", "at", "采样时间不能晚于现在。"));
        var values = new List<WatchValue>();
        foreach (var line in ask.Lines.Split('\n').Select(each => each.Trim()).Where(each => each.Length > 0))
        {
            var cells = line.Split(['\t', ',', '，', '、', ' '], StringSplitOptions.RemoveEmptyEntries).Select(Typed.Text).ToList();
            if (cells.Count < 3 || !thing.Points.Any(point => point.Name == cells[0]))
                return Task.FromResult<Refusal?>(
                    Refusal.OfField(
                        "watch-line",
                        "lines",
                        $"“{line[..Math.Min(40, line.Length)]}”看不懂：要有已布设的点位、项目和数值，例如“下游500米桥 苯 0.02 mg/L”。"
                    )
                );
            values.Add(
                new(round, cells[0], cells[1], cells[2], cells.Count > 3 && cells[3] != "超标" ? cells[3] : "", cells[^1] == "超标", ask.At, work.Caller.Name)
            );
        }
        // What is entered again for the same round corrects what stood there.
        var before = thing.Values.Where(each => values.Exists(now => now.Round == each.Round && now.Point == each.Point && now.Factor == each.Factor)).ToList();
        thing.Values = [.. thing.Values.Except(before), .. values];
        thing.Complete("布点监测", work, $"第{round}轮监测");
        work.Say(
            $"第{round}轮监测：{values.Count}个结果，超标{values.Count(each => each.Over)}个"
                + (before.Count == 0 ? "" : $"；更正{string.Join("、", before.Select(each => $"{each.Point}{each.Factor}（原{each.Value}{each.Unit}）"))}")
        );
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>调整级别: open steps take the times of the new one, counted from the same moment.</summary>
internal sealed class ChangeLevel(EmergencyLaw law) : ActOn<Emergency, ChangeLevel.Request>
{
    internal sealed record Request(long Version, [Asks("级别")] EmergencyLevel Level, [Asks("依据", Most = 500)] string Reason) : IAsk, IReasoned;

    public override Task<Refusal?> Do(Emergency thing, Request ask, Work work)
    {
        if (thing.Level == ask.Level)
            return Task.FromResult<Refusal?>(Refusal.OfField("level-same", "level", "已经是这个级别。"));
        var times = law.For(ask.Level, thing.ReportedAt, BeijingTime.DayOf(thing.ReportedAt)).ToDictionary(each => each.Name, each => each.DueAt);
        thing.Steps = [.. thing.Steps.Select(each => each.DoneAt is null && times.TryGetValue(each.Name, out var due) ? each with { DueAt = due } : each)];
        work.Say($"级别由{thing.Level.InChinese()}调整为{ask.Level.InChinese()}");
        thing.Level = ask.Level;
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>总结: what was learned.</summary>
internal sealed class ReviewEmergency : ActOn<Emergency, ReviewEmergency.Request>
{
    internal sealed record Request(
        long Version,
        [Asks("总结", Most = 5000, Hint = "原因、处置中的得失、预案要改什么")] string Lessons,
        [Asks("损害评估", Optional = true, Most = 2000, Hint = "评估机构、报告编号和直接经济损失；没有评估的不填")] string? Assessment = null
    ) : IAsk;

    public override Task<Refusal?> Do(Emergency thing, Request ask, Work work)
    {
        thing.Lessons = ask.Lessons.Trim();
        thing.Assessment = string.IsNullOrWhiteSpace(ask.Assessment) ? null : ask.Assessment.Trim();
        return Task.FromResult<Refusal?>(null);
    }
}
