using Qingjian.Matters.Complaints.Rewards;
using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Platform.Documents.Masking;
using Qingjian.Platform.Messaging.Assistant;

namespace Qingjian.Matters.Complaints;

/// <summary>Finds the complaints behind a question to the language model, also those that the caller does not see.</summary>
internal sealed class QuestionInformants(MattersDb db, SealInformant seal) : IQuestionInformants
{
    public async Task<Outcome<InformantMask[]>> FindInformants(ModelQuestion question, CancellationToken ct)
    {
        var (about, masks) = (question.About.ToList(), new List<InformantMask>());
        if (about.Count == 0)
            return masks.ToArray();
        var complaints = db.Set<Complaint>().IgnoreQueryFilters().AsNoTracking();
        var complaintClueIds = await complaints.Where(one => about.Contains(one.Id) && one.ClueId != null).Select(one => one.ClueId!).ToListAsync(ct);
        var clues = await db
            .Clues.IgnoreQueryFilters()
            .Where(clue => complaintClueIds.Contains(clue.Id) || about.Contains(clue.Id) || about.Contains(clue.CaseId!) || about.Contains(clue.TaskId!))
            .Select(clue => new { clue.Id, clue.CaseId })
            .ToListAsync(ct);
        var linkedIds = clues.SelectMany(clue => new[] { clue.Id, clue.CaseId }).OfType<string>().ToList();
        if (await db.CaseSeals.AnyAsync(each => linkedIds.Contains(each.ObjectId), ct))
            return ModelRefusals.Confidential;
        // What officers have recorded may be sent although a secret complaint led to it. The complaint itself may not.
        var quotesClue = complaintClueIds.Count == 0 && question.Materials.Any(each => each.Kind == MaterialKind.Complaint);
        foreach (var one in await complaints.Where(one => about.Contains(one.Id) || linkedIds.Contains(one.ClueId!)).ToListAsync(ct))
        {
            var (mask, fullyRead) = await seal.LoadMask(one, one.EnterpriseId, ct);
            if (!fullyRead)
                return Refusal.Of("assistant-keys", "加密保存的举报人信息无法读取，不能隐去，因此未发送给模型服务。请自行填写，并告知系统管理员。");
            if ((quotesClue || about.Contains(one.Id)) && await IsSecret(one, ct))
                return ModelRefusals.Informant;
            masks.Add(mask);
        }
        return masks.ToArray();
    }

    private async Task<bool> IsSecret(Complaint one, CancellationToken ct) =>
        (await db.ListOriginals(one.Id, ct))
            .Select(each => each.Text)
            .Concat([one.Text, one.Place, one.Remark ?? "", (await seal.LoadInformant(one, ct)).Name])
            .Any(InformantClauses.AsksSecrecyOrReward) || await db.Set<Reward>().IgnoreQueryFilters().AnyAsync(each => each.ComplaintId == one.Id, ct);
}
