using Qingjian.Ambient.Forecasts;

namespace Qingjian.Ambient.Episodes;

/// <summary>提请启动预警. The official forecast gives the level; people may ask for another, and the episode shows both.</summary>
internal static class ProposeEpisode
{
    private const int RecordedDaysBack = 366;

    internal sealed record Request(
        [FormField("启动时间")] DateTimeOffset FromAt,
        [FormField("预计解除时间", Hint = "到期自动解除，此前可以延长")] DateTimeOffset UntilAt,
        [FormField<Episode>(Example = "例如：与气象台会商，静稳天气持续，扩散条件差")] string Reason,
        [FormField("预警级别", Optional = true, Hint = "不选则按预报达到的级别")] ControlLevel? Level = null,
        [FormField("地区", Optional = true, Hint = "不选表示整个辖区")] string? Division = null,
        [FormField("补录", Optional = true, Hint = "预警已经另行发布并通知了企业；停限产自启动时间起核查")] bool Recorded = false
    );

    internal sealed record Proposed(string Id);

    public static async Task<Outcome<Proposed>> Handle(
        [Validated] Request request,
        AmbientDb db,
        IDivisions divisions,
        Staging staging,
        OfficialOutlook outlook,
        Grading grading,
        Workflow<Episode> workflow,
        CancellationToken ct
    )
    {
        if (ValidateTimes(request, db.Now) is { } fault)
            return fault;
        if (
            divisions.Find(request.Division ?? db.Caller.DivisionCode) is not { Code.Length: 6 } area
            || !DivisionScope.Prefix(area.Code).StartsWith(db.Caller.Division, StringComparison.Ordinal)
        )
            return Refusal.OfField("episode-area", "division", "请选择本辖区内的地区。");
        var day = BeijingTime.DayOf(request.FromAt < db.Now ? request.FromAt : db.Now);
        var official = (await outlook.LoadInForce(day, db.Now, ct))[area.Code].ToList();
        // Pollution forecast for days after the proposed end does not justify the warning.
        var relevantForecasts = official.FindAll(each => BeijingTime.StartOf(each.Day) < request.UntilAt);
        var suggested = grading.FindWarningLevel(relevantForecasts, day);
        if ((request.Level ?? suggested) is not { } level || !Enum.IsDefined(level))
            return Refusal.OfField("episode-level", "level", "没有达到预警条件的正式预报；如按会商意见提请，请选择预警级别。");
        var year = db.Today.Year;
        // Taking the number blocks concurrent proposals, so two of them cannot both find the same period free.
        var episode = new Episode
        {
            Id = NewId.Make(),
            Number = $"重污染〔{year}〕{await db.NextNumber("episode", "", year, ct)}号",
            Division = area.Code,
            Guests = NameList.Of(divisions.AreasBelow(area.Code)),
            AreaName = area.Name,
            Level = level,
            FromAt = request.FromAt,
            UntilAt = request.UntilAt,
            Recorded = request.Recorded,
            Reason = UserInput.Text(request.Reason),
            ForecastSaid =
                relevantForecasts.Count > 0 ? $"{DescribeLevelMet(suggested)}：{OfficialOutlook.InWords(relevantForecasts)}" : "没有本地区的正式预报",
            ProposedById = db.Caller.PersonId,
            ProposedBy = db.Caller.Name,
            ProposedAt = db.Now,
        };
        if (await staging.CheckEndTime(episode, episode.UntilAt, ct) is { } unfit)
        {
            await db.DiscardChanges();
            return unfit;
        }
        await workflow.Commit(episode, workflow.BeginCreate(episode, "propose", $"{(episode.Recorded ? "补录" : "提请启动")}{level.InChinese()}预警", ct));
        return new Proposed(episode.Id);
    }

    private static Refusal? ValidateTimes(Request request, DateTimeOffset now) =>
        request.FromAt < now.AddDays(-RecordedDaysBack) || request.FromAt > now.AddDays(Episode.LongestDays)
            ? Refusal.OfField("episode-from", "fromAt", "启动时间与当前时间相差过大，请核对。")
        : !request.Recorded && request.UntilAt <= now ? Refusal.OfField("episode-past", "untilAt", "预计解除时间已过；已经另行发布过的预警，请打开“补录”。")
        : null;

    private static string DescribeLevelMet(ControlLevel? level) => level is { } met ? $"达到{met.InChinese()}预警条件" : "未达到预警条件";
}
