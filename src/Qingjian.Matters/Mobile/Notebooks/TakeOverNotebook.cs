using Qingjian.Matters.Inquiry.Inspections;

namespace Qingjian.Matters.Mobile.Notebooks;

/// <summary>转到电脑续写: all that the phone had sent goes into the record, which the office pages write from now on.</summary>
internal sealed class TakeOverNotebook(MattersDb db, Intake intake) : EntityAction<Notebook, ReasonRequest>
{
    public override async Task<bool> IsOffered(Notebook entity, UnitOfWork work) => await FindPhoneDraft(entity, work) is not null;

    public override async Task<Refusal?> Guard(Notebook entity, UnitOfWork work) =>
        await FindPhoneDraft(entity, work) is { } record
            ? record.CheckCrewMember(work.Caller)
            : Refusal.Of("notebook-no-record", "该记录没有正在制作的笔录，无需转到电脑续写。");

    public override async Task<Refusal?> Execute(Notebook entity, ReasonRequest request, UnitOfWork work)
    {
        var (record, parsed) = ((await FindPhoneDraft(entity, work))!, await ParsedNotebook.Load(db, entity, work.Cancellation));
        var content = parsed.BuildContent();
        var exhibits =
            from note in parsed.Exhibits
            let caption = parsed.FindCaption(note.Exhibit!.FileId)
            where caption?.Left != true
            select new SignedSheet.Exhibit(
                note.Exhibit!.FileId,
                note.Exhibit.Sha256,
                caption?.Subject ?? note.Exhibit.Medium.InChinese(),
                caption?.Proves ?? "现场情况",
                caption?.Place ?? content.Place
            );
        return await work.RunAction<Inspection, ContinueInOffice, PhoneRecord>(
            record,
            new(record.StartedAt, record.EndedAt, content, parsed.BuildPhotos(record, exhibits, work.Now))
        );
    }

    private async Task<Inspection?> FindPhoneDraft(Notebook book, UnitOfWork work) =>
        await intake.FindRecord(book, work.Cancellation) is { State: InspectionState.Draft, OnPhone: true } record ? record : null;
}
