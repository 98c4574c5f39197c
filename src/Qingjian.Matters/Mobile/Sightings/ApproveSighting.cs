using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Matters.Mobile.Notebooks;

namespace Qingjian.Matters.Mobile.Sightings;

/// <summary>
/// 补办审批 of an inspection that could not wait (国办发〔2024〕54号). It makes the clue and the task that an ordinary visit would have had. Nothing is dated
/// back: the paper shows when the officers began, when they reported and when it was approved.
/// </summary>
[Issues(PaperCode.VisitApproval)]
internal sealed class ApproveSighting(MattersDb db, TakeSighting sightings, SightedClue clues, MakeTask maker, Rulebook law)
    : EntityAction<Sighting, EmptyRequest>
{
    public override async Task<Refusal?> Guard(Sighting entity, UnitOfWork work)
    {
        if (entity.CheckMayDecide(work.Caller) is { } refusal)
            return refusal;
        if (entity.ClueId is { } id && !await db.Clues.AnyAsync(clue => clue.Id == id && clue.State == ClueState.Registered, work.Cancellation))
            return Refusal.Of("sighting-moved-on", "线索已经另行办理，不能再补办本次检查的审批。");
        return (await sightings.ValidateCrew(entity, work.Cancellation)).Try(out _, out var why)
            ? null
            : Refusal.Of(why.Code, $"{string.Concat(why.Fields!.Values.SelectMany(each => each))}本次检查不能批准，可以不予批准后另派人员核查。");
    }

    public override async Task<Refusal?> Execute(Sighting entity, EmptyRequest request, UnitOfWork work)
    {
        if (!(await sightings.ValidateCrew(entity, work.Cancellation)).Try(out var crew, out var crewRefusal))
            return crewRefusal;
        var book = await db.Set<Notebook>().IgnoreQueryFilters().SingleAsync(each => each.Id == entity.NotebookId, work.Cancellation);
        var existingClue = await db.Clues.FirstOrDefaultAsync(each => each.Id == entity.ClueId, work.Cancellation);
        var clue = existingClue ?? await clues.Make(entity, work.Cancellation);
        var task = await maker.ForPastVisit(clue, book.TaskId, crew, BeijingTime.DayOf(entity.BegunAt!.Value), work.Cancellation);
        book.Sent = book.Sent with { Crew = crew };
        (entity.DecidedAt, entity.RefusedFor) = (work.Now, null);

        if (existingClue is null)
            work.Create(clue, "register", SightedClue.FirstHistoryText);
        work.Create(task, "initiate", $"当场检查补办审批，来自线索 {clue.Number}");
        work.AddHistory($"补办审批，列为任务 {task.Number}").Publish(new SightingDecided(book.Id));
        return await work.RunAction<Clue, InspectedAtOnce, InspectedAtOnce.By>(clue, new(task))
            ?? await work.RunAction<FieldTask, ApproveAfterwards, ApproveAfterwards.Form>(task, new(BuildApprovalFields(entity, clue, task, work)));
    }

    /// <summary>What the 行政检查审批表 says.</summary>
    public Field[] BuildApprovalFields(Sighting sighting, Clue clue, FieldTask task, UnitOfWork work) =>
        [
            new("检查对象", task.Target),
            new("检查地点", task.Place),
            new("任务编号", task.Number),
            new("检查类型", "个案检查（现场发现，当场实施后补办审批）"),
            new("年度频次", "不计入"),
            new("检查依据", $"案件线索{clue.Number}；{VisitNotice.CiteInspectionPower(law, task.VisitOn!.Value)}、《中华人民共和国行政处罚法》第五十四条"),
            new("检查事项", task.Facts),
            new("当场实施的理由", sighting.Urgency!),
            new("检查时间", $"{PaperWords.Of(sighting.BegunAt!.Value)}起"),
            new("报告时间", PaperWords.Of(sighting.ReportedAt)),
            new("检查人员及证号", string.Join("\n", task.Crew.Select(each => $"{each.Name}（执法证号：{each.Certificate}）{each.Unit}"))),
            new("资格核对", "两名检查人员的执法证件在检查当日有效。"),
            new("审批意见", "同意补办检查审批手续。", $"审批人：{work.Caller.Name}\n{PaperWords.Of(work.Now)}") { SignerId = Field.Actor },
        ];
}
