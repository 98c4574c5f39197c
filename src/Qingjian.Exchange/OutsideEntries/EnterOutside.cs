namespace Qingjian.Exchange.OutsideEntries;

/// <summary>登记已录入: a person has typed the matter into the other system, or has corrected it there.</summary>
internal sealed class EnterOutside(ExchangeDb db, CopySheets sheets, FileStore files) : EntityAction<OutsideEntry, EnterOutside.Request>
{
    /// <param name="Seen">The digest of the sheet from which the person copied.</param>
    internal sealed record Request(
        long Version,
        [FormField<OutsideEntry>(Optional = true, Hint = "对方系统不生成编号时无需填写")] string? OutsideNumber = null,
        string? Seen = null,
        [FormField("回执截图", Optional = true)] IReadOnlyList<string>? FileIds = null
    ) : IRequest;

    public override Task<Refusal?> Guard(OutsideEntry entity, UnitOfWork work) => Task.FromResult(entity.CheckMayEnter(work.Caller));

    public override async Task<Refusal?> Execute(OutsideEntry entity, Request request, UnitOfWork work)
    {
        if (!(await sheets.LoadSheet(entity, work.Cancellation)).Try(out var sheet, out var why))
            return why;
        if (request.Seen is not null && request.Seen != sheet.Digest)
            return Refusal.Of("sheet-changed", "该事项刚有改动。请核对标出的栏目，在对方系统中修改后再登记。");
        if (await files.CheckFileIds(request.FileIds, work.Cancellation) is { } missingFile)
            return missingFile;
        var number = UserInput.Optional(UserInput.ToHalfWidth(request.OutsideNumber ?? "")) ?? entity.OutsideNumber;
        if (await RenumberOutside.CheckNumberUnused(db, entity, number, work.Cancellation) is { } duplicate)
            return duplicate;
        work.AddHistory(
            (entity.State == OutsideEntryState.Changed ? $"已在对方系统更正{entity.Changes}" : "已录入") + (number is null ? "" : $"，对方编号{number}")
        );
        (entity.OutsideNumber, entity.Cells, entity.ByFile, entity.Changes) = (number, sheet.Cells, false, "");
        (entity.EnteredBy, entity.EnteredAt, entity.FileIds) = (work.Caller.Name, work.Now, [.. entity.FileIds.Union(request.FileIds ?? [])]);
        return null;
    }
}

/// <summary>Corrects the number that the other system gave, or enters it afterwards.</summary>
internal sealed class RenumberOutside(ExchangeDb db) : EntityAction<OutsideEntry, RenumberOutside.Request>
{
    internal sealed record Request(long Version, [FormField<OutsideEntry>(Optional = true)] string? OutsideNumber = null) : IRequest;

    public override Task<Refusal?> Guard(OutsideEntry entity, UnitOfWork work) => Task.FromResult(entity.CheckMayEnter(work.Caller));

    public override async Task<Refusal?> Execute(OutsideEntry entity, Request request, UnitOfWork work)
    {
        var number = UserInput.Optional(UserInput.ToHalfWidth(request.OutsideNumber ?? ""));
        if (number == entity.OutsideNumber)
            return Refusal.OfField("outside-number-same", "outsideNumber", "编号未作修改。");
        if (await CheckNumberUnused(db, entity, number, work.Cancellation) is { } duplicate)
            return duplicate;
        work.AddHistory($"对方编号由“{entity.OutsideNumber ?? "未填"}”改为“{number ?? "未填"}”");
        entity.OutsideNumber = number;
        return null;
    }

    // Refuses a number that another entry has, because the clipboard often still holds the previous matter's number.
    public static async Task<Refusal?> CheckNumberUnused(ExchangeDb db, OutsideEntry entity, string? number, CancellationToken ct) =>
        number is not null
        && await db
            .Entries.Where(other => other.OutsideNumber == number && other.FormName == entity.FormName && other.Id != entity.Id)
            .Select(other => other.Title)
            .FirstOrDefaultAsync(ct)
            is { } otherTitle
            ? Refusal.OfField("outside-number-used", "outsideNumber", $"该编号已经登记给{otherTitle}，请核对。")
            : null;
}

/// <summary>Reopens an entry that was marked by mistake, or that the other system has lost.</summary>
internal sealed class ReopenOutside : EntityAction<OutsideEntry, ReasonRequest>
{
    public override Task<Refusal?> Guard(OutsideEntry entity, UnitOfWork work) => Task.FromResult(entity.CheckMayEnter(work.Caller));

    public override Task<Refusal?> Execute(OutsideEntry entity, ReasonRequest request, UnitOfWork work)
    {
        (entity.OutsideNumber, entity.Cells, entity.Changes, entity.EnteredBy, entity.EnteredAt) = (null, null, "", null, null);
        entity.FileIds = [];
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>Marks an entry as entered because its matter was sent in a batch of the same form.</summary>
internal sealed class EnterByBatch : EntityAction<OutsideEntry, EnterByBatch.Sent>
{
    internal sealed record Sent(string Batch, Dictionary<string, string> Cells);

    public override Task<Refusal?> Execute(OutsideEntry entity, Sent request, UnitOfWork work)
    {
        (entity.Cells, entity.ByFile, entity.Changes, entity.EnteredBy, entity.EnteredAt) = (request.Cells, true, "", work.Caller.Name, work.Now);
        work.AddHistory($"已随{request.Batch}上传");
        return Task.FromResult<Refusal?>(null);
    }
}
