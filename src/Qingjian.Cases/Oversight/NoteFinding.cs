namespace Qingjian.Cases.Oversight;

/// <summary>记录问题, of one file or of the agency as a whole.</summary>
internal sealed class NoteFinding(MattersDb db) : InspectorAction<NoteFinding.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("问题类别")] OversightFault Sort,
        [FormField("问题", MaxLength = 1000, Hint = "请填写事实，该内容将载入稽查意见书")] string Facts,
        [FormField("违反的规定", Example = "例如：《中华人民共和国行政处罚法》第四十二条")] string Basis,
        [FormField("整改要求", MaxLength = 500)] string Demand,
        string? SampleId = null
    ) : IRequest;

    public override Task<Refusal?> Guard(OversightRound entity, UnitOfWork work) => Task.FromResult(entity.CheckIsMember(work.Caller));

    protected override async Task<Refusal?> Change(OversightRound round, Request request, UnitOfWork work)
    {
        OversightSample? sample = null;
        if (request.SampleId is { } id && !(await ExamineSample.LoadSample(db, round, id, work)).Try(out sample, out var why))
            return why;
        sample?.ExaminedBy ??= work.Caller.Name;
        (round.Findings, round.Unmended) = (round.Findings + 1, round.Unmended + 1);
        var finding = new OversightFinding
        {
            Id = NewId.Make(),
            Division = round.Division,
            RoundId = round.Id,
            Place = round.Findings,
            Number = $"{round.Number}-{round.Findings}",
            OrganisationId = round.OrganisationId,
            OrganisationName = round.OrganisationName,
            Units = round.Units,
            ByDivision = round.ByDivision,
            Team = round.TeamIds(),
            Involved = sample?.Involved ?? [],
            SampleId = sample?.Id,
            About = sample?.Number,
            ObjectId = sample?.ObjectId ?? "",
            Sort = request.Sort,
            Facts = UserInput.Text(request.Facts),
            Basis = UserInput.Line(request.Basis),
            Demand = UserInput.Text(request.Demand),
            FoundAt = work.Now,
            ActedAt = work.Now,
        };
        work.Create(finding, "note", "记录问题").AddHistory($"记录问题{finding.Place}：{finding.Sort.InChinese()}").LinkTo($"/oversight-findings/{finding.Id}");
        return null;
    }
}
