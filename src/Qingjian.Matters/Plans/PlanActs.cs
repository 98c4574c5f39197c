using Qingjian.Matters.Draws;
using Qingjian.Matters.Inquiry;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Matters.Plans;

internal static class PlanStateMachine
{
    public static readonly StateMachine<YearPlan, PlanState> Table = new StateMachine<YearPlan, PlanState>("year-plan", "检查计划")
        .UserAction<ChangeLine, ChangeLine.Request>("change", "调整", Permission.DispatchTasks, From(PlanState.Drafted))
        .UserAction<ReviseLine, ReviseLine.Request>("revise", "更正", Permission.ApproveFiling, From(PlanState.Approved))
        .UserAction<EmptyRequest>("approve", "批准", Permission.ApproveFiling, From(PlanState.Drafted).To(PlanState.Approved), CheckNotAuthor)
        .UserAction<ReasonRequest>("drop", "废止", Permission.ApproveFiling, From(PlanState.Drafted, PlanState.Approved).To(PlanState.Dropped));

    private static Refusal? CheckNotAuthor(YearPlan plan, Caller caller) =>
        caller.Is(plan.MadeBy) ? Refusal.Of("plan-own", "编制计划的人不能自己批准，请由另一人批准。") : null;
}

/// <summary>编制计划 for a year. The first numbers follow from the registry; whoever makes it changes them line by line.</summary>
internal static class DraftPlan
{
    internal sealed record Request([FormField("年度")] int Year);

    internal sealed record Drafted(string Id);

    /// <param name="Done">Visits made in each quarter; those that follow a clue or a problem are not planned and do not count.</param>
    /// <param name="Sent">Visits for which officers are sent and have not reported back.</param>
    internal sealed record Progress(string Division, IReadOnlyList<int> Done, IReadOnlyList<int> Sent);

    /// <summary>The progress for one matter of the catalogue.</summary>
    internal sealed record MatterProgress(string Code, IReadOnlyList<int> Done, IReadOnlyList<int> Sent);

    public static void Map(RouteGroupBuilder plans)
    {
        plans.MapPost("/", Handle).Requires(Permission.DispatchTasks).WithSummary("编制年度检查计划");
        plans.MapGet("/{id}/progress", Count).Requires(Permission.ReadCases).WithSummary("检查计划的进度");
        plans.MapGet("/{id}/matters", CountMatters).Requires(Permission.ReadCases).WithSummary("检查计划按事项的进度");
        plans.MapGet("/{id}/industries", CountIndustries).Requires(Permission.ReadCases).WithSummary("检查计划按行业的进度");
    }

    private static async Task<Outcome<Drafted>> Handle(
        Request request,
        MattersDb db,
        ISources sources,
        IListings listings,
        Candidates candidates,
        IDivisions divisions,
        DrawLaw law,
        InquiryLaw inquiry,
        Workflow<YearPlan> workflow,
        CancellationToken ct
    )
    {
        var today = db.Today;
        if (request.Year < today.Year || request.Year > today.Year + 1)
            return Refusal.OfField("plan-year", "year", $"只能编制{today.Year}年和{today.Year + 1}年的计划。");
        if (
            await db.Set<YearPlan>()
                .AnyAsync(plan => plan.Year == request.Year && plan.State != PlanState.Dropped && plan.Division == db.Caller.DivisionCode, ct)
        )
            return Refusal.OfField("plan-known", "year", $"{request.Year}年已经有计划，如需重新编制，请先废止。");
        var (keyUnits, listingsByFirm) = (await sources.ListKeyUnitIds(ct), await listings.ListCurrent(ct));
        var operatingByCounty = (await sources.AllEnterprises(ct))
            .Where(firm => firm.State == EnterpriseState.Operating)
            .ToLookup(firm => firm.Division[..Math.Min(6, firm.Division.Length)]);
        var counties = operatingByCounty.OrderBy(each => each.Key, StringComparer.Ordinal).ToList();
        var inspectors = await candidates.CountInspectors(counties.ConvertAll(county => county.Key), ct);
        var classes = counties.ConvertAll(county =>
            county.ToLookup(firm =>
                listingsByFirm[firm.Id].Any(entry => entry.ExemptsFromVisit) ? "listed"
                : listingsByFirm[firm.Id].Any(entry => entry.List == "special") ? "special"
                : keyUnits.Contains(firm.Id) ? "key"
                : "general"
            )
        );
        // Enterprises on the positive list are checked off site and get no visit.
        var shares = law.On(today)
            .Classes.Where(each => each.Code != "listed")
            .Select(each => each.For(db.Caller.DivisionCode).SplitMinimum(classes.ConvertAll(firms => firms[each.Code].Count()), inspectors))
            .ToList();
        var lines = counties
            .Select((county, at) => new PlanLine(county.Key, divisions.NameOf(county.Key), county.Count(), [.. Enumerable.Repeat(shares.Sum(s => s[at]), 4)]))
            .ToList();
        var catalogue = inquiry.Matters(today).Body;
        var visitableFirms = operatingByCounty
            .SelectMany(county => county)
            .Where(firm => !listingsByFirm[firm.Id].Any(entry => entry.ExemptsFromVisit))
            .ToList();
        var plan = new YearPlan
        {
            Id = NewId.Make(),
            Division = db.Caller.DivisionCode,
            Year = request.Year,
            Lines = lines,
            Matters =
            [
                .. catalogue
                    .Matters.Select(matter => PlannedMatter.Of(matter, visitableFirms.Count(matter.Concerns), catalogue.QuarterPercents))
                    .Where(each => each.Sources > 0),
            ],
            Industries =
            [
                .. from firm in visitableFirms
                where firm.Industry.Length >= 2
                group firm by firm.Industry[..2] into industry
                let mainMatter = catalogue.Matters.Where(matter => industry.Any(matter.Concerns)).MaxBy(matter => matter.Percent)
                where mainMatter is not null
                orderby industry.Key
                select PlannedMatter.Of(mainMatter, industry.Count(mainMatter.Concerns), catalogue.QuarterPercents) with
                {
                    Code = industry.Key,
                    Name = divisions.IndustryName(industry.Key),
                },
            ],
            MadeBy = db.Caller.PersonId,
            MadeByName = db.Caller.Name,
            MadeAt = db.Now,
        };
        await workflow.Commit(plan, workflow.BeginCreate(plan, "draft", $"编制{request.Year}年现场检查计划", ct));
        return new Drafted(plan.Id);
    }

