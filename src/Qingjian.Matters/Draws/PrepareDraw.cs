using Qingjian.Evidence.Draws;
using Qingjian.Matters.Inquiry;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Matters.Draws;

/// <summary>封存: fixes the lists and a secret, and publishes their digests before anybody can know what will be drawn.</summary>
internal static class PrepareDraw
{
    /// <summary>More at once would keep the page waiting for minutes.</summary>
    private const int MaxDrawn = 2000;

    /// <summary>No draw is planned further ahead.</summary>
    private const int MaxYearsAhead = 2;

    /// <param name="ValueName">The public value that nobody knows yet.</param>
    /// <param name="ValueOn">Beijing day it is made known; after today.</param>
    /// <param name="PublishBy">Last Beijing day to end all visits and publish the lists.</param>
    /// <param name="Counts">How many of each class, by its code; the least number where none is given.</param>
    /// <param name="Percents">The number to draw as a share of the class in per cent, rounded up, for a class without a count.</param>
    /// <param name="VisitBy">Last Beijing day for visits; without it, that of publication.</param>
    /// <param name="Labels">With industries and kinds: whom the draw is confined to (定向抽查).</param>
    /// <param name="Matters">Codes of the matters of the catalogue that are checked; without any, all that concern an object.</param>
    /// <param name="Partners">The other departments of a joint draw, chosen from the register, with their inspectors.</param>
    internal sealed record Request(
        [FormField("公开随机数", MaxLength = 60)] string ValueName,
        [FormField("公开随机数的公布日期")] DateOnly ValueOn,
        [FormField<Draw>] DateOnly PublishBy,
        IReadOnlyDictionary<string, int> Counts,
        TimeOnly? ValueTime = null,
        [FormField("联合抽查的对象", MaxLength = 500_000, Optional = true)] string? JointObjects = null,
        [FormField("其他部门的检查人员", MaxLength = 50_000, Optional = true)] string? JointInspectors = null,
        IReadOnlyDictionary<string, decimal>? Percents = null,
        DateOnly? VisitBy = null,
        IReadOnlyList<string>? Labels = null,
        IReadOnlyList<string>? Industries = null,
        IReadOnlyList<string>? Kinds = null,
        IReadOnlyList<string>? Matters = null,
        IReadOnlyList<JointPartner>? Partners = null
    );

    internal sealed record Prepared(string Id);

    /// <param name="Quotas">Classes with objects and least numbers.</param>
    /// <param name="Inspectors">Inspectors who can be drawn.</param>
    /// <param name="LeftOut">Who cannot, and why.</param>
    /// <param name="Workdays">Working days after today, up to the last day for visits.</param>
    /// <param name="Unstaffed">Objects in the lists for which no crew could be drawn, and why.</param>
    internal sealed record Proposal(
        int Year,
        int Quarter,
        IReadOnlyList<Quota> Quotas,
        int Inspectors,
        IReadOnlyList<LeftOut> LeftOut,
        int Workdays,
        IReadOnlyList<LeftOut> Unstaffed
    );

    /// <param name="Sources">Operating sources of the area that have it.</param>
    internal sealed record Choice(string Code, string Name, int Sources);

    /// <summary>What a draw can be confined to, the matters that it can check, and the inspectors of other departments.</summary>
    internal sealed record Choices(
        IReadOnlyList<Choice> Labels,
        IReadOnlyList<Choice> Industries,
        IReadOnlyList<Choice> Kinds,
        IReadOnlyList<Choice> Matters,
        IReadOnlyList<JointPartner> Partners
    );

    private static readonly Rule<(DateOnly? By, DateOnly Today)> NotFarOff = new(
        "draw-publish-by",
        "公开的期限不过远",
        "",
        it => it.By > it.Today.AddYears(MaxYearsAhead),
        "期限过远，请核对年份。"
    )
    {
        Field = "publishBy",
    };

    public static void Map(RouteGroupBuilder draws)
    {
        draws.MapGet("/proposal", Propose).Requires(Permission.DispatchTasks).WithSummary("双随机抽查的建议方案");
        draws.MapGet("/choices", ListChoices).Requires(Permission.DispatchTasks).WithSummary("定向抽查可选的标签、行业、种类和抽查事项");
        draws.MapPost("/", Handle).Requires(Permission.DispatchTasks).WithSummary("准备双随机抽查");
    }

    private static async Task<Ok<Proposal>> Propose(
        MattersDb db,
        Candidates candidates,
        DrawSchedules schedules,
        DrawLaw law,
        IDivisions divisions,
        CancellationToken ct,
        string[]? labels = null,
        string[]? industries = null,
        string[]? kinds = null,
        DateOnly? visitBy = null
    )
    {
        var last = visitBy > db.Today && visitBy <= db.Today.AddYears(MaxYearsAhead) ? visitBy.Value : db.Today;
        var lists = await candidates.LoadToday(new(labels ?? [], industries ?? [], kinds ?? []), last, ct);
        var (year, quarter) = Candidates.QuarterOf(db.Today);
        var team = law.On(db.Today).Team;
        var unstaffed = lists
            .FindUnstaffed(team)
            .Where(each => each.Class != "listed")
            .Select(each => new LeftOut(each.Name, $"能在{divisions.Find(each.Area)?.Name ?? each.Area}执法、又不须回避的人员不足{team}名"));
        return TypedResults.Ok(
            new Proposal(year, quarter, lists.Quotas, lists.Areas.Count, lists.LeftOut, schedules.Workdays(db.Today, last).Count - 1, [.. unstaffed])
        );
    }

