using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Judging.Incineration;

/// <summary>云端帮扶: the dated log of remote guidance of a plant.</summary>
internal static class KeepGuidance
{
    /// <param name="Day">Beijing day of the guidance.</param>
    /// <param name="Topic">What it was about.</param>
    /// <param name="Found">What was found.</param>
    /// <param name="Advice">What was advised.</param>
    /// <param name="DataCount">How many data were looked through.</param>
    internal sealed record Request(
        [FormField("日期")] DateOnly Day,
        [FormField("事项", MaxLength = 2000, Code = TextRefusalCode, Example = "例如：炉温波动、活性炭投加")] string Topic,
        [FormField("发现的问题", MaxLength = 2000, Code = TextRefusalCode)] string Found,
        [FormField("指导意见", MaxLength = 2000, Code = TextRefusalCode)] string Advice,
        [FormField("核查数据条数", Optional = true, Max = 10_000_000, Code = "guidance-count")] int DataCount = 0
    );

    private const string TextRefusalCode = "guidance-text";

    internal sealed record Line(
        string Id,
        DateOnly Day,
        string Topic,
        string Found,
        string Advice,
        int DataCount,
        string PersonName,
        string Post,
        DateTimeOffset At
    );

    /// <param name="Lines">The latest first.</param>
    /// <param name="DataCount">Sum over all.</param>
    internal sealed record Log(IReadOnlyList<Line> Lines, int DataCount, bool MayAdd);

    public static void Map(RouteGroupBuilder incineration)
    {
        incineration.MapGet("/plants/{enterpriseId}/guidance", Read).Requires(Permission.ReadReadings).WithSummary("焚烧厂的云端帮扶记录");
        incineration.MapPost("/plants/{enterpriseId}/guidance", Add).Requires(Permission.CheckOrders).WithSummary("登记一次云端帮扶");
    }

    private static async Task<Outcome<Log>> Read(string enterpriseId, MonitoringDb db, ISources sources, CancellationToken ct) =>
        await sources.FindEnterprise(enterpriseId, ct) is null ? Refusal.NotFound : await LoadLog(enterpriseId, db, ct);

    private static async Task<Outcome<Log>> Add(string enterpriseId, Request request, MonitoringDb db, ISources sources, CancellationToken ct)
    {
        if (await sources.FindEnterprise(enterpriseId, ct) is not { } firm)
            return Refusal.NotFound;
        if (request.Day > db.Today)
            return Refusal.OfField("guidance-future", "day", "帮扶日期不能晚于今天。");
        if (FormFields.Validate(request) is { } refusal)
            return refusal;
        var line = new Guidance
        {
            Id = NewId.Make(),
            EnterpriseId = firm.Id,
            EnterpriseName = firm.Name,
            Division = firm.Division,
            Day = request.Day,
            Topic = request.Topic.Trim(),
            Found = request.Found.Trim(),
            Advice = request.Advice.Trim(),
            DataCount = request.DataCount,
            PersonId = db.Caller.PersonId,
            PersonName = db.Caller.Name,
            Post = db.Caller.PostTitle,
            At = db.Now,
        };
        db.Guidances.Add(line);
        await db.Commit(new AuditRecord("guidance.add", "guidance", line.Id, $"云端帮扶 {firm.Name} {line.Day:yyyy-MM-dd}：{line.Topic}"), ct);
        return await LoadLog(enterpriseId, db, ct);
    }

    private static async Task<Log> LoadLog(string enterpriseId, MonitoringDb db, CancellationToken ct)
    {
        var lines = await db
            .Guidances.AsNoTracking()
            .Where(line => line.EnterpriseId == enterpriseId)
            .OrderByDescending(line => line.Day)
            .ThenByDescending(line => line.At)
            .ToListAsync(ct);
        return new(
            [.. lines.Select(line => new Line(line.Id, line.Day, line.Topic, line.Found, line.Advice, line.DataCount, line.PersonName, line.Post, line.At))],
            lines.Sum(line => line.DataCount),
            db.Caller.May(Permission.CheckOrders)
        );
    }
}
