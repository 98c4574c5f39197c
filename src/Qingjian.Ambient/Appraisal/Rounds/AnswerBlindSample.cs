using Qingjian.Ambient.Laboratories.Stations;

namespace Qingjian.Ambient.Appraisal.Rounds;

/// <summary>报送结果 for a station in the caller's area. The result may be resubmitted until the deadline.</summary>
internal sealed class AnswerBlindSample : EntityAction<BlindRound, AnswerBlindSample.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("监测站")] string LaboratoryId,
        [FormField("测定值", Hint = "揭晓之前不再显示；截止之前可以重新报送，以最后一次为准。")] decimal Value
    ) : IRequest;

    public override Task<Refusal?> Guard(BlindRound entity, UnitOfWork work) =>
        Task.FromResult(
            work.Caller.Is(entity.OrganiserId) ? Refusal.Of("blind-organiser", "您知道标准值，不能报送结果，请由监测站的人员报送。")
            : work.Now > entity.DueAt ? Refusal.Of("blind-late", "已过截止日期，不能再报送；请等待揭晓。")
            : null
        );

    public override Task<Refusal?> Execute(BlindRound entity, Request request, UnitOfWork work) =>
        Task.FromResult(Concentration.Validate("value", request.Value) ?? RecordAnswer(entity, request, work));

    private static Refusal? RecordAnswer(BlindRound round, Request request, UnitOfWork work)
    {
        var stationAnswer = round.Answers.FirstOrDefault(each => each.LaboratoryId == request.LaboratoryId);
        if (stationAnswer is null || !stationAnswer.Division.StartsWith(work.Caller.Division, StringComparison.Ordinal))
            return Refusal.OfField("blind-station", "laboratoryId", "请选择本辖区内参加考核的监测站。");
        round.Answers =
        [
            .. round.Answers.Select(each => each == stationAnswer ? stationAnswer with { Value = request.Value, By = work.Caller.Name, At = work.Now } : each),
        ];
        work.AddHistory($"{stationAnswer.Laboratory}{(stationAnswer.Value is null ? "报送" : "重新报送")}结果");
        return null;
    }
}
