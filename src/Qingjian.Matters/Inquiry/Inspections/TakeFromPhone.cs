namespace Qingjian.Matters.Inquiry.Inspections;

/// <summary>The content written on a phone, to be applied to the record that was waiting for it.</summary>
/// <param name="Photos">Photos and films that have reached the server.</param>
internal sealed record PhoneRecord(DateTimeOffset StartedAt, DateTimeOffset? EndedAt, RecordContent Content, IReadOnlyList<InspectionPhoto> Photos)
{
    public void ApplyTo(Inspection record, MattersDb db)
    {
        (record.StartedAt, record.EndedAt, record.Content, record.OnPhone) = (StartedAt, EndedAt, Content, false);
        db.AddRange(Photos);
    }
}

/// <summary>转到电脑续写: the phone is lost or its record is unusable, so the two officers continue in the office pages and have the record signed there.</summary>
internal sealed class ContinueInOffice(MattersDb db) : EntityAction<Inspection, PhoneRecord>
{
    public override Task<Refusal?> Execute(Inspection entity, PhoneRecord request, UnitOfWork work)
    {
        request.ApplyTo(entity, db);
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>封存 of a record that was signed on a phone. It must pass the same checks as any other record.</summary>
internal sealed class SealFromPhone(MattersDb db, SealInspection sealing) : EntityAction<Inspection, SealFromPhone.SignedRecord>
{
    /// <param name="Sheet">Text of the <see cref="SignedSheet"/>.</param>
    /// <param name="Signatures">The signatures, each made on the digest of the sheet's text.</param>
    internal sealed record SignedRecord(PhoneRecord Record, string Sheet, IReadOnlyList<Signature> Signatures);

    public override async Task<Refusal?> Execute(Inspection entity, SignedRecord request, UnitOfWork work)
    {
        request.Record.ApplyTo(entity, db);
        (entity.Sheet, entity.SheetSha256, entity.Signatures) = (request.Sheet, RecordText.Digest(request.Sheet), [.. request.Signatures]);
        if (await sealing.CheckSealable(entity, work) is { } why)
            return why.Fields is null ? why : Refusal.Of(why.Code, string.Concat(why.Fields.Values.SelectMany(each => each)));
        return await sealing.Seal(entity, work);
    }
}
