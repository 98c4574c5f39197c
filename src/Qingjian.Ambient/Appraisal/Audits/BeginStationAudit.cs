using Qingjian.Ambient.Laboratories.Stations;

namespace Qingjian.Ambient.Appraisal.Audits;

/// <summary>登记核查: registers an audit with a snapshot of the station's current capability.</summary>
internal static class BeginStationAudit
{
    internal sealed record Request(
        [FormField("监测站")] string LaboratoryId,
        [FormField<StationAudit>] DateOnly Day,
        [FormField<StationAudit>(Example = "例如：抽查原始记录、标准物质和仪器检定，核对实验室面积")] string Scope
    );

    internal sealed record Begun(string Id);

    public static async Task<Outcome<Begun>> Handle(
        [Validated] Request request,
        AmbientDb db,
        StationCapability capability,
        Workflow<StationAudit> workflow,
        CancellationToken ct
    )
    {
        if (await db.Set<Laboratory>().AsNoTracking().FirstOrDefaultAsync(each => each.Id == request.LaboratoryId, ct) is not { } station)
            return Refusal.OfField("lab-station", "laboratoryId", "请选择管辖范围内的监测站。");
        if (db.Caller.Division.Length >= 6 || db.Caller.OrganisationId == station.Id)
            return Refusal.OfField("station-audit-own", "laboratoryId", "不能核查本单位的监测站，请由市级或省级的其他单位核查。");
        if (db.Today is var today && (request.Day > today || request.Day < today.AddYears(-1)))
            return Refusal.OfField("station-audit-day", "day", "核查日期应在过去一年之内，请改正。");
        var audit = new StationAudit
        {
            Id = NewId.Make(),
            Division = station.Division,
            LaboratoryId = station.Id,
            LaboratoryName = station.Name,
            Day = request.Day,
            Scope = UserInput.Text(request.Scope),
            AuditorId = db.Caller.PersonId,
            Auditor = db.Caller.Name,
            AuditorDivision = db.Caller.DivisionCode,
            Capability = (await capability.Assess(station, ct)).Checks,
            BegunAt = db.Now,
        };
        await workflow.Commit(audit, workflow.BeginCreate(audit, "begin", "登记核查", ct));
        return new Begun(audit.Id);
    }
}
