using Qingjian.Exchange.Forms;

namespace Qingjian.Exchange.Batches;

/// <summary>Creates a batch from all new or changed matters in the caller's area, and validates its rows.</summary>
internal static class MakeUpwardBatch
{
    internal sealed record Request([FormField("报表")] string Form);

    internal sealed record Made(string Id);

    public static async Task<Outcome<Made>> Handle(
        Request request,
        ExchangeDb db,
        UpwardForms forms,
        GatherRows gather,
        Workflow<UpwardBatch> workflow,
        CancellationToken ct
    )
    {
        if (await forms.FindForBatch(request.Form, ct) is not { } form)
            return Refusal.OfField("no-form", "form", "未找到该报表，请从列表中选择。");
        if (await db.UnsentBatches(db.Caller.DivisionCode, form.Name).Select(one => one.Number).FirstOrDefaultAsync(ct) is { } openNumber)
            return Refusal.Of("batch-open", $"该报表的{openNumber}尚未上报，请先上报或作废。");
        var batch = NewEmptyBatch(form, db);
        if (await gather.AddRowsTo(batch, ct) is { } why)
            return why;
        if (batch.Count + batch.Held == 0 && gather.Waiting > 0)
            return Refusal.Of("batch-open", $"有{gather.Waiting}条已列入其他单位尚未上报的批次，请联系其上报或作废。");
        if (batch.Count + batch.Held == 0)
            return Refusal.Of("nothing-to-report", $"没有新增或变更的{form.Subject}，无需{(form.Partner is null ? "上报" : "发送")}。");
        // The number is taken last, because other requests for a number wait until the commit.
        var year = db.Today.Year;
        batch.Number = $"上报〔{year}〕{await db.NextNumber(UpwardBatchStateMachine.Type, "", year, ct)}号";
        await workflow.Commit(batch, workflow.BeginCreate(batch, "make", $"生成批次：可上报{batch.Count}条，有缺项{batch.Held}条", ct));
        return new Made(batch.Id);
    }

    /// <summary>A batch of the caller without rows and number.</summary>
    public static UpwardBatch NewEmptyBatch(UpwardForm form, ExchangeDb db) =>
        new()
        {
            Id = NewId.Make(),
            Division = db.Caller.DivisionCode,
            Number = "",
            FormName = form.Name,
            Form = form,
            MakerId = db.Caller.PersonId,
            Maker = db.Caller.Name,
            MadeAt = db.Now,
        };

    public static IQueryable<UpwardBatch> UnsentBatches(this ExchangeDb db, string division, string form) =>
        db.Batches.Where(one =>
            one.Division == division && one.FormName == form && (one.State == UpwardBatchState.Draft || one.State == UpwardBatchState.Sealed)
        );
}
