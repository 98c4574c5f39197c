using Qingjian.Ambient.Contract;

namespace Qingjian.Ambient.Tracing;

/// <summary>发起溯源: by a person who chooses site, factor and hours, or by the system when it detects a rise.</summary>
internal sealed class BeginTrace(AmbientDb db, Workflow<SourceTrace> workflow, IServiceScopeFactory scopes)
{
    private const double Slowest = 0.01,
        Fastest = 10;

    /// <param name="Factor">Its code.</param>
    /// <param name="From">Rounded down to the start of its hour.</param>
    /// <param name="Until">Exclusive; a partial hour counts as a whole hour.</param>
    /// <param name="Speed">The river's flow speed, in metres a second.</param>
    internal sealed record Request(string SiteId, string Factor, DateTimeOffset From, DateTimeOffset Until, double? Speed = null);

    internal sealed record Begun(string Id);

    public static async Task<Outcome<Begun>> Handle(
        Request request,
        AmbientDb db,
        ISites sites,
        TracingLaw law,
        BeginTrace begin,
        CancellationToken ct
    )
    {
        if (await sites.Find(request.SiteId, ct) is not { } site)
            return Refusal.OfField("tracing-site", "siteId", "请选择本辖区内的空气站或者河流断面。");
        if (request.From.Year < 2000 || request.From > db.Now || request.Until <= request.From)
            return Refusal.OfField("tracing-hours", "from", "开始时间要早于结束时间和现在，请改正。");
        var (since, rules) = (HourOf(request.From), law.At(request.From).Body);
        if ((request.Until - since).TotalHours > rules.Watching.LongestHours)
            return Refusal.OfField("tracing-long", "until", $"一次最多溯源{rules.Watching.LongestHours}小时，请只选升高的那一段。");
        if (TraceQuestion.FactorsOf(site, sites, rules).Find(each => each.Code == request.Factor) is not { } factor)
            return Refusal.OfField("tracing-factor", "factor", "这个因子不能对应到排放口，请另选因子。");
        if (request.Speed is < Slowest or > Fastest)
            return Refusal.OfField("tracing-speed", "speed", $"流速应在{Slowest}至{Fastest}米/秒之间，请核对；不知道可以不填。");
        var until = HourOf(request.Until.AddTicks(-1)).AddHours(1);
        var same = db.Traces.Where(trace => trace.SiteId == site.Id && trace.FactorCode == factor.Code && trace.FromAt == since && trace.UntilAt == until);
        if (await same.Select(trace => trace.Number).FirstOrDefaultAsync(ct) is { } number)
            return Refusal.OfField("tracing-known", "from", $"这段时间已经溯源，请在列表中打开{number}。");
        var asked = new TraceQuestion(site, factor, since, until, site.Kind is SiteKind.Water ? request.Speed : null);
        return (await begin.Of(asked, "发起溯源", ct)).Try(out var made, out var why) ? new Begun(made.Id) : why;
    }

    public async Task<Outcome<SourceTrace>> Of(TraceQuestion asked, string line, CancellationToken ct)
    {
        if (!(await TraceSources.AsSystem(scopes, asked, ct)).Try(out var report, out var why))
            return why;
        var year = db.Today.Year;
        var trace = new SourceTrace
        {
            Id = NewId.Make(),
            Number = $"溯源〔{year}〕{await db.NextNumber("tracing", "", year, ct)}号",
            Division = asked.Site.Division,
            SiteId = asked.Site.Id,
            SiteName = asked.Site.Name,
            FactorCode = asked.Factor.Code,
            FactorName = asked.Factor.Name,
            Unit = asked.Factor.Unit,
            FromAt = asked.From,
            UntilAt = asked.Until,
            Speed = asked.Speed,
            ByName = db.Caller.Name,
            BegunAt = db.Now,
            Report = report,
        };
        trace.Take(report, db.Now);
        await workflow.Commit(trace, workflow.BeginCreate(trace, "begin", $"{line}：{report.Rise.Extent.InChinese()}", ct));
        return trace;
    }

    private static DateTimeOffset HourOf(DateTimeOffset at) => new(at.UtcTicks - at.UtcTicks % TimeSpan.TicksPerHour, TimeSpan.Zero);
}