    private static async Task<Ok<Choices>> ListChoices(
        MattersDb db,
        ISources sources,
        IDivisions divisions,
        InquiryLaw law,
        JointPartners partners,
        CancellationToken ct
    )
    {
        var firms = (await sources.AllEnterprises(ct)).Where(firm => firm.State == EnterpriseState.Operating).ToDictionary(firm => firm.Id);
        var labels = (await db.Segments.AsNoTracking().ToListAsync(ct))
            .Where(each => firms.ContainsKey(each.EnterpriseId))
            .Select(each => (each.Name, Id: each.EnterpriseId))
            .Union(firms.Values.SelectMany(firm => firm.Tags.Select(tag => (Name: tag, firm.Id))))
            .CountBy(each => each.Name);
        var industries = firms.Values.SelectMany(firm => firm.Industry.Length >= 2 ? new[] { firm.Industry[..2], firm.Industry }.Distinct() : []);
        return TypedResults.Ok(
            new Choices(
                [.. labels.OrderBy(each => each.Key, StringComparer.Ordinal).Select(each => new Choice(each.Key, each.Key, each.Value))],
                [
                    .. industries
                        .CountBy(code => code)
                        .OrderBy(each => each.Key, StringComparer.Ordinal)
                        .Select(each => new Choice(each.Key, divisions.IndustryName(each.Key), each.Value)),
                ],
                [.. law.SourceKinds(db.Today).Select(kind => new Choice(kind.Code, kind.Name, firms.Values.Count(firm => firm.Kind == kind.Code)))],
                [.. law.Matters(db.Today).Body.Matters.Select(matter => new Choice(matter.Code, matter.Name, firms.Values.Count(matter.Concerns)))],
                await partners.ListEarlier(ct)
            )
        );
    }

