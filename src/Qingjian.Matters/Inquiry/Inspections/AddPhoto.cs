namespace Qingjian.Matters.Inquiry.Inspections;

/// <summary>Adds a photo or film with what it shows and proves (评查细则 item 5), or takes one out of an open record.</summary>
internal static class AddPhoto
{
    /// <param name="FileId">The original, untouched.</param>
    /// <param name="Subject">拍摄对象.</param>
    /// <param name="Proves">证明内容.</param>
    /// <param name="Place">拍摄地点; null takes that of the visit.</param>
    /// <param name="TakenAt">When it was taken.</param>
    /// <param name="Longitude">Degrees.</param>
    /// <param name="Latitude">Degrees.</param>
    /// <param name="Accuracy">Metres.</param>
    /// <param name="ItemId">Checklist item it belongs to.</param>
    /// <param name="ShownFileId">A still of a film, for its photo sheet. For a photo, the server makes the display copy itself.</param>
    internal sealed record Request(
        string FileId,
        string Subject,
        string Proves,
        string? Place,
        DateTimeOffset TakenAt,
        double? Longitude,
        double? Latitude,
        double? Accuracy,
        string? ItemId,
        string? ShownFileId = null
    );

    internal sealed record Answer(string Id, long Version, int SignaturesDropped);

    public static void Map(RouteGroupBuilder records)
    {
        records.MapPost("/{id}/photos", Add).Requires(Permission.Inspect).WithSummary("给笔录添加照片");
        records.MapDelete("/{id}/photos/{photo}", Remove).Requires(Permission.Inspect).WithSummary("从笔录中移除照片");
    }

    private static async Task<Outcome<Answer>> Add(
        [ById<MattersDb>] Inspection record,
        Request request,
        MattersDb db,
        FileStore files,
        MarkedCopies copies,
        PhotoDecoders decoders,
        CancellationToken ct
    )
    {
        if ((record.CheckOpen() ?? record.CheckCrewMember(db.Caller)) is { } closed)
            return closed;
        var stored = await files.Find([.. new[] { request.FileId, request.ShownFileId }.OfType<string>()], ct);
        var file = stored.SingleOrDefault(each => each.Id == request.FileId);
        if (ValidatePhoto(record, request, file, db.Now) is { } why)
            return why;
        var photos = await db.LoadPhotos(record.Id, ct);
        if (photos.FirstOrDefault(p => p.Sha256 == file!.Sha256) is { } same)
            return Refusal.Of("photo-twice", $"同一张照片已在笔录中（{same.Subject}），无需重复添加。");
        // A file that cannot be opened proves nothing, and nobody would notice that before the hearing.
        if (!files.Examine(file!).Try(out var facts, out var broken))
            return RefuseUnreadable(broken);
        var place = string.IsNullOrWhiteSpace(request.Place) ? record.Content.Place : request.Place.Trim();
        var displayCopy = FileKinds.IsInlineImage(file!.Type) ? file : stored.SingleOrDefault(each => each.Id == request.ShownFileId);
        if (displayCopy is not null && FileKinds.IsInlineImage(displayCopy.Type) && !decoders.Has(displayCopy.Type))
            displayCopy = null;
        if (
            displayCopy is not null
            && !(await copies.SaveMarkedCopy(displayCopy, BuildWatermarkLines(request, place, db.Caller.Name, facts), record.Division, ct)).Try(
                out displayCopy,
                out broken
            )
        )
            return RefuseUnreadable(broken);
        var photo = new InspectionPhoto
        {
            Id = NewId.Make(),
            InspectionId = record.Id,
            Division = record.Division,
            FileId = file.Id,
            ShownFileId = displayCopy?.Id,
            Sha256 = file.Sha256,
            Name = file.Name,
            Subject = request.Subject.Trim(),
            Proves = request.Proves.Trim(),
            Place = place,
            Longitude = request.Longitude,
            Latitude = request.Latitude,
            Accuracy = request.Accuracy,
            TakenAt = request.TakenAt,
            TakenBy = db.Caller.PersonId,
            TakenByName = db.Caller.Name,
            ItemId = request.ItemId,
            AddedAt = db.Now,
        };
        db.Add(photo);
        var droppedSignatures = DraftRecord.DropStaleSignatures(record, [.. photos, photo]);
        BumpVersion(db, record);
        await db.Commit(
            new AuditRecord("inspection.photo", "inspection", record.Id, $"笔录 {record.Number} 加入照片：{photo.Subject}").AddEvidence(
                "evidence.add",
                file.Sha256,
                file.Size,
                file.Sm3
            ),
            ct
        );
        return new Answer(photo.Id, record.Version, droppedSignatures);
    }