    private static async Task<Outcome<List<Progress>>> Count(string id, MattersDb db, CancellationToken ct) =>
        await PlannedVisits.Load(db, id, ct) is { } visits
            ? visits
                .Plan.Lines.Select(line => new Progress(
                    line.Division,
                    visits.DoneByQuarter(visit => visit.Division.StartsWith(line.Division, StringComparison.Ordinal)),
                    visits.SentByQuarter(visit => visit.Division.StartsWith(line.Division, StringComparison.Ordinal))
                ))
                .ToList()
            : Refusal.NotFound;

    private static async Task<Outcome<List<MatterProgress>>> CountIndustries(string id, MattersDb db, ISources sources, CancellationToken ct)
    {
        if (await PlannedVisits.Load(db, id, ct) is not { } visits)
            return Refusal.NotFound;
        var firms = visits.Visits.Concat(visits.Sent).Select(visit => visit.EnterpriseId).OfType<string>().ToList();
        var industries = (await sources.LoadEnterprises(firms, ct)).ToDictionary(firm => firm.Key, firm => firm.Value.Industry);
        return visits
            .Plan.Industries.Select(line =>
                BuildProgress(visits, line, visit => industries.GetValueOrDefault(visit.EnterpriseId ?? "", "").StartsWith(line.Code, StringComparison.Ordinal))
            )
            .ToList();
    }

    private static async Task<Outcome<List<MatterProgress>>> CountMatters(string id, MattersDb db, CancellationToken ct) =>
        await PlannedVisits.Load(db, id, ct) is { } visits
            ? visits.Plan.Matters.Select(line => BuildProgress(visits, line, visit => visit.Matters.Contains(line.Code))).ToList()
            : Refusal.NotFound;

    private static MatterProgress BuildProgress(PlannedVisits visits, PlannedMatter line, Func<PlannedVisits.CountedVisit, bool> meets) =>
        new(line.Code, visits.DoneByQuarter(meets), visits.SentByQuarter(meets));
}

/// <summary>调整 the numbers of a county.</summary>
internal sealed class ChangeLine(IDivisions divisions) : EntityAction<YearPlan, ChangeLine.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("区县", Hint = "名称须与表中一致")] string County,
        [FormField("一季度")] int First,
        [FormField("二季度")] int Second,
        [FormField("三季度")] int Third,
        [FormField("四季度")] int Fourth
    ) : IRequest;

    public override Task<Refusal?> Execute(YearPlan entity, Request request, UnitOfWork work)
    {
        var code = divisions.CodeOf(request.County, work.Caller.Division);
        int[] quarters = [request.First, request.Second, request.Third, request.Fourth];
        if (entity.Lines.FirstOrDefault(line => line.Division == code || UserInput.NameKey(line.Name) == UserInput.NameKey(request.County)) is not { } line)
            return Task.FromResult<Refusal?>(Refusal.OfField("plan-county", "county", "计划中没有该区县，请核对名称。"));
        if (quarters.Any(count => count < 0) || quarters.Sum() > line.Enterprises * 4)
            return Task.FromResult<Refusal?>(Refusal.OfField("plan-count", "first", $"{line.Name}有{line.Enterprises}家在产企业，请核对数字。"));
        entity.Lines = [.. entity.Lines.Select(each => each == line ? line with { Quarters = quarters } : each)];
        work.AddHistory($"{line.Name}由{string.Join("、", line.Quarters)}家调整为{string.Join("、", quarters)}家");
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>更正 of a plan that is approved and public: by whoever may approve it, with a reason. The history keeps the old numbers.</summary>
internal sealed class ReviseLine(ChangeLine change) : EntityAction<YearPlan, ReviseLine.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("区县", Hint = "名称须与表中一致")] string County,
        [FormField("一季度")] int First,
        [FormField("二季度")] int Second,
        [FormField("三季度")] int Third,
        [FormField("四季度")] int Fourth,
        [FormField("理由", MaxLength = 500)] string Reason
    ) : IRequest, IHasReason;

    public override Task<Refusal?> Execute(YearPlan entity, Request request, UnitOfWork work) =>
        change.Execute(entity, new(request.Version, request.County, request.First, request.Second, request.Third, request.Fourth), work);
}
