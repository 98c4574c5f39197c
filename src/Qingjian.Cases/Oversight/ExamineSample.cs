namespace Qingjian.Cases.Oversight;

/// <summary>查毕: records that a team member has finished examining one file.</summary>
internal sealed class ExamineSample(MattersDb db) : InspectorAction<ExamineSample.Request>
{
    internal sealed record Request(long Version, string SampleId, [FormField("查阅情况", Optional = true, MaxLength = 500)] string? Note = null) : IRequest;

    /// <summary>Loads a sample of this oversight, and refuses if the caller was involved in it.</summary>
    public static async Task<Outcome<OversightSample>> LoadSample(MattersDb db, OversightRound round, string id, UnitOfWork work)
    {
        if (await db.Set<OversightSample>().SingleOrDefaultAsync(each => each.Id == id && each.RoundId == round.Id, work.Cancellation) is not { } sample)
            return Refusal.Of("oversight-sample-unknown", "本次稽查中没有该案卷，请刷新页面。");
        return work.Caller.IsAmong(sample.Involved) ? OversightSides.OwnWorkRefusal : sample;
    }

    public override Task<Refusal?> Guard(OversightRound entity, UnitOfWork work) => Task.FromResult(entity.CheckIsMember(work.Caller));

    protected override async Task<Refusal?> Change(OversightRound round, Request request, UnitOfWork work)
    {
        if (!(await LoadSample(db, round, request.SampleId, work)).Try(out var sample, out var why))
            return why;
        (sample.ExaminedBy, sample.Note) = (work.Caller.Name, UserInput.Text(request.Note));
        // The history omits the case number, because the case may be sealed later.
        work.AddHistory($"查毕第{sample.Place + 1}件");
        return null;
    }
}
