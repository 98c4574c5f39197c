using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Matters.Mobile.Sightings;

namespace Qingjian.Matters.Mobile.Notebooks;

/// <summary>入卷: a notebook that has arrived in full becomes the sealed record, after the server has checked the legally required steps again.</summary>
internal sealed class FileNotebook(MattersDb db, Intake intake, CloseNotebook closing, TakeSighting sightings, IPostHolders holders)
    : EntityAction<Notebook, FileNotebook.Whole>
{
    /// <param name="Hindrance">Why its record could not be begun.</param>
    internal sealed record Whole(Refusal? Hindrance);

    public override Task<Refusal?> Execute(Notebook entity, Whole request, UnitOfWork work) =>
        db.RunAsDoneBy(entity.GetWriter(), () => FileIntoRecord(entity, request, work));

    private async Task<Refusal?> FileIntoRecord(Notebook entity, Whole request, UnitOfWork work)
    {
        var parsed = await ParsedNotebook.Load(db, entity, work.Cancellation);
        (entity.Closed, entity.CompleteAt) = (true, work.Now);
        work.AddHistory($"记录和证据传完，共 {entity.Count} 条记录").AttachDigest(entity.Head);
        if (parsed.Abandoned is { } reason)
        {
            (entity.State, entity.Obstacle) = (NotebookState.SetAside, $"记录人作废：{reason}");
            work.WithReason(reason).AddHistory("记录人作废了这次记录");
            return await closing.Discard(parsed, work);
        }
        if (entity.IsSighting() && (await sightings.FindSighting(entity, work.Cancellation))?.State is var state and not SightingState.Approved)
        {
            entity.State = state switch
            {
                null => NotebookState.SetAside,
                SightingState.Reported => NotebookState.Reported,
                _ => NotebookState.Unapproved,
            };
            return null;
        }
        if ((request.Hindrance ?? await intake.CheckPhoneNotLost(entity, work.Cancellation)) is { } why)
            return why;
        if (!entity.Writes)
            return null;
        return await intake.FindRecord(entity, work.Cancellation) switch
        {
            { State: InspectionState.Draft, OnPhone: true } record => await Seal(parsed, record, work),
            { State: InspectionState.Discarded } record => Refusal.Of("record-discarded", $"笔录 {record.Number} 已作废。"),
            { } record => Refusal.Of("record-taken-over", $"笔录 {record.Number} 已经转到电脑续写。"),
            null => Refusal.Of("notebook-unsigned", "手机上没有到场记录。"),
        };
    }

    /// <summary>Seals a record with what was signed on the phone, or says what is wrong with that.</summary>
    public async Task<Refusal?> Seal(ParsedNotebook parsed, Inspection record, UnitOfWork work)
    {
        if (CheckSigned(parsed) is { } unsigned)
            return unsigned;
        var sheet = parsed.Sheet!;
        if ((CheckIntegrity(parsed, sheet) ?? await CheckLegalSteps(parsed, sheet, work.Cancellation)) is { } why)
            return Refusal.Of("notebook-steps", why);
        var signatures = new List<Signature>();
        foreach (var note in parsed.Signatures)
            if (await VerifySignature(parsed, note, work.Cancellation) is { } signature)
                signatures.Add(signature);
        var phoneRecord = new PhoneRecord(sheet.StartedAt, sheet.EndedAt, sheet.Content, parsed.BuildPhotos(record, sheet.Exhibits, work.Now));
        return await work.RunAction<Inspection, SealFromPhone, SealFromPhone.SignedRecord>(record, new(phoneRecord, parsed.SheetText!, signatures));
    }

    /// <summary>A refusal for a notebook that was not read and sealed on its phone.</summary>
    public static Refusal? CheckSigned(ParsedNotebook parsed) =>
        parsed.Sheet is null || parsed.Notes[^1].Closed != true
            ? Refusal.Of("notebook-unsigned", "手机上的笔录没有签字封存，须由两名检查人转到电脑续写。")
            : null;

    private static string? CheckIntegrity(ParsedNotebook parsed, SignedSheet sheet) =>
        parsed.Notes.Count < parsed.Rows.Count ? "部分记录当前版本无法识别，请系统管理员升级程序。"
        : parsed.Book.Sent.FormSha256 is not null && parsed.Form is null ? "手机上的检查清单与服务器下发的不一致。"
        : sheet.NotebookId != parsed.Book.Id || !sheet.ShowsItsContent() || sheet.Content.Answers.CountBy(each => each.ItemId).Any(each => each.Value > 1)
            ? "签字时阅读的文字与笔录内容不一致。"
        : sheet.Exhibits.Any(each => parsed.Files.GetValueOrDefault(each.FileId)?.Sha256 != each.Sha256) ? "笔录所列的证据与手机传来的不一致。"
        : null;

    // Checks the steps required by 处罚法 art 42 and 43 and 办法30 art 23, in addition to the checks on every record.
    private async Task<string?> CheckLegalSteps(ParsedNotebook parsed, SignedSheet sheet, CancellationToken ct)
    {
        var second = parsed.Book.Sent.Crew.First(member => member.PersonId != parsed.Book.PersonId);
        var secondWasPresent = parsed.Notes.LastOrDefault(note => note.Colleague is not null)?.Colleague switch
        {
            { Code: { } code } => await PhoneCode.IsValid(db, holders, code, parsed.Book.Id, second.PersonId, ct),
            { FileId: { } photo } => sheet.Exhibits.Any(each => each.FileId == photo),
            _ => false,
        };
        return !secondWasPresent ? $"没有{second.Name}到场的有效记录（扫码或亮证照片）。"
            : sheet.Colleague is { } tally && !await PhoneCode.IsValid(db, holders, tally, parsed.Book.Id, second.PersonId, ct)
                ? $"并入笔录的码不是{second.Name}的手机出具的。"
            : sheet.Content.WithdrawalOfferedAt is null ? "未记录询问当事人是否申请回避。"
            : null;
    }

    // Returns null for an invalid signature; sealing then reports whose signature is missing.
    private async Task<Signature?> VerifySignature(ParsedNotebook parsed, FieldNote note, CancellationToken ct)
    {
        var signed = note.Signed!;
        var signature = new Signature(
            signed.Role,
            PersonId: null,
            signed.Name,
            FileId: null,
            Refused: false,
            Reason: null,
            Witness: null,
            note.At,
            signed.Sheet
        );
        if (signed.Reason is not null)
            return
                signed.Role is SignatureRole.Party or SignatureRole.Interviewee
                && !string.IsNullOrWhiteSpace(signed.Reason)
                && !string.IsNullOrWhiteSpace(signed.Witness)
                ? signature with
                {
                    Refused = true,
                    Reason = signed.Reason,
                    Witness = signed.Witness,
                }
                : null;
        if (signed.Role == SignatureRole.Officer)
        {
            if (parsed.Book.Sent.Crew.FirstOrDefault(member => member.PersonId == signed.PersonId) is not { } officer)
                return null;
            signature = signature with { PersonId = officer.PersonId, Name = officer.Name };
            if (signed.Code is { } code)
                return await PhoneCode.IsValid(db, holders, code, signed.Sheet, officer.PersonId, ct)
                    ? signature with
                    {
                        Code = code,
                        FileId = await FindSignaturePicture(PhoneCode.TryParse(code)!, ct),
                    }
                    : null;
        }
        return parsed.Files.GetValueOrDefault(signed.FileId ?? "")?.StoredId is { } picture ? signature with { FileId = picture } : null;
    }

    // The signature's picture is stored on the second phone. If that phone has not sent it yet, the code is used alone.
    private async Task<string?> FindSignaturePicture(PhoneCode code, CancellationToken ct)
    {
        if (
            await db.Set<Notebook>().AsNoTracking().FirstOrDefaultAsync(book => book.Id == code.NotebookId && book.PersonId == code.PersonId, ct)
            is not { } other
        )
            return null;
        var parsed = await ParsedNotebook.Load(db, other, ct);
        return parsed.Files.GetValueOrDefault(parsed.Notes.LastOrDefault(note => note.Signed?.Sheet == code.About)?.Signed!.FileId ?? "")?.StoredId;
    }
}
