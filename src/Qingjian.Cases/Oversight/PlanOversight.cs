using Qingjian.Cases.Quality.Scoring;
using Qingjian.Evidence.Draws;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Cases.Oversight;

/// <summary>制定稽查计划. Whoever plans heads the team. Unless it is directed, the agency's work is listed and the list is sealed.</summary>
internal static class PlanOversight
{
    private const int MaxPicked = 200;

    internal sealed record Request(
        OversightKind Kind,
        [FormField("被稽查单位")] string OrganisationId,
        [FormField<OversightRound>(Example = "例如：现场检查和行政处罚是否规范")] string Subject,
        [FormField("稽查时段自")] DateOnly PeriodFrom,
        [FormField("稽查时段至")] DateOnly PeriodTo,
        [FormField("另一名稽查人员", Hint = "您任组长；其他成员可稍后添加")] string MemberId,
        [FormField<OversightRound>] DateOnly FinishBy,
        [FormField("案由或检查事项含有", Optional = true, MaxLength = 20, Example = "例如：排污许可")] string? Keyword = null,
        [FormField("抽取案件数", Optional = true, Hint = "从时段内作出决定的案件中抽取，不足的全部抽取")] int? Cases = null,
        [FormField("抽取现场检查数", Optional = true)] int? Inspections = null,
        [FormField("公开随机数", Optional = true, MaxLength = 100, Hint = "事先无人知晓、公布后均可查询的数", Example = "例如：第2026150期双色球开奖号码")]
            string? ValueName = null,
        [FormField("公开随机数的公布日期", Optional = true)] DateOnly? ValueOn = null
    );

    internal sealed record Planned(string Id);

    public static async Task<Outcome<Planned>> Handle(
        [Validated] Request request,
        MattersDb db,
        Workflow<OversightRound> workflow,
        IPersonnel personnel,
        IPostHolders holders,
        JoinOversight joining,
        AgencyWork agencyWork,
        SecretBox secrets,
        CancellationToken ct
    )
    {
        var (caller, today) = (db.Caller, db.Today);
        if ((ValidatePlan(request, today) ?? ValidateDraw(request, today)) is { } fault)
            return fault;
        var organisations = (await personnel.ListEmployers(ct)).Select(each => each.Card).ToList();
        if (organisations.Find(card => card.Id == request.OrganisationId) is not { } agency)
            return Refusal.OfField("oversight-agency-unknown", "organisationId", "辖区内没有该单位，请重新选择。");
        var units = UnitsOf(agency, organisations);
        if (units.Contains(caller.OrganisationId!) || units.Contains((await personnel.Find(caller.PersonId, ct))?.OrganisationId!))
            return Refusal.OfField("oversight-own-agency", "organisationId", "不能稽查自己所在的单位，请由上级机关组织。");
        if (await CheckHasHead(holders, units, agency.ShortName, ct) is { } noHeadRefusal)
            return Refusal.OfField(noHeadRefusal.Code, "organisationId", noHeadRefusal.Message);
        var round = new OversightRound
        {
            Id = NewId.Make(),
            Division = agency.Division,
            State = request.Kind == OversightKind.Directed ? OversightState.Examining : OversightState.Planned,
            Kind = request.Kind,
            OrganisationId = agency.Id,
            OrganisationName = agency.ShortName,
            Units = units,
            ByDivision = caller.DivisionCode,
            PeriodFrom = request.PeriodFrom,
            PeriodTo = request.PeriodTo,
            Subject = UserInput.Text(request.Subject),
            Keyword = request.Kind == OversightKind.Special ? UserInput.Line(request.Keyword) : null,
            Team = [new(caller.PersonId, caller.Name)],
            FinishBy = request.FinishBy,
            PlannedAt = db.Now,
            ActedAt = db.Now,
        };
        if ((await joining.Add(round, request.MemberId, ct) ?? await SealDrawList(round, request, db, agencyWork, secrets, ct)) is { } refused)
            return refused;
        // The number is taken last, because from here on every other request for a number has to wait.
        round.Number = $"稽查〔{today.Year}〕{await db.NextNumber("oversight", caller.DivisionCode, today.Year, ct)}号";
        var work = workflow.BeginCreate(round, "plan", $"制定计划：{round.Kind.InChinese()}", ct);
        if (round.Draw is { } draw)
            work.AddHistory($"{work.Audit.Title}，封存名单：{draw.Cases + draw.Inspections}件中抽取{draw.Picked}件")
                .AttachDigest(draw.PoolDigest)
                .AddEvidenceDetail(new { draw.SecretDigest });
        await workflow.Commit(round, work);
        return new Planned(round.Id);
    }

