using Qingjian.Matters.Complaints;
using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Platform.Documents.Masking;

namespace Qingjian.Matters.Corrections;

/// <summary>Masks the informants in text that a correction enters into a clue or task, or that leaves with a clue, as on first entry.</summary>
internal sealed class HiddenInformants(MattersDb db, InformantMasks masks, SealInformant seal) : IClueInformants
{
    public async Task Hide(CorrectionContext<Clue> correction)
    {
        if (correction.IsPreview)
            return;
        var clue = correction.Entity;
        foreach (var mask in await Of(clue, correction.Work.Cancellation))
        {
            correction.Reason = mask.Hide(correction.Reason);
            if (!correction.Changed(nameof(clue.Content), nameof(clue.Place), nameof(clue.Target), nameof(clue.Reply), nameof(clue.Opinion)))
                continue;
            clue.Content = db.Seal(clue.Id, "事项", clue.Content, mask);
            correction.Set(each => each.Place, db.Seal(clue.Id, "地点", clue.Place, mask));
            if (clue.EnterpriseId is null)
                correction.Set(each => each.Target, db.Seal(clue.Id, "对象", clue.Target, mask));
            if (correction.Changed(nameof(clue.Reply), nameof(clue.Opinion)))
                (clue.Reply, clue.Opinion) = (clue.Reply is { } reply ? mask.Hide(reply, true) : null, clue.Opinion is { } said ? mask.Hide(said) : null);
        }
    }

    public async Task Hide(CorrectionContext<FieldTask> correction)
    {
        if (correction.IsPreview)
            return;
        var task = correction.Entity;
        if (await db.Clues.AsNoTracking().FirstOrDefaultAsync(each => each.Id == task.ClueId, correction.Work.Cancellation) is not { } clue)
            return;
        foreach (var mask in await Of(clue, correction.Work.Cancellation))
        {
            correction.Reason = mask.Hide(correction.Reason);
            if (!correction.Changed(nameof(task.Facts), nameof(task.Place), nameof(task.Instruction)))
                continue;
            (task.Facts, task.Place) = (mask.Hide(task.Facts), mask.Hide(task.Place));
            task.Instruction = task.Instruction is { } said ? mask.Hide(said) : null;
        }
    }

    public async Task<string?> Without(Clue clue, string? text, CancellationToken ct)
    {
        if (string.IsNullOrEmpty(text))
            return text;
        var (all, sent) = (await Of(clue, ct), await db.Originals(clue.Id, ct));
        if (sent.Count > 0 || InformantMask.IsNeededFor(text))
            all.Add(InformantMask.Of("", "", sent.Select(each => each.Text).Append(text)));
        return all.Aggregate(text, (said, mask) => mask.Hide(said, officePhones: true));
    }

    private async Task<List<InformantMask>> Of(Clue clue, CancellationToken ct)
    {
        var all = new List<InformantMask>();
        foreach (var complaint in await db.Set<Complaint>().AsNoTracking().Where(each => each.ClueId == clue.Id).ToListAsync(ct))
            all.Add((await seal.Recall(complaint, clue.EnterpriseId, ct)).Mask);
        if (await masks.OfClue(clue, ct) is { } own)
            all.Add(own);
        return all;
    }
}
