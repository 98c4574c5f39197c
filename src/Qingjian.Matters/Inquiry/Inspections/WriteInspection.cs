namespace Qingjian.Matters.Inquiry.Inspections;

/// <summary>Writes the open record. Saved at each field, so an unfinished one is fine; a change drops the signatures on the former text.</summary>
internal static class WriteInspection
{
    internal sealed record Request(long Version, DateTimeOffset StartedAt, DateTimeOffset? EndedAt, RecordContent Content) : IRequest;

    internal sealed record Answer(long Version, int SignaturesDropped);

    public static void Map(RouteGroupBuilder records) => records.MapPut("/{id}", Handle).Requires(Permission.Inspect).WithSummary("填写检查笔录");

    private static async Task<Outcome<Answer>> Handle(
        [ById<MattersDb>(ChecksVersion = true)] Inspection record,
        Request request,
        MattersDb db,
        InquiryLaw law,
        CancellationToken ct
    )
    {
        if ((record.CheckOpen() ?? record.CheckCrewMember(db.Caller)) is { } closed)
            return closed;
        if (ValidateRequest(record, request, law.Steps(BeijingTime.DayOf(record.CreatedAt)).Body.BegunBeforeArrivalHours, db.Now) is { } why)
            return why;
        if (
            request.EndedAt is { } end
            && await OnePlaceAtATime.CheckNoOverlap(db, record.Id, record.LeadPersonId, record.SecondPersonId, request.StartedAt, end, ct) is { } overlap
        )
            return overlap;
        (record.StartedAt, record.EndedAt, record.Content) = (request.StartedAt, request.EndedAt, request.Content.Normalised());
        var dropped = DraftRecord.DropStaleSignatures(record, await db.LoadPhotos(record.Id, ct));
        await db.Commit(
            new AuditRecord(
                "inspection.write",
                "inspection",
                record.Id,
                dropped > 0 ? $"修改笔录 {record.Number}，原签名 {dropped} 个失效" : $"填写笔录 {record.Number}"
            ),
            ct
        );
        return new Answer(record.Version, dropped);
    }

    // Refuses only values that can never be valid; missing values are checked when the record is sealed.
    internal static Refusal? ValidateRequest(Inspection record, Request request, int maxHoursEarly, DateTimeOffset now)
    {
        var faults = new Dictionary<string, string[]>();
        var content = request.Content;
        if (request.StartedAt > now)
            faults["startedAt"] = ["开始时间不能晚于当前时间。"];
        if (request.StartedAt < record.CreatedAt.AddHours(-maxHoursEarly))
            faults["startedAt"] = [$"开始时间早于到达登记 {maxHoursEarly} 小时以上，请核对。"];
        if (request.EndedAt <= request.StartedAt)
            faults["endedAt"] = ["结束时间须晚于开始时间。"];
        if (request.EndedAt > now)
            faults["endedAt"] = ["结束时间不能晚于当前时间。"];
        string[] texts = [content.Production, content.Permits, content.Treatment, content.Violation, content.Sampling, content.Other, content.Measures];
        if (texts.Any(text => text.Length > 20_000))
            faults["content"] = ["单项文字超过 20000 字，请分到其他项或附件。"];
        if (content.Answers.Any(a => record.Checklist?.Find(a.ItemId) is null) || content.Answers.GroupBy(a => a.ItemId).Any(g => g.Count() > 1))
            faults["answers"] = ["作答与本笔录固定的检查清单不符，请刷新后重新填写。"];
        return faults.Count == 0 ? null : new Refusal("record-wrong", "笔录内容需要更正，未保存。", faults);
    }
}
