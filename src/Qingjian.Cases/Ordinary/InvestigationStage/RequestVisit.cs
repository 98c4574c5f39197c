using Qingjian.Cases.Ordinary.Prefill;
using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Cases.Ordinary.InvestigationStage;

/// <summary>申请再次检查: an officer of the case requests a field task. It does not count among the year's visits, and its record enters the case
/// automatically.</summary>
internal sealed class RequestVisit(CaseServices services, MakeTask maker) : CaseAction<RequestVisit.Request>(services)
{
    internal sealed record Request(
        long Version,
        [FormField("目的", From = OrderFact.VisitPurpose)] VisitPurpose Purpose,
        [FormField("待查事项", MaxLength = 1000, From = OrderFact.VisitMatter)] string Matter
    ) : IRequest;

    protected override Rule<CaseWork>[] Rules =>
        [
            CaseRules.Handler,
            new("visit-out", "上一次申请的检查已经反馈", "", async it =>
                await ListPendingVisits(it) is [var visit, ..] ? $"任务{visit.TaskNumber}尚未反馈，请待其完成后再申请。" : null
            ),
        ];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new(
                "visit-after-report",
                "补充调查在调查终结以前进行",
                "生态环境行政处罚办法第四十条",
                it => it.Request.Purpose == VisitPurpose.Supplement && it.Case.State is not (CaseState.Filed or CaseState.Investigating),
                "调查已经终结；如需补充调查，请先退回补充调查。"
            )
            {
                Field = "purpose",
            },
            new(
                "order-not-served",
                "复查在责令改正决定书送达以后进行",
                "生态环境行政处罚办法第九条",
                it => it.Request.Purpose == VisitPurpose.Reinspection && it.Case.Rectification?.ServedOn is null,
                "责令改正决定书送达以后才能复查，请先责令改正并登记送达。"
            )
            {
                Field = "purpose",
            },
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var caseFile = work.Case;
        // A case of daily fines has no clue of its own.
        var originalCaseId = caseFile.OriginalId ?? caseFile.Id;
        var clue = await work.Db.Clues.IgnoreQueryFilters().AsNoTracking().FirstAsync(each => each.CaseId == originalCaseId, work.Cancellation);
        var matter = request.Matter.Trim();
        var task = await maker.ForRecheck(clue, caseFile.Id, new(request.Purpose.InChinese(), matter), work.Cancellation);
        work.CreateTask(task, $"发起任务，来自案件 {caseFile.Number}");
        caseFile.Visits = [.. caseFile.Visits, new(task.Id, task.Number, request.Purpose, matter, work.Today)];
        var isSealed = await work.Db.CaseSeals.AnyAsync(seal => seal.ObjectId == caseFile.Id, work.Cancellation);
        work.AddHistory($"申请{request.Purpose.InChinese()}，任务 {task.Number}{(isSealed ? "（保密：派发人和检查人员须是专案组成员）" : "")}", matter);
        return null;
    }

    /// <summary>The visits whose officers are not back, and whose task was not called off.</summary>
    public static async Task<IReadOnlyList<CaseVisit>> ListPendingVisits(CaseWork work)
    {
        var ids = work.Case.Visits.Where(visit => visit.Found is null).Select(visit => visit.TaskId).ToList();
        if (ids.Count == 0)
            return [];
        var running = await work
            .Db.Tasks.EvenWithheld()
            .Where(task => ids.Contains(task.Id) && task.FeedbackAt == null && (task.State != TaskState.Dismissed || task.MergedInto != null))
            .Select(task => task.Id)
            .ToListAsync(work.Cancellation);
        return [.. work.Case.Visits.Where(visit => running.Contains(visit.TaskId))];
    }
}
