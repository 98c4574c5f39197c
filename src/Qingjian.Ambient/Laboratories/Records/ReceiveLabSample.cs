using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Laboratories.Stations;
using Qingjian.Matters.Contract;

namespace Qingjian.Ambient.Laboratories.Records;

/// <summary>接收样品: receives a sample from a site, or a bottle that officers brought from an inspection.</summary>
internal static class ReceiveLabSample
{
    // The tolerance when comparing times, because forms accept only whole minutes.
    public static readonly TimeSpan TimeTolerance = TimeSpan.FromMinutes(2);

    internal sealed record FromSite(
        [FormField("监测站")] string LaboratoryId,
        [FormField("点位")] string SiteId,
        [FormField("采样时间")] DateTimeOffset TakenAt,
        [FormField("采样人", Picker = Picker.People, MaxLength = 60)] string TakenBy,
        [FormField("接收时间")] DateTimeOffset ReceivedAt,
        [FormField("待测项目", Optional = true)] string? Wanted = null,
        [FormField("样品状态", Optional = true, Example = "例如：无色透明，加硫酸，冷藏")] string? Condition = null
    );

    internal sealed record FromBottle(
        [FormField("监测站")] string LaboratoryId,
        [FormField("样品瓶", Hint = "执法人员在检查笔录中登记的样品。")] string BottleId,
        [FormField("类别")] SampleMatrix Matrix,
        [FormField("接收时间")] DateTimeOffset ReceivedAt,
        [FormField("样品状态", Example = "例如：封条完好，微黄，冷藏")] string Condition
    );

    internal sealed record Received(string Id, string Number);

    private sealed record Source(string Origin, SampleMatrix Matrix, DateTimeOffset TakenAt, string TakenBy, string Wanted, string Condition)
    {
        public string? SiteId { get; init; }
        public InspectionBottle? Bottle { get; init; }
    }

    public static async Task<Ok<List<InspectionBottle>>> ListBottles(AmbientDb db, IBottles bottles, CancellationToken ct) =>
        TypedResults.Ok(await ListUnreceived(db, bottles, ct));

    public static async Task<Outcome<Received>> ReceiveFromSite(
        [Validated] FromSite request,
        AmbientDb db,
        ISites sites,
        Workflow<LabSample> workflow,
        CancellationToken ct
    )
    {
        if (await sites.Find(request.SiteId, ct) is not { Closed: false } site)
            return Refusal.OfField("lab-site", "siteId", "请选择管辖范围内在用的点位。");
        if (request.TakenAt < db.Now.AddYears(-1))
            return Refusal.OfField("lab-time", "takenAt", "采样时间在一年以前，请核对年份。");
        var source = new Source(
            site.Name,
            MatrixOf(site.Kind),
            request.TakenAt,
            UserInput.Line(request.TakenBy),
            UserInput.Line(request.Wanted),
            UserInput.Line(request.Condition)
        );
        return await CreateSample(request.LaboratoryId, request.ReceivedAt, source with { SiteId = site.Id }, db, workflow, ct);
    }

    public static async Task<Outcome<Received>> ReceiveBottle(
        [Validated] FromBottle request,
        AmbientDb db,
        IBottles bottles,
        Workflow<LabSample> workflow,
        CancellationToken ct
    )
    {
        if ((await ListUnreceived(db, bottles, ct)).Find(each => each.Id == request.BottleId) is not { } bottle)
            return Refusal.OfField("lab-bottle", "bottleId", "该样品瓶已经接收、已有结果或已经作废，请重新选择。");
        var origin = $"执法样品{bottle.Code}（封条{bottle.Seal}）";
        var source = new Source(origin, request.Matrix, bottle.TakenAt, bottle.TakenBy, bottle.Factors, UserInput.Line(request.Condition)) { Bottle = bottle };
        return await CreateSample(request.LaboratoryId, request.ReceivedAt, source, db, workflow, ct);
    }

    private static async Task<Outcome<Received>> CreateSample(
        string laboratoryId,
        DateTimeOffset at,
        Source source,
        AmbientDb db,
        Workflow<LabSample> workflow,
        CancellationToken ct
    )
    {
        if (await db.Set<Laboratory>().AsNoTracking().FirstOrDefaultAsync(each => each.Id == laboratoryId, ct) is not { } station)
            return Refusal.OfField("lab-station", "laboratoryId", "请选择管辖范围内的监测站。");
        if (at > db.Now + TimeTolerance || at < source.TakenAt - TimeTolerance)
            return Refusal.OfField("lab-time", "receivedAt", "接收时间不得早于采样时间，不得晚于当前时间，请核对。");
        var year = db.Today.Year;
        var sample = new LabSample
        {
            Id = NewId.Make(),
            Division = station.Division,
            Number = $"YP{station.Division}-{year}-{await db.NextNumber("lab-sample", station.Division, year, ct):D4}",
            LaboratoryId = station.Id,
            LaboratoryName = station.Name,
            SiteId = source.SiteId,
            BottleId = source.Bottle?.Id,
            InspectionId = source.Bottle?.InspectionId ?? "",
            Origin = source.Origin,
            Matrix = source.Matrix,
            Wanted = source.Wanted,
            Condition = source.Condition,
            TakenAt = source.TakenAt,
            TakenBy = source.TakenBy,
            ReceivedAt = at,
            ReceivedBy = db.Caller.Name,
        };
        await workflow.Commit(sample, workflow.BeginCreate(sample, "receive", "接收样品", ct));
        return new Received(sample.Id, sample.Number);
    }

    private static async Task<List<InspectionBottle>> ListUnreceived(AmbientDb db, IBottles bottles, CancellationToken ct)
    {
        var waiting = await bottles.ListWaiting(ct);
        var ids = waiting.Select(string? (each) => each.Id).ToList();
        var received = await db.Set<LabSample>()
            .IgnoreQueryFilters()
            .Where(sample => sample.State != LabSampleState.Void && ids.Contains(sample.BottleId))
            .Select(sample => sample.BottleId)
            .ToHashSetAsync(ct);
        return [.. waiting.Where(each => !received.Contains(each.Id))];
    }

    private static SampleMatrix MatrixOf(SiteKind kind) =>
        kind switch
        {
            SiteKind.Water or SiteKind.Groundwater => SampleMatrix.Water,
            SiteKind.Soil or SiteKind.Ecology => SampleMatrix.Soil,
            SiteKind.Noise => SampleMatrix.Noise,
            _ => SampleMatrix.Air,
        };
}
