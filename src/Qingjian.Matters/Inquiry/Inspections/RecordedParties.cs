namespace Qingjian.Matters.Inquiry.Inspections;

/// <inheritdoc cref="IRecordedParties"/>
internal sealed class RecordedParties(MattersDb db) : IRecordedParties
{
    public async Task<IReadOnlyList<RecordedParty>> ListParties(IReadOnlyCollection<string> enterpriseIds, CancellationToken ct)
    {
        var records = await db
            .Inspections.AsNoTracking()
            .Where(record => record.SealedAt != null && enterpriseIds.Contains(record.EnterpriseId!))
            .Where(record => !db.Set<InspectionAmendment>().Any(amendment => amendment.InspectionId == record.Id))
            // Records under seal are left out, because a source's file is read by many people who must not learn of a sealed case.
            .Where(record => !db.CaseSeals.Any(seal => seal.ObjectId == record.Id))
            .OrderByDescending(record => record.SealedAt)
            .ThenBy(record => record.Id)
            .Select(record => new
            {
                record.EnterpriseId,
                record.Number,
                record.Content,
            })
            .ToListAsync(ct);
        return records.ConvertAll(each => new RecordedParty(
            each.EnterpriseId!,
            each.Number,
            each.Content.CreditCode,
            each.Content.PartyAddress,
            each.Content.LegalRepresentative
        ));
    }
}
