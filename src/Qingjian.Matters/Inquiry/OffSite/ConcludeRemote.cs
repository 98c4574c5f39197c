using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Inquiry.OffSite;

/// <summary>作出结论: what was looked at is frozen into the record; a suspicion becomes a clue.</summary>
[Issues("REMOTE")]
internal sealed class ConcludeRemote(MattersDb db, OffSiteData offSiteData, ISources sources, EnterClue entry)
    : EntityAction<RemoteCheck, ConcludeRemote.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("核查情况", MaxLength = 4000, Hint = "查看的数据、视频、用电情况和材料，以及判断依据")] string Findings,
        [FormField("建议到现场检查", Optional = true)] bool Visit = false
    ) : IRequest;

    public override async Task<Refusal?> Execute(RemoteCheck entity, Request request, UnitOfWork work)
    {
        (entity.Seen, entity.Findings, entity.DoneBy, entity.DoneAt) = (
            await offSiteData.ListLines(entity, work.Cancellation),
            request.Findings.Trim(),
            work.Caller.Name,
            work.Now
        );
        if (request.Visit)
        {
            entity.State = RemoteState.Suspect;
            var firm = await sources.FindEnterprise(entity.EnterpriseId, work.Cancellation);
            var clue = await entry.Make(
                new()
                {
                    SourceCode = "routine_inspection",
                    FoundAt = work.Now,
                    EnterpriseId = entity.EnterpriseId,
                    Target = entity.EnterpriseName,
                    Division = entity.Division,
                    Place = RaisedClues.DescribePlace(firm, outlet: null),
                    Element = "other",
                    Content = entity.Findings,
                },
                work.Cancellation
            );
            work.Create(clue, "register", "非现场检查发现疑点，登记线索");
        }
        if (
            await db.Tasks.FirstOrDefaultAsync(each => each.Id == entity.TaskId, work.Cancellation) is { } task
            && await work.RunAction<FieldTask, TakeRemote, Visit>(task, new(request.Visit, entity.Findings, "")) is { } why
        )
            return why;
        work.AddHistory(request.Visit ? "建议现场检查" : "未发现问题");
        return await work.Issue(
            "REMOTE",
            [
                new("检查对象", entity.EnterpriseName),
                new("检查事项", entity.Matter),
                new("调取的内容", string.Join("\n", entity.Seen)),
                new("核查情况", entity.Findings),
                new(
                    "结论",
                    request.Visit ? "存在疑点，建议到现场检查。" : "未发现问题，不到现场检查。",
                    $"检查人：{work.Caller.Name}\n{PaperWords.Of(work.Today)}"
                )
                {
                    SignerId = Field.Actor,
                },
            ]
        );
    }
}
