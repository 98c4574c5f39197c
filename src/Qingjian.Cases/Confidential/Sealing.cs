using Qingjian.Cases.Ordinary;
using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Platform.Documents.OfficialSeals.Requests;
using Qingjian.Platform.Documents.OfficialSeals.Seals;

namespace Qingjian.Cases.Confidential;

/// <summary>Puts a case under seal; the query filter of every module respects the seals.</summary>
internal static class Sealing
{
    /// <summary>The states in which a case can be sealed: a decided case has already been passed on to other workflows.</summary>
    public static readonly CaseState[] SealableStates = [.. CaseStateMachine.Undecided, CaseState.Suspended];

    /// <summary>Refuses to seal a linked case separately, because that would hide the shared evidence from those who handle the other cases.</summary>
    public static Refusal? CheckSealable(Case caseFile) =>
        caseFile.FirmCaseId is null ? null : Refusal.Of("seal-linked", "本案与原案共用证据，不能单独保密。请在原案中设为保密，尚未决定的关联案件随之保密。");

    /// <summary>Updates the seals to match the team, adding any officers who are out on a visit. Anything added to the case later is sealed by its own
    /// commit.</summary>
    public static async Task Reseal(this CaseWork work, SpecialCase special)
    {
        var caseFile = work.Case;
        var existingSeals = await work.Db.CaseSeals.Where(seal => seal.CaseId == caseFile.Id).ToListAsync(work.Cancellation);
        // Whoever adds to the case at the same moment is told to reload, so that no addition escapes the seal.
        work.Db.Entry(caseFile).Property(each => each.ActedAt).IsModified = true;
        if (await work.Db.HasOfficialSeal(caseFile.Agency.Name, caseFile.Division, work.Cancellation))
            work.Audit.Publish(new StampingChanged(caseFile.Id));
        if (!special.IsSealed)
        {
            work.Db.RemoveRange(existingSeals);
            return;
        }
        // The cases against the party's responsible persons reveal the same facts.
        var linked = await work.Db.Set<Case>().AsNoTracking().Where(each => each.FirmCaseId == caseFile.Id).ToListAsync(work.Cancellation);
        List<Case> family = [caseFile, .. linked.Where(each => each.State == CaseState.Filing || SealableStates.Contains(each.State))];
        var cases = family.ConvertAll(each => each.Id);
        var visits = await CaseVisits.Load(work, family);
        var crews = visits.Out.Select(officer => new SpecialMember(officer.PersonId, officer.Name, "检查人员"));
        special.Members = [.. special.Members.UnionBy(crews, member => member.PersonId)];
        var readers = NameList.Of(special.Members.Select(member => member.PersonId));
        existingSeals.ForEach(seal => seal.Readers = readers);
        var evidence = await work.Db.Set<CaseEvidence>().AsNoTracking().Where(piece => cases.Contains(piece.CaseId)).ToListAsync(work.Cancellation);
        List<object> rows = [.. evidence, .. await work.SubProcedures(), .. visits.Rows];
        var ids = rows.OfType<IStateful>().Select(entity => entity.Id).Concat(rows.OfType<IHoldsFiles>().SelectMany(holder => holder.Files()));
        var advice = await work.Advice.ListFor([.. cases, .. rows.OfType<FieldTask>().Select(task => task.Id)], work.Cancellation);
        var adviceIds = advice.SelectMany(each => each.MaterialIds.Concat(each.EnclosureIds).Append(each.Id));
        var labRecordIds = await work.Laboratory.ListRecordIds([.. rows.OfType<Inspection>().Select(record => record.Id)], work.Cancellation);
        var tracks = family.SelectMany(each => each.ListCompanions()).Select(track => (track.Type, track.Id));
        var handedInFileIds = await work.Files.ListHandedInIds([.. cases.Select(id => ("case", id)), .. tracks], work.Cancellation);
        var owners = family.SelectMany(each => each.ListOwnerIds());
        List<string> objectIds = [.. owners.Concat(ids).Concat(adviceIds).Concat(labRecordIds).Concat(handedInFileIds)];
        var corrections = await work.Db.ListCorrectionIds(objectIds, work.Cancellation);
        objectIds.AddRange(await work.Db.ListRequestIds(objectIds, work.Cancellation));
        foreach (var id in objectIds.Concat(corrections).Except(existingSeals.Select(seal => seal.ObjectId)))
            work.Db.Add(
                new CaseSeal
                {
                    CaseId = caseFile.Id,
                    ObjectId = id,
                    Readers = readers,
                }
            );
    }
}