    /// <summary>A bureau or branch comprises all organisations in its area; any other organisation only itself.</summary>
    public static List<string> UnitsOf(OrganisationCard agency, IEnumerable<OrganisationCard> organisations) =>
        agency.Kind is OrganisationKind.Bureau or OrganisationKind.Branch
            ? [.. organisations.Where(card => card.Division.StartsWith(agency.Division, StringComparison.Ordinal)).Select(card => card.Id)]
            : [agency.Id];

    /// <summary>Refuses if the agency has no head to receive findings; otherwise null.</summary>
    public static async Task<Refusal?> CheckHasHead(IPostHolders holders, IEnumerable<string> units, string name, CancellationToken ct) =>
        (await holders.ListStaffedUnits(Permission.DispatchTasks, ct)).Overlaps(units)
            ? null
            : Refusal.Of("oversight-no-head", $"{name}没有能登录的执法负责人，稽查问题无人接收。请安全管理员先为该单位设置负责人岗位，或改为稽查其上级单位。");

    private static async Task<Refusal?> SealDrawList(
        OversightRound round,
        Request request,
        MattersDb db,
        AgencyWork work,
        SecretBox secrets,
        CancellationToken ct
    )
    {
        if (round.Kind == OversightKind.Directed)
            return null;
        var objects = await work.ListDrawObjects(round, ct);
        var (cases, inspections) = (
            BuildDrawClass(OversightSampleKind.Case, request.Cases),
            BuildDrawClass(OversightSampleKind.Inspection, request.Inspections)
        );
        var picked = cases.Drawn.Count + inspections.Drawn.Count;
        if (picked == 0)
            return Refusal.OfField("oversight-empty", "periodFrom", $"{round.OrganisationName}该时段没有可抽取的案件和检查。请更换时段，或改为定向稽查。");
        var secret = RandomNumberGenerator.GetBytes(Drawing.SecretBytes);
        var pool = new DrawPool(round.Id, Team: 0, MostVisits: 0, [cases.Drawn, inspections.Drawn], objects, [], []).Write();
        db.Add(ReviewPool.Of(round.Id, pool, secret, secrets));
        round.Draw = new(
            cases.Listed,
            inspections.Listed,
            picked,
            Convert.ToHexStringLower(Drawing.DigestOf(pool)),
            Convert.ToHexStringLower(SHA256.HashData(secret)),
            UserInput.Line(request.ValueName),
            request.ValueOn!.Value,
            Value: null
        );
        return null;

        (int Listed, DrawClass Drawn) BuildDrawClass(OversightSampleKind kind, int? wanted)
        {
            var code = AgencyWork.ClassOf(kind);
            var listed = objects.Count(each => each.Class == code);
            return (listed, new(code, Math.Min(listed, wanted ?? 0)));
        }
    }

    private static Refusal? ValidatePlan(Request request, DateOnly today) =>
        request.PeriodTo < request.PeriodFrom || request.PeriodTo > today
            ? Refusal.OfField("oversight-period", "periodTo", "时段的截止日期须在开始日期和今天之间。")
        : request.PeriodFrom.Year < 2000 ? Refusal.OfField("oversight-period", "periodFrom", "开始日期的年份不正确，请改正。")
        : request.FinishBy < today || request.FinishBy > today.AddYears(1)
            ? Refusal.OfField("oversight-finish", "finishBy", "计划完成日期须在今天以后一年之内。")
        : request.Kind == OversightKind.Special && UserInput.Line(request.Keyword).Length == 0
            ? Refusal.OfField("oversight-keyword", "keyword", "专项稽查只抽取与专项有关的案件和检查，请填写关键词。")
        : null;

    private static Refusal? ValidateDraw(Request request, DateOnly today) =>
        request.Kind == OversightKind.Directed ? null
        : request.Cases is < 0 or > MaxPicked || request.Inspections is < 0 or > MaxPicked || (request.Cases ?? 0) + (request.Inspections ?? 0) == 0
            ? Refusal.OfField("oversight-count", "cases", $"案件和现场检查各抽取0到{MaxPicked}件，合计至少1件。")
        : UserInput.Line(request.ValueName).Length == 0 ? Refusal.OfField("oversight-value", "valueName", "请填写用于抽取的公开随机数。")
        : !(request.ValueOn > today && request.ValueOn <= request.FinishBy)
            ? Refusal.OfField("round-value-known", "valueOn", "公开随机数须在名单封存以后才公布，请选择明天至计划完成日期之间的日期。")
        : null;
}
