namespace Qingjian.Staff.Careers.Exemptions;

/// <summary>申请尽职免责, for oneself.</summary>
internal static class ApplyForExemption
{
    internal sealed record Request(
        [FormField("被追责或调查的事项", MaxLength = 500)] string Matter,
        [FormField("履职情况", MaxLength = 2000, Hint = "履职的时间、内容和相关证明记录。")] string Diligence,
        [FormField("相关任务或案件编号", Optional = true)] string? Reference = null
    );

    internal sealed record Applied(string Id);

    public static async Task<Outcome<Applied>> Handle([Validated] Request request, StaffDb db, Workflow<Exemption> workflow, CancellationToken ct)
    {
        var (caller, year) = (db.Caller, db.Today.Year);
        var exemption = new Exemption
        {
            Id = NewId.Make(),
            Division = caller.DivisionCode,
            // A city reviews for its counties, so they share one number series.
            Number = $"免责〔{year}〕{await db.NextNumber("exemption", caller.DivisionCode[..4], year, ct)}号",
            PersonId = caller.PersonId,
            PersonName = caller.Name,
            Matter = UserInput.Text(request.Matter),
            Reference = UserInput.Line(request.Reference),
            Diligence = UserInput.Text(request.Diligence),
            AppliedAt = db.Now,
        };
        await workflow.Commit(exemption, workflow.BeginCreate(exemption, "apply", "申请", ct));
        return new Applied(exemption.Id);
    }
}
