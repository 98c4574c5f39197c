namespace Qingjian.Cases.Guide;

internal static class BeginRehearsal
{
    /// <param name="Division">The division of the fictitious source. Everybody whose post covers that division gets an inbox entry.</param>
    internal sealed record Request([FormField("案发的区县", Hint = "管辖该区县的各岗位均将参与。")] string Division);

    internal sealed record Begun(string Id);

    public static async Task<Outcome<Begun>> Handle(
        Request request,
        MattersDb db,
        IDivisions divisions,
        IAgencies agencies,
        Workflow<Rehearsal> workflow,
        CancellationToken ct
    )
    {
        var division = request.Division;
        if (divisions.Find(division) is null || !DivisionScope.Prefix(division).StartsWith(db.Caller.Division, StringComparison.Ordinal))
            return Refusal.OfField("rehearsal-division", "division", "请选择管辖范围内的一个区县。");
        if (await agencies.FindForDivision(division, ct) is null)
            return Refusal.Of("no-agency", "该区域尚未登记生态环境局。请先完成开通向导的“机关信息和文号”。") with { Path = "/opening/agency" };
        await db.ClaimUnique(["rehearsal", division], ct);
        if (
            await db.Set<Rehearsal>()
                .AnyAsync(each => each.Division == division && each.State != RehearsalState.Finished && each.State != RehearsalState.Abandoned, ct)
        )
            return Refusal.OfField("rehearsal-open", "division", "该区域已有一次演练尚未完成。请继续办理，或先中止它。");
        var rehearsal = new Rehearsal
        {
            Id = NewId.Make(),
            Division = division,
            Title = $"【演练】12345工单：{divisions.NameOf(division)}某某家具厂露天喷漆",
            BegunBy = db.Caller.Name,
            BegunAt = db.Now,
            ActedAt = db.Now,
        };
        await workflow.Commit(rehearsal, workflow.BeginCreate(rehearsal, "begin", "开始演练", ct));
        return new Begun(rehearsal.Id);
    }
}