    private static async Task<Outcome<Answer>> Remove([ById<MattersDb>] Inspection record, string photo, MattersDb db, CancellationToken ct)
    {
        if ((record.CheckOpen() ?? record.CheckCrewMember(db.Caller)) is { } closed)
            return closed;
        var photos = await db.LoadPhotos(record.Id, ct);
        if (photos.FirstOrDefault(p => p.Id == photo) is not { } removedPhoto)
            return Refusal.NotFound;
        db.Remove(removedPhoto);
        var droppedSignatures = DraftRecord.DropStaleSignatures(record, photos.Where(p => p != removedPhoto));
        BumpVersion(db, record);
        await db.Commit(
            new AuditRecord("inspection.photo-out", "inspection", record.Id, $"笔录 {record.Number} 移出照片：{removedPhoto.Subject}（原件和存证保留）"),
            ct
        );
        return new Answer(photo, record.Version, droppedSignatures);
    }

    // Photos are part of what is signed: whoever signs must have seen the latest, so the record's version moves with them.
    private static void BumpVersion(MattersDb db, Inspection record) => db.Entry(record).Property(r => r.Number).IsModified = true;

    private static Refusal RefuseUnreadable(Refusal why) => Refusal.OfField("photo-unreadable", "fileId", why.Message);

    // If the file's own time differs from the officer's, the copy shows both.
    private static List<string> BuildWatermarkLines(Request request, string place, string person, MediaFacts facts)
    {
        static string FormatTime(DateTimeOffset at) => BeijingTime.ClockOf(at).ToString("yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture);
        static string? FormatPosition(double? east, double? north) =>
            east is null || north is null ? null : string.Create(CultureInfo.InvariantCulture, $"经度 {east:0.000000}　纬度 {north:0.000000}");
        var embeddedTime =
            facts.MadeAt is { } made && (made - request.TakenAt).Duration() > TimeSpan.FromMinutes(2) ? $"（照片自带时间 {FormatTime(made)}）" : "";
        var position = FormatPosition(facts.Longitude, facts.Latitude) is { } embeddedPosition
            ? $"{embeddedPosition}（照片自带）"
            : FormatPosition(request.Longitude, request.Latitude) ?? "无定位";
        return [$"时间：{FormatTime(request.TakenAt)}{embeddedTime}", $"地点：{place}", $"定位：{position}", $"拍摄人：{person}"];
    }

    internal static Refusal? ValidatePhoto(Inspection record, Request request, StoredFile? file, DateTimeOffset now)
    {
        var faults = new Dictionary<string, string[]>();
        if (file is null)
            faults["fileId"] = ["未找到上传的文件，请重新拍摄或上传。"];
        else if (!file.Type.StartsWith("image/", StringComparison.Ordinal) && !file.Type.StartsWith("video/", StringComparison.Ordinal))
            faults["fileId"] = ["请上传照片或录像。"];
        if (string.IsNullOrWhiteSpace(request.Subject))
            faults["subject"] = ["请填写拍摄对象。"];
        if (string.IsNullOrWhiteSpace(request.Proves))
            faults["proves"] = ["请填写该照片证明的事项。"];
        if (request.TakenAt > now.AddMinutes(1))
            faults["takenAt"] = ["拍摄时间不能晚于当前时间。"];
        if (request.TakenAt < record.StartedAt)
            faults["takenAt"] = ["拍摄时间早于检查开始，不能作为本次检查的照片。"];
        if (request.ItemId is { } item && record.Checklist?.Find(item) is null)
            faults["itemId"] = ["检查清单中没有该项。"];
        return faults.Count == 0 ? null : new Refusal("photo-incomplete", string.Concat(faults.Values.SelectMany(each => each)), faults);
    }
}
