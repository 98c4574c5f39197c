using Qingjian.Matters.Contract;
using Qingjian.Staff.Library;

namespace Qingjian.Staff.Experts.Invitations;

/// <summary>出具意见: the opinion becomes a paper and is never changed. For an outside expert the inviter enters it, with the sheet that the expert
/// signed.</summary>
[Issues("EXPERT-OPINION")]
internal sealed class GiveOpinion(GuideFiles guideFiles, IEnumerable<IAdvisable> matters) : EntityAction<ExpertInvitation, GiveOpinion.Request>
{
    internal sealed record Request(
        long Version,
        [FormField<ExpertInvitation>(Hint = "请填写结论和依据。提交后不能修改。")] string Opinion,
        [FormField("附件", Optional = true, Hint = "外聘专家的意见须附本人签名的原件扫描件。")] IReadOnlyList<string>? FileIds = null
    ) : IRequest;

    public override async Task<Refusal?> Guard(ExpertInvitation entity, UnitOfWork work)
    {
        if (entity.CheckMayAnswer(work.Caller) is { } refusal)
            return refusal;
        foreach (var kind in matters)
            if (await kind.IsArchived(entity.MatterId, work.Cancellation))
                return Refusal.Of("invitation-archived", "案卷已经归档，不能再增加材料。请邀请人撤回本次邀请。");
        return null;
    }

    public override async Task<Refusal?> Execute(ExpertInvitation entity, Request request, UnitOfWork work)
    {
        if (!(await guideFiles.ResolveFiles(request.FileIds, [], "fileIds", work.Cancellation)).Try(out var files, out var why))
            return why;
        if (entity.PersonId is null && files.Count == 0)
            return Refusal.OfField("opinion-unsigned", "fileIds", "代外聘专家录入意见，请上传其签名的意见原件。");
        (entity.Opinion, entity.Enclosures, entity.GivenAt) = (UserInput.Text(request.Opinion), files, work.Now);
        foreach (var file in files)
            work.Audit.AddEvidence("evidence.add", file.Sha256, file.Size);
        await IssuePaper(entity, work, entity.PersonId is null ? $"由{work.Caller.Name}按签名原件录入" : "专家本人登录系统提交");
        work.AddHistory($"专家{entity.ExpertName}出具意见");
        return null;
    }

    /// <summary>Issues the opinion as it stands.</summary>
    public static Task<Paper> IssuePaper(ExpertInvitation entity, UnitOfWork work, string submissionMethod, string? correctsId = null) =>
        work.Issue(
            "EXPERT-OPINION",
            head =>
                [
                    new Form([
                        new([new("案件或任务", entity.Matter)]),
                        new([new("专家", entity.ExpertName), new("单位", entity.ExpertUnit)]),
                        new([new("邀请人", entity.InviterName), new("邀请日期", PaperWords.Of(BeijingTime.DayOf(entity.InvitedAt)))]),
                        new([new("利害关系", "专家已声明与当事人没有利害关系")]),
                        new([new("提交方式", submissionMethod)]),
                    ]),
                    .. BuildSection("一、咨询的问题", entity.Question),
                    .. BuildSection("二、专家意见", entity.Opinion!),
                    .. entity.Enclosures.Select((file, at) => Passages.Body($"附件{at + 1}：{file.Name}")),
                    head.Sign,
                ],
            correctsId: correctsId
        );

    private static IEnumerable<Block> BuildSection(string heading, string text) =>
        [Passages.BuildHeading(heading), .. text.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries).Select(Passages.Body)];
}
