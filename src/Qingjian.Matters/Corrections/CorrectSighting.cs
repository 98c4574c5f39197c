using Qingjian.Matters.Mobile.Notebooks;
using Qingjian.Matters.Mobile.Sightings;

namespace Qingjian.Matters.Corrections;

/// <summary>Corrects entry mistakes in a sighting. Once it has a clue, place and matter are corrected in the clue; the party stays in the sighting, where a
/// case takes it from.</summary>
internal sealed class CorrectSighting(MattersDb db)
{
    private const string IdentityField = nameof(Sighting.PartyIdentity);

    public static void Declare(CorrectionRules<Sighting> it)
    {
        it.RequiresAny(Permission.HandleTasks, Permission.TriageClues);
        it.Field(x => x.PartyForm);
        it.Field(x => x.PartyName);
        it.Field(x => x.CreditCode);
        it.Field(x => x.Representative);
        it.Field(x => x.Address);
        it.Secret(IdentityField, "身份证件号码", 30);
        it.DivisionField(x => x.Division).OnlyWhile(x => x is { ClueId: null, EnterpriseId: null });
        it.Field(x => x.Place).OnlyWhile(x => x.ClueId is null);
        it.Field(x => x.Matter).MayNameInformant().OnlyWhile(x => x.ClueId is null);
        it.CorrectedBy("link");
        it.AfterChange(correction => correction.Get<CorrectSighting>().Correct(correction));
        it.Withdraws(correction => correction.Get<CorrectSighting>().Withdraw(correction));
        it.NotWithdrawnWhen(x => x.State == SightingState.Unapproved, "已经当场检查，须先由局领导审批。不予批准以后可以撤回。");
        it.NotWithdrawnWhen(x => x.State == SightingState.Approved, "检查已经批准，不能撤回。如笔录有误，请补正。");
    }

    private async Task<Refusal?> Correct(CorrectionContext<Sighting> correction)
    {
        var (sighting, ct) = (correction.Entity, correction.Work.Cancellation);
        if (correction.Changed(nameof(sighting.CreditCode)) && sighting.CreditCode.Length > 0)
        {
            if (!CreditCode.Read(sighting.CreditCode).Try(out var read, out var why))
                return Refusal.OfField(why.Code, "creditCode", $"{why.Message}。");
            sighting.CreditCode = read.Code.Value;
        }
        if (correction.Secrets.TryGetValue(IdentityField, out var typed))
        {
            sighting.PartyIdentity = CodeText.Normalise(typed, out _);
            if (IdentityNumber.IsMistyped(sighting.PartyIdentity))
                return Refusal.OfField("correction-value", "partyIdentity", "身份证号码校验未通过，请对照证件核对。");
        }
        if (correction.Changed(nameof(sighting.Division)))
            correction
                .IncludeEntity(await db.Set<Notebook>().SingleAsync(book => book.Id == sighting.NotebookId, ct))
                .Set(book => book.Division, sighting.Division);
        if (sighting.SecondId is not null)
            correction.NoteUnchanged("笔录", "已签字的内容不作修改，入卷后请另附补正");
        if (sighting.EnterpriseId is not null)
            correction.NoteUnchanged("污染源档案", "请在档案中修改");
        else
            sighting.Target = sighting.PartyName.Length > 0 ? sighting.PartyName : sighting.Place;

        var clue = await db.Clues.FirstOrDefaultAsync(each => each.Id == sighting.ClueId, ct);
        if (clue?.CaseId is not null)
            correction.NoteUnchanged("案件", "当事人请在案件中更正");
        if (clue is null || !correction.Changed(nameof(sighting.Target)) || !CorrectClue.IsOpenToChange(clue))
            return null;
        correction.NoteConsequence($"线索 {clue.Number}", "对象一并改");
        return await correction
            .Get<CorrectClue>()
            .Correct(correction.IncludeEntity(clue).Set(each => each.Target, sighting.Target, "被反映的单位或个人", guarded: true));
    }

    private async Task<Refusal?> Withdraw(CorrectionContext<Sighting> correction)
    {
        correction.NoteUnchanged("手机上的现场记录", "照片和记录留存");
        if (await db.Clues.FirstOrDefaultAsync(each => each.Id == correction.Entity.ClueId, correction.Work.Cancellation) is not { } clue)
            return null;
        if (!CorrectClue.IsOpenToChange(clue))
            return Refusal.Of("correction-visited", "线索已经核查、移送或作出决定，不能撤回。");
        correction.NoteConsequence($"线索 {clue.Number}", "一并撤回");
        return await correction.Get<CorrectClue>().Withdraw(correction.IncludeEntity(clue));
    }
}
