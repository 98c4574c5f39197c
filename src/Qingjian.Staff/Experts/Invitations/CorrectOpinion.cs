using Qingjian.Matters.Contract;

namespace Qingjian.Staff.Experts.Invitations;

/// <summary>Issues a correcting paper when an outside expert's opinion was typed in differently from the signed original.</summary>
[Issues("EXPERT-OPINION")]
internal sealed class CorrectOpinion(StaffDb db, IEnumerable<IAdvisable> matters)
{
    public async Task<Refusal?> Correct(CorrectionContext<ExpertInvitation> correction)
    {
        var (entity, ct) = (correction.Entity, correction.Work.Cancellation);
        foreach (var kind in matters)
            if (await kind.IsArchived(entity.MatterId, ct))
                return Refusal.Of("invitation-archived", "案卷已经归档，不能再增加材料。意见以专家签名的原件为准。");
        correction.NoteConsequence("专家意见书", "另行出具更正意见；原意见和专家签名的原件留在案卷中");
        correction.NoteUnchanged("引用该意见的报告和决定", "不改写；如结论有出入，请交承办人复核");
        if (correction.IsPreview)
            return null;
        var papers = db.Set<Paper>().Where(paper => paper.OwnerId == entity.Id && paper.CorrectsId == null);
        var originalPaperId = await papers.Select(paper => paper.Id).FirstOrDefaultAsync(ct);
        await GiveOpinion.IssuePaper(entity, correction.Work, $"按签名原件更正录入，以最后一份为准。更正理由：{correction.Reason}", originalPaperId);
        return null;
    }
}