    private static async Task<Outcome<Prepared>> Handle(
        [Validated] Request request,
        MattersDb db,
        Candidates candidates,
        ISources sources,
        IOfficers officers,
        DrawLaw law,
        InquiryLaw inquiry,
        IDivisions divisions,
        JointPartners partners,
        SecretBox secrets,
        Workflow<Draw> workflow,
        CancellationToken ct
    )
    {
        var today = db.Today;
        DateTimeOffset? valueAt = request.ValueTime is { } time ? BeijingTime.InstantOf(request.ValueOn.ToDateTime(time)) : null;
        if ((valueAt ?? BeijingTime.StartOf(request.ValueOn)) <= db.Now)
            return Refusal.OfField("draw-value-known", "valueOn", "该随机数已经公布，请选择尚未公布的随机数；如今天晚些时候公布，请填写时刻。");
        if (request.PublishBy < request.ValueOn)
            return Refusal.OfField("draw-publish-by", "publishBy", "期限不能早于抽取的日期。");
        if (request.VisitBy < request.ValueOn || request.VisitBy > request.PublishBy)
            return Refusal.OfField("draw-visit-by", "visitBy", "检查完成期限应在抽取的日期和公开的期限之间，请改正。");
        if (NotFarOff.CheckNow((request.PublishBy, today)) is { } tooFarOff)
            return tooFarOff;
        if (request.Percents?.Values.Any(percent => percent is < 0 or > 100) == true)
            return Refusal.OfField("draw-count", "counts", "比例应在0到100之间，请改正。");
        var matters = inquiry.Matters(today).Body.ListByCodes(request.Matters ?? []).ToList();
        if (matters.Count < (request.Matters?.Distinct().Count() ?? 0))
            return Refusal.OfField("draw-matters", "matters", "抽查事项清单中没有所选的事项，请刷新后重新选择。");
        var scope = new DrawScope([.. (request.Labels ?? []).OfType<string>()], [.. (request.Industries ?? []).OfType<string>()], request.Kinds ?? []);
        var candidateLists = await candidates.LoadToday(scope, request.VisitBy ?? request.PublishBy, ct);
        var firms = string.IsNullOrWhiteSpace(request.JointObjects) ? [] : await sources.AllEnterprises(ct);
        if (!(await partners.Validate(request.Partners ?? [], ct)).Try(out var chosen, out var why))
            return why;
        if (!JointLists.Read(candidateLists, firms, request.JointObjects, request.JointInspectors, chosen, law.On(today).Team).Try(out var joint, out why))
            return why;
        var lists = joint.Lists;
        var counts = request.Counts.ToDictionary();
        foreach (var quota in lists.Quotas)
            if (request.Percents is { } shares && shares.TryGetValue(quota.Code, out var share))
                counts.TryAdd(quota.Code, (int)Math.Ceiling(quota.Objects * share / 100));
        if (!DecideQuotas(lists, counts, law.On(today).Team).Try(out var quotas, out why))
            return why;

        var (id, secret) = (NewId.Make(), RandomNumberGenerator.GetBytes(Drawing.SecretBytes));
        var inspectors = lists.Areas.Select((each, at) => new NumberedInspector($"{at + 1:000}", each.Key.PersonId, each.Key.Name)).ToList();
        var numbers = inspectors.ToDictionary(each => each.PersonId, each => each.Number);
        // Some inspectors may enforce in one county only. The load limit is calculated for the area with the fewest inspectors, or those who may go everywhere
        // would be used up.
        var inspectorCounts = lists.Areas.SelectMany(each => each).CountBy(area => area).Select(each => each.Value).Where(near => near >= law.On(today).Team);
        var drawable = lists.Objects.Select(each => each.Id).ToHashSet();
        var pool = new DrawPool(
            id,
            law.On(today).Team,
            law.On(today).MaxVisits(quotas.Sum(quota => quota.Count), inspectorCounts.DefaultIfEmpty().Min()),
            [.. quotas.Select(quota => new DrawClass(quota.Code, quota.Count))],
            lists.Objects,
            [.. lists.Areas.Select(each => new DrawInspector(numbers[each.Key.PersonId], [.. each]))],
            [
                .. lists
                    .Avoidances.Where(each => drawable.Contains(each.EnterpriseId) && numbers.ContainsKey(each.PersonId))
                    .Select(each => new DrawAvoidance(each.EnterpriseId, numbers[each.PersonId])),
            ]
        )
        {
            Partners = joint.Partners,
        }.Write();

        var bureau = await officers.FindCovering(db.Caller.DivisionCode, OrganisationKind.Bureau, ct);
        var (year, quarter) = Candidates.QuarterOf(today);
        var draw = new Draw
        {
            Id = id,
            Number = await db.NextWrittenNumber<Draw>($"{bureau?.DocumentPrefix ?? db.Caller.DivisionCode}抽查", "draw", db.Caller.DivisionCode, year, ct),
            Agency = bureau?.Name ?? db.Caller.PostTitle,
            Division = db.Caller.DivisionCode,
            Year = year,
            Quarter = quarter,
            Quotas = quotas,
            Inspectors = inspectors.Count,
            PoolDigest = Convert.ToHexStringLower(Drawing.DigestOf(pool)),
            SecretDigest = Convert.ToHexStringLower(SHA256.HashData(secret)),
            PreparedBy = db.Caller.Name,
            PreparedAt = db.Now,
            ValueName = request.ValueName.Trim(),
            ValueOn = request.ValueOn,
            ValueAt = valueAt,
            Partners = joint.Departments,
            PublishBy = request.PublishBy,
            VisitBy = request.VisitBy,
            Scope = scope.Describe(divisions, inquiry.SourceKinds(today)),
            Matters = matters.ConvertAll(matter => new DrawMatter(matter.Code, matter.Name, matter.Basis)),
        };
        db.Add(
            new DrawLists
            {
                Id = id,
                Pool = pool,
                SealedSecret = secrets.Seal(Convert.ToHexStringLower(secret)),
                Inspectors = [.. inspectors, .. joint.Inspectors],
                LeftOut = lists.LeftOut,
            }
        );
        // From this moment on the evidence log contains the digests.
        var work = workflow.BeginCreate(draw, "seal", $"封存{quotas.Sum(quota => quota.Objects)}家对象和{inspectors.Count}名检查人员的名单", ct);
        await workflow.Commit(draw, work.AddEvidenceDetail(new { draw.PoolDigest, draw.SecretDigest }));
        return new Prepared(id);
    }

    // A pure function that turns the lists and the requested counts into the numbers to draw, or into a refusal.
    internal static Outcome<IReadOnlyList<Quota>> DecideQuotas(Candidates.Lists lists, IReadOnlyDictionary<string, int> counts, int team)
    {
        var quotas = lists.Quotas.Select(quota => quota with { Count = counts.GetValueOrDefault(quota.Code, quota.Least) }).ToList();
        foreach (var quota in quotas)
            if (quota.Count < quota.Least || quota.Count > quota.Objects)
                return Refusal.OfField(
                    "draw-count",
                    "counts",
                    $"{quota.Name}有{quota.Objects}家，本季度至少抽{quota.Least}家，请将“{quota.Count}”{(quota.Least == quota.Objects ? $"改为{quota.Least}" : "改到这之间")}。"
                );
        var all = quotas.Sum(quota => quota.Count);
        if (all is 0 or > MaxDrawn)
            return Refusal.OfField(
                "draw-count",
                "counts",
                all == 0 ? "本季度没有需要抽查的对象，如需加抽，请填写数量。" : $"一次最多抽{MaxDrawn}家，请分县抽取。"
            );
        if (lists.Areas.Count < team)
            return Refusal.OfField(
                "draw-inspectors",
                "counts",
                $"检查期间在岗且证件有效的检查人员仅有{lists.Areas.Count}名，每家需{team}名，请先补齐人员或证件。"
            );
        return quotas;
    }
}
