namespace Qingjian.Matters.Rectification;

internal static class ListProblems
{
    internal sealed record Row(
        string Id,
        string Number,
        string Division,
        ProblemSource Source,
        string? EnterpriseId,
        string Target,
        string Place,
        string Matter,
        IReadOnlyList<string> BeforeIds,
        DateOnly FoundOn,
        DateTimeOffset ListedAt,
        string ListedBy,
        string? TaskId,
        string? RecurrenceOf,
        string? Owner,
        string? Demand,
        DateOnly? MendBy,
        string? Mending,
        IReadOnlyList<string> AfterIds,
        DateTimeOffset? MendedAt,
        string? ClosedBy,
        DateTimeOffset? ClosedAt,
        DateOnly? RecheckOn,
        string? RecheckTaskId,
        bool? Recurred,
        ProblemState State,
        DateOnly? ImportedOn,
        string? CampaignId,
        string? HandedTo,
        DateOnly? DelayUntil,
        string? DelayReason
    ) : IShownByReader<Row>
    {
        /// <summary>The step that is proposed and waits for a signature: 督办, 约谈 or 移交.</summary>
        public string? Proposal { get; init; }

        /// <summary>The 整改要求 that the problem gets unless another is written; null once it is assigned.</summary>
        public string? DraftDemand { get; init; }

        /// <summary>Name of its county; in the list only.</summary>
        public string? County { get; init; }

        // A planned recheck and its day reveal a coming visit, so they are hidden from readers who do not head visits.
        public Row ShownTo(Caller reader) => Recurred is not null || reader.SeesPlannedVisits ? this : this with { RecheckOn = null, RecheckTaskId = null };
    }

    /// <summary>月调度: how each unit stands with its problems.</summary>
    internal sealed record Standing(string Owner, int Listed, int Closed, int Open, int Late, int Pressed)
    {
        /// <summary>The name is neither that of an enterprise nor in the register of units, so it may be another spelling of one.</summary>
        public bool Unmatched { get; init; }
    }

    public static readonly ListDefinition<Problem, Row> Definition = new("问题清单", Permission.ReadOrders, p => p.ListedAt)
    {
        ToRows = ToListRow,
        SearchNumbers = [each => each.Number],
        ["number"] = new("编号", 27),
        ["state"] = new("状态"),
        ["target"] = new("对象", 29),
        ["matter"] = new("问题", 37),
        ["source"] = new("来源", 14),
        ["place"] = new("地点", 30),
        ["owner"] = new("责任单位", 21) { EmptyText = "未交办" },
        ["demand"] = new("整改要求", 40),
        ["mendBy"] = new("整改期限") { EmptyText = "未定", IsRunning = row => ProblemStateMachine.Open.Contains(row.State) },
        ["mending"] = new("整改情况", 40),
        ["closedBy"] = new("验收人", 10),
        ["closedAt"] = new("销号时间"),
        ["recurred"] = new("回头看", row => row.Recurred is { } again ? (again ? "反弹" : "未反弹") : "", 10),
        ["importedOn"] = new("历史导入"),
        ["foundOn"] = new("发现日期"),
        ["division"] = new("区划代码", 10) { Hidden = true },
        ["county"] = new("区县", 12),
    };

    private static readonly SheetColumns<Standing> DispatchColumns = new()
    {
        ["owner"] = new("责任单位", row => row.Owner, 34),
        ["listed"] = new("交办（个）", row => row.Listed, 12),
        ["closed"] = new("已销号（个）", row => row.Closed, 12),
        ["open"] = new("未销号（个）", row => row.Open, 12),
        ["late"] = new("逾期（个）", row => row.Late, 12),
        ["pressed"] = new("督办、约谈、移交（个）", row => row.Pressed, 22),
    };

    public static Row ToDetailRow(Problem problem) =>
        Definition.ApplyView(problem) with
        {
            Proposal = problem.GetProposedStep(),
            DraftDemand = problem.State == ProblemState.Listed ? ProblemPapers.DraftDemand(problem.Matter, problem.Target) : null,
        };

    private static Row ToListRow(Problem problem, IDivisions divisions) => ToDetailRow(problem) with { County = divisions.Find(problem.Division[..6])?.Name };

    public static void Map(RouteGroupBuilder problems)
    {
        problems.MapGet("/standing", SummariseByUnit).Requires(Permission.ReadCases).WithSummary("问题清单的整改情况");
        problems.MapGet("/standing/export", Export).Requires(Permission.ReadCases);
    }

    private static async Task<FileStreamHttpResult> Export(
        [AsParameters] ListQuery query,
        [AsParameters] SheetRequest sheet,
        MattersDb db,
        IUnits units,
        CancellationToken ct
    ) =>
        await sheet.Answer(
            $"{db.Today:yyyy年M月}问题整改调度表",
            query,
            DispatchColumns,
            (await SummariseByUnit(query, db, units, ct)).Value!,
            new AuditRecord("problem.export", "problem", "list", "导出问题整改调度表"),
            ct
        );

    private static async Task<Ok<List<Standing>>> SummariseByUnit([AsParameters] ListQuery query, MattersDb db, IUnits units, CancellationToken ct)
    {
        var (today, book) = (db.Today, await units.LoadBook(ct));
        var rows = await db.Set<Problem>()
            .AsNoTracking()
            .InDivision(query.Division)
            .Between(query, each => each.ListedAt)
            .Where(each => each.Owner != null && each.State != ProblemState.Withdrawn)
            .Select(each => new
            {
                each.Owner,
                each.Division,
                each.Target,
                each.State,
                each.MendBy,
            })
            .ToListAsync(ct);
        return TypedResults.Ok(
            rows.GroupBy(each => book.Find(each.Owner, each.Division) is { } unit ? unit.PartOf ?? unit.Name : each.Owner!)
                .Select(unitProblems => new Standing(
                    unitProblems.Key,
                    unitProblems.Count(),
                    unitProblems.Count(each => each.State == ProblemState.Closed),
                    unitProblems.Count(each => each.State != ProblemState.Closed),
                    unitProblems.Count(each => ProblemStateMachine.Open.Contains(each.State) && each.MendBy < today),
                    unitProblems.Count(each => each.State is ProblemState.Urged or ProblemState.Summoned or ProblemState.HandedOver)
                )
                {
                    Unmatched = unitProblems.All(each => each.Owner != each.Target && book.Find(each.Owner, each.Division) is null),
                })
                .OrderByDescending(each => each.Late)
                .ThenByDescending(each => each.Open)
                .ThenBy(each => each.Owner, StringComparer.Ordinal)
                .ToList()
        );
    }
}
