using Qingjian.Ambient.Contract;

namespace Qingjian.Ambient.Tracing;

/// <summary>发起溯源: by a person who chooses site, factor and hours, or by the system when it detects a rise.</summary>
internal sealed class BeginTrace(AmbientDb db, Workflow<SourceTrace> workflow, IServiceScopeFactory scopes)
{
    private const double MinSpeed = 0.01,
        MaxSpeed = 10;

    /// <param name="Factor">Its code.</param>
    /// <param name="From">Rounded down to the start of its hour.</param>
    /// <param name="Until">Exclusive; a partial hour counts as a whole hour.</param>
    /// <param name="Speed">The river's flow speed, in metres a second.</param>
    internal sealed record Request(string SiteId, string Factor, DateTimeOffset From, DateTimeOffset Until, double? Speed = null);

    internal sealed record Begun(string Id);

    public static async Task<Outcome<Begun>> Handle(Request request, AmbientDb db, ISites sites, TracingLaw law, BeginTrace begin, CancellationToken ct)
    {
        if (await sites.Find(request.SiteId, ct) is not { } site)
            return Refusal.OfField("tracing-site", "siteId", "请选择本辖区内的空气站或河流断面。");
        if (request.From.Year < 2000 || request.From > db.Now || request.Until <= request.From)
            return Refusal.OfField("tracing-hours", "from", "开始时间须早于结束时间和当前时间，请改正。");
        var (since, rules) = (FloorToHour(request.From), law.At(request.From).Body);
        if ((request.Until - since).TotalHours > rules.Watching.LongestHours)
            return Refusal.OfField("tracing-long", "until", $"一次最多溯源{rules.Watching.LongestHours}小时，请仅选择浓度升高的时段。");
        if (TraceQuestion.FactorsOf(site, sites, rules).Find(each => each.Code == request.Factor) is not { } factor)
            return Refusal.OfField("tracing-factor", "factor", "该因子不能对应到排放口，请另选因子。");
        if (request.Speed is < MinSpeed or > MaxSpeed)
            return Refusal.OfField("tracing-speed", "speed", $"流速应在{MinSpeed}至{MaxSpeed}米/秒之间，请核对；不详可留空。");
        var until = FloorToHour(request.Until.AddTicks(-1)).AddHours(1);
        var duplicates = db.Traces.Where(trace =>
            trace.SiteId == site.Id && trace.FactorCode == factor.Code && trace.FromAt == since && trace.UntilAt == until
        );
        if (await duplicates.Select(trace => trace.Number).FirstOrDefaultAsync(ct) is { } number)
            return Refusal.OfField("tracing-known", "from", $"该时段已经溯源，请在列表中打开{number}。");
        var question = new TraceQuestion(site, factor, since, until, site.Kind is SiteKind.Water ? request.Speed : null);
        return (await begin.CreateTrace(question, "发起溯源", ct)).Try(out var made, out var why) ? new Begun(made.Id) : why;
    }

    public async Task<Outcome<SourceTrace>> CreateTrace(TraceQuestion question, string historyTitle, CancellationToken ct)
    {
        if (!(await TraceSources.AsSystem(scopes, question, ct)).Try(out var report, out var why))
            return why;
        var year = db.Today.Year;
        var trace = new SourceTrace
        {
            Id = NewId.Make(),
            Number = $"溯源〔{year}〕{await db.NextNumber("tracing", "", year, ct)}号",
            Division = question.Site.Division,
            SiteId = question.Site.Id,
            SiteName = question.Site.Name,
            FactorCode = question.Factor.Code,
            FactorName = question.Factor.Name,
            Unit = question.Factor.Unit,
            FromAt = question.From,
            UntilAt = question.Until,
            Speed = question.Speed,
            ByName = db.Caller.Name,
            BegunAt = db.Now,
            Report = report,
        };
        trace.ApplyReport(report, db.Now);
        await workflow.Commit(trace, workflow.BeginCreate(trace, "begin", $"{historyTitle}：{report.Rise.Extent.InChinese()}", ct));
        return trace;
    }

    private static DateTimeOffset FloorToHour(DateTimeOffset at) => new(at.UtcTicks - at.UtcTicks % TimeSpan.TicksPerHour, TimeSpan.Zero);
}
