using Qingjian.Matters.Inquiry.Inspections;

namespace Qingjian.Matters.Mobile.Notebooks;

/// <summary>转到电脑续写: all that the phone had sent goes into the record, which the office pages write from now on.</summary>
internal sealed class TakeOverNotebook(MattersDb db, Intake intake) : EntityAction<Notebook, ReasonRequest>
{
    public override async Task<bool> IsOffered(Notebook entity, UnitOfWork work) => await Held(entity, work) is not null;

    public override async Task<Refusal?> Guard(Notebook entity, UnitOfWork work) =>
        await Held(entity, work) is { } record ? record.NotOfCrew(work.Caller) : Refusal.Of("notebook-no-record", "这份记录没有正在制作的笔录，不用转。");

    public override async Task<Refusal?> Execute(Notebook entity, ReasonRequest request, UnitOfWork work)
    {
        var (record, noted) = ((await Held(entity, work))!, await Noted.Of(db, entity, work.Cancellation));
        var content = noted.Content();
        var listed =
            from note in noted.Exhibits
            let said = noted.CaptionOf(note.Exhibit!.FileId)
            where said?.Left != true
            select new SignedSheet.Exhibit(
                note.Exhibit!.FileId,
                note.Exhibit.Sha256,
                said?.Subject ?? note.Exhibit.Medium.InChinese(),
                said?.Proves ?? "现场情况",
                said?.Place ?? content.Place
            );
        return await work.RunAction<Inspection, ContinueInOffice, PhoneRecord>(
            record,
            new(record.StartedAt, record.EndedAt, content, noted.Photos(record, listed, work.Now))
        );
    }

    private async Task<Inspection?> Held(Notebook book, UnitOfWork work) =>
        await intake.RecordOf(book, work.Cancellation) is { State: InspectionState.Draft, OnPhone: true } record ? record : null;
}
