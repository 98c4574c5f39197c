using Qingjian.Matters.Rectification;

namespace Qingjian.Matters.Campaigns;

/// <summary>编发通报 of a week or a month: the figures are counted, the plan for the next is written.</summary>
[Issues("BULLETIN")]
internal sealed class IssueBulletin(MattersDb db, CampaignProgress progress) : EntityAction<Campaign, IssueBulletin.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("从")] DateOnly From,
        [FormField("到")] DateOnly Until,
        [FormField("下一步安排", MaxLength = 2000, Hint = "下周或下月的检查点位和工作要求")] string Next
    ) : IRequest;

    public override async Task<Refusal?> Execute(Campaign entity, Request request, UnitOfWork work)
    {
        if (request.Until < request.From)
            return Refusal.OfField("campaign-days", "until", "结束日期不能早于开始日期。");
        if (request.From < entity.From || request.Until > work.Today)
            return Refusal.OfField(
                "campaign-span",
                request.Until > work.Today ? "until" : "from",
                $"通报的时间应在行动开始（{entity.From:yyyy-MM-dd}）到今天之间。"
            );
        var (overall, inPeriod) = (
            await progress.LoadProgress(entity.Id, from: null, until: null, work.Cancellation),
            await progress.LoadProgress(entity.Id, request.From, request.Until, work.Cancellation)
        );
        var problems = await db.Set<Problem>()
            .AsNoTracking()
            .Where(each =>
                each.CampaignId == entity.Id && each.FoundOn >= request.From && each.FoundOn <= request.Until && each.State != ProblemState.Withdrawn
            )
            .OrderBy(each => each.ListedAt)
            .Take(30)
            .ToListAsync(work.Cancellation);
        work.AddHistory($"编发{request.From:MM-dd}至{request.Until:MM-dd}通报");
        return await work.Issue(
            "BULLETIN",
            [
                new("行动名称", entity.Title),
                new("时间", $"{PaperWords.Of(request.From)}至{PaperWords.Of(request.Until)}"),
                new("本期检查", $"检查点位{inPeriod.Totals.Done}个，发现问题的{inPeriod.Totals.Found}个。"),
                new(
                    "总体进展",
                    $"共{overall.Totals.Points}个点位，已检查{overall.Totals.Done}个；列入问题清单{overall.Totals.Problems}个，已销号{overall.Totals.Mended}个。"
                ),
                new(
                    "各区县",
                    string.Join("\n", overall.Counties.Select(each => $"{each.Name}：{each.Points}个点位，已检查{each.Done}个，有问题{each.Found}个"))
                ),
                new(
                    "主要问题",
                    problems.Count == 0 ? "本期没有发现问题。" : string.Join("\n", problems.Select((each, at) => $"{at + 1}．{each.Target}：{each.Matter}"))
                ),
                new("下一步安排", request.Next.Trim()),
            ]
        );
    }
}
