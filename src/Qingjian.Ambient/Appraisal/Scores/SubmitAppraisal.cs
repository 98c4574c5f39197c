namespace Qingjian.Ambient.Appraisal.Scores;

/// <summary>提交审定: recalculates the score sheet and stores it for approval.</summary>
internal static class SubmitAppraisal
{
    internal sealed record Request([FormField("年度", Hint = "按当前数据计分并固定，此后收到的数据不影响得分。")] int Year);

    internal sealed record Submitted(string Id);

    public static async Task<Outcome<Submitted>> Handle(
        Request request,
        AmbientDb db,
        ScoreCounties scores,
        Workflow<YearAppraisal> workflow,
        CancellationToken ct
    )
    {
        var division = db.Caller.DivisionCode;
        if (db.Caller.Division.Length >= 6)
            return Refusal.Of("appraisal-level", "区县的绩效评估由上级单位提交，请联系上级。");
        if (await db.Set<YearAppraisal>().AnyAsync(a => a.Year == request.Year && a.Division == division && a.State != YearAppraisalState.Withdrawn, ct))
            return Refusal.OfField("appraisal-known", "year", $"{request.Year}年的评估已经提交；如需重新计分，请负责人先撤回。");
        if (!(await scores.CalculateSheet(request.Year, ct)).Try(out var sheet, out var why))
            return why;
        if (sheet.Counties.All(county => county.Points is null))
            return Refusal.OfField("appraisal-empty", "year", "各区县的数据均不足以计分，请先批准监测方案，开展盲样考核和质量核查。");
        var appraisal = new YearAppraisal
        {
            Id = NewId.Make(),
            Division = division,
            Year = request.Year,
            Sheet = sheet,
            SubmitterId = db.Caller.PersonId,
            Submitter = db.Caller.Name,
            SubmittedAt = db.Now,
        };
        await workflow.Commit(appraisal, workflow.BeginCreate(appraisal, "submit", "提交审定", ct));
        return new Submitted(appraisal.Id);
    }
}
