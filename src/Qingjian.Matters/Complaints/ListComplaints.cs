using Qingjian.Matters.Complaints.Rewards;
using Qingjian.Matters.Contract;
using Qingjian.Matters.Inquiry.Clues;

namespace Qingjian.Matters.Complaints;

/// <summary>What the office sees of complaints: everything but who complained.</summary>
internal static class ListComplaints
{
    internal sealed record Row(
        string Id,
        string Number,
        string Division,
        Channel Channel,
        string? OuterNumber,
        DateTimeOffset? OuterDueAt,
        Nuisance Kind,
        Lasting Lasting,
        string Place,
        double? Longitude,
        double? Latitude,
        string Text,
        bool Named,
        DateTimeOffset ReceivedAt,
        DateTimeOffset? AcceptedAt,
        DateTimeOffset? DueAt,
        bool Extended,
        string? EnterpriseId,
        string? EnterpriseName,
        string? ClueId,
        string? ForwardedTo,
        string? Reply,
        DateTimeOffset? RepliedAt,
        Satisfaction? Satisfaction,
        string? Remark,
        string? CalledBack,
        IReadOnlyList<Appeal> Appeals,
        ComplaintState State,
        DateOnly? ImportedOn,
        bool? Proved,
        string? ProvedAs
    )
    {
        /// <summary>What is wrong, in the first words of the complaint.</summary>
        public string Gist => GistOf(Text);

        /// <summary>Name of its county; in lists only.</summary>
        public string? County { get; init; }
    }

    /// <param name="County">A six-digit division code. The code of a city matches the complaints that have no county.</param>
    /// <param name="TaskId">Selects the complaints that this task investigates.</param>
    internal sealed record Filter(
        [Offered("问题类别")] EnumParameter<Nuisance>? Kind = null,
        [Offered("渠道")] EnumParameter<Channel>? Channel = null,
        [Offered("办理情况")] EnumParameter<ComplaintFigure>? Figure = null,
        string? County = null,
        string? EnterpriseId = null,
        string? ClueId = null,
        string? TaskId = null
    );

    /// <param name="Like">Other complaints that seem to concern the same matter.</param>
    /// <param name="Clue">The clue under which it is investigated.</param>
    internal sealed record Beside(IReadOnlyList<FileLine> Files, IReadOnlyList<Similar> Like, ClueLine? Clue, RewardLine? Reward)
    {
        /// <summary>Something in its texts or in the names of its files is hidden.</summary>
        public bool Sealed { get; init; }

        /// <summary>When files were removed because it had been declined.</summary>
        public DateTimeOffset? FilesRemovedAt { get; init; }
    }

    internal sealed record FileLine(string Id, string Name, string Type);

    internal sealed record Similar(string Id, string Number, string Place, int? Metres, DateTimeOffset ReceivedAt, ComplaintState State, string? ClueId);

    /// <param name="AssignBy">Last moment to send somebody (环保举报热线工作管理办法 arts 9, 10); null once that is done or not needed.</param>
    internal sealed record ClueLine(string Id, string Number, string State, DateTimeOffset? AssignBy)
    {
        /// <summary>What the visit found, once it is back.</summary>
        public string? Findings { get; init; }

        /// <summary>The case that came of it.</summary>
        public string? CaseId { get; init; }

        /// <summary>Number and result of that case's decision, once there is one.</summary>
        public string? Decision { get; init; }
    }

    internal sealed record RewardLine(string Id, Money Amount, RewardState State);

    /// <summary>Rates of a period: what came in, how much was answered in time, what people said of it, and where it clusters.</summary>
    /// <param name="InTime">Answered by their last moment, of those whose moment has passed or that were answered.</param>
    /// <param name="Proved">Complaints that proved true, among those with a verdict.</param>
    internal sealed record Rates(int Received, int Answered, int Due, int InTime, int Looked, int Proved, int Rated, int Content, IReadOnlyList<Spot> Spots);

    /// <param name="Count">Complaints about the same enterprise or place.</param>
    internal sealed record Spot(string Name, int Count, string? EnterpriseId);

    public static readonly ListDefinition<Complaint, Row> Definition = new("信访举报", Permission.ReadCases, ("complaint.export", "complaint", "list"), Rows)
    {
        ToRows = ToListRow,
        Topic = "complaints",
        // The same fields as the search index, which lacks ProvedAs.
        SearchTexts =
        [
            each => each.Place,
            each => each.Text,
            each => each.EnterpriseName,
            each => each.ForwardedTo,
            each => each.Reply,
            each => each.Remark,
            each => each.CalledBack,
        ],
        SortKeys =
        {
            // Open complaints by their deadline, then all others, newest first. Instants are stored as numbers.
            ["pressing"] = each =>
                each.State == ComplaintState.Received || each.State == ComplaintState.Accepted
                    ? (long)(object)(each.DueAt ?? each.AcceptBy)
                    : long.MaxValue - (long)(object)each.ReceivedAt,
        },
        At = each => each.ReceivedAt,
        Tabs = new Tabs<Complaint, ComplaintState>(each => each.State)
        {
            { "open", "在办", each => each.State == ComplaintState.Received || each.State == ComplaintState.Accepted },
        },
        SearchNumbers = [each => each.Number, each => each.OuterNumber],
        ["number"] = new("编号", 29),
        ["state"] = new("状态"),
        ["kind"] = new("问题类别", 11),
        ["place"] = new("事发地点", 28),
        ["text"] = new("反映内容", 50),
        ["enterpriseName"] = new("被反映方", 27) { EmptyText = "未认定" },
        ["channel"] = new("渠道", 16),
        ["outerNumber"] = new("工单号", 20),
        ["receivedAt"] = new("收到时间"),
        ["dueAt"] = new("本环节期限") { IsRunning = row => row.State is ComplaintState.Received or ComplaintState.Accepted },
        ["reply"] = new("答复", 50),
        ["repliedAt"] = new("答复时间"),
        ["satisfaction"] = new("评价") { FormatAs = CellKind.State, EmptyText = "未评价" },
        ["importedOn"] = new("历史导入"),
        ["division"] = new("区划代码", 10) { Hidden = true },
        ["county"] = new("区县", 12),
        ["outerDueAt"] = new("来源平台的期限") { Hidden = true },
    };

    public static string CountyOf(string division) => division.Length > 6 ? division[..6] : division;

    /// <summary>The first sentence, or as many of its clauses as make a heading.</summary>
    public static string GistOf(string text)
    {
        const int max = 32;
        text = ProposeDispatch.WithoutOpening(text);
        var sentence = text.Split(['。', '！', '？', '\n'], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .FirstOrDefault(each => each.Length > 5, text);
        if (sentence.Length <= max)
            return sentence;
        var comma = sentence.LastIndexOfAny(['，', '；', ','], max);
        return comma > max / 2 ? sentence[..comma] : $"{sentence[..(char.IsLowSurrogate(sentence[max]) ? max - 1 : max)]}…";
    }

    public static void Map(RouteGroupBuilder complaints)
    {
        Definition.Map<Filter>(complaints).WithSummary("列出信访举报");
        complaints.MapDetails<Complaint, Row>(Permission.ReadCases, Definition.ApplyView, one => Definition.HasRunningDeadline(Definition.ApplyView(one)));
        complaints.MapGet("/{id}/beside", ReadRelated).Requires(Permission.ReadCases).WithSummary("举报件的附件、相似举报、线索和奖励");
        complaints.MapGet("/rates", ReadRates).Requires(Permission.ReadCases).WithSummary("信访举报的办理比率");
    }

    private static Task<IQueryable<Complaint>> Rows(MattersDb db, Filter filter, CancellationToken ct)
    {
        var rows = db.Set<Complaint>()
            .AsNoTracking()
            .WhereEquals(each => each.Kind, filter.Kind)
            .WhereEquals(each => each.Channel, filter.Channel)
            .WhereEquals(each => each.EnterpriseId, filter.EnterpriseId)
            .WhereEquals(each => each.ClueId, filter.ClueId);
        if (filter.TaskId is { Length: > 0 } task)
            rows = rows.Where(each => db.Clues.Any(clue => clue.Id == each.ClueId && clue.TaskId == task));
        if (filter.County is { Length: > 0 } county)
            rows = rows.Where(each => each.Division.StartsWith(county));
        return rows.WhereFigure(filter.Figure?.Value, db, ct);
    }

    private static Row ToListRow(Complaint one, IDivisions divisions) =>
        Definition.ApplyView(one) with
        {
            County = divisions.Find(CountyOf(one.Division))?.Name,
        };

    private static async Task<Outcome<Beside>> ReadRelated(
        [ById<MattersDb>] Complaint one,
        MattersDb db,
        ReceiveComplaint receive,
        FileStore files,
        IDecisions decisions,
        CancellationToken ct
    )
    {
        var clue = await db.Clues.AsNoTracking().SingleOrDefaultAsync(each => each.Id == one.ClueId, ct);
        var reward = await db.Set<Reward>()
            .AsNoTracking()
            .Where(each => each.ComplaintId == one.Id)
            .OrderByDescending(each => each.ProposedAt)
            .FirstOrDefaultAsync(ct);
        var assignBy = (clue?.State, one.AcceptedAt) is (ClueState.Registered or ClueState.Verified, { } accepted)
            ? receive.DeadlineEnd("complaint_assign", BeijingTime.DayOf(accepted))
            : null;
        var decision = clue?.CaseId is { } filed ? await decisions.Find(filed, ct) : null;
        return new Beside(
            [.. (await files.Find([.. one.FileIds], ct)).Select(file => new FileLine(file.Id, file.Name, file.Type))],
            [
                .. (await receive.FindSimilar(one, ct)).Select(each => new Similar(
                    each.Complaint.Id,
                    each.Complaint.Number,
                    each.Complaint.Place,
                    each.Metres,
                    each.Complaint.ReceivedAt,
                    each.Complaint.State,
                    each.Complaint.ClueId
                )),
            ],
            clue is null
                ? null
                : new(clue.Id, clue.Number, clue.State.InChinese(), assignBy)
                {
                    Findings = clue.Findings,
                    CaseId = clue.CaseId,
                    Decision = decision is null ? null : $"{decision.Number}，{decision.Result}",
                },
            reward is null ? null : new(reward.Id, reward.Amount, reward.State)
        )
        {
            Sealed = await db.HasSealed(one.Id, ct),
            FilesRemovedAt = await RemoveDeclinedFiles.FindRemovalTime(db, one.Id, ct),
        };
    }

    private static async Task<Ok<Rates>> ReadRates([AsParameters] ListQuery query, MattersDb db, CancellationToken ct)
    {
        var (rows, now) = (db.Set<Complaint>().InDivision(query.Division).Between(query, each => each.ReceivedAt), db.Now);
        var sums = await rows.GroupBy(each => 1)
            .Select(all => new Rates(
                all.Count(),
                all.Count(each => each.RepliedAt != null || each.ImportedOn != null),
                all.Count(each => each.DueAt != null && (each.RepliedAt != null || each.DueAt < now)),
                all.Count(each => each.RepliedAt <= each.DueAt),
                0,
                0,
                all.Count(each => each.Satisfaction != null),
                all.Count(each => each.Satisfaction != null && each.Satisfaction != Satisfaction.Discontent),
                Array.Empty<Spot>()
            ))
            .SingleOrDefaultAsync(ct);
        var spots = await rows.GroupBy(each => new { each.EnterpriseId, Name = each.EnterpriseName ?? each.Place })
            .Where(same => same.Count() > 1)
            .OrderByDescending(same => same.Count())
            .ThenBy(same => same.Key.Name)
            .Take(10)
            .Select(same => new Spot(same.Key.Name, same.Count(), same.Key.EnterpriseId))
            .ToListAsync(ct);
        return TypedResults.Ok(
            (sums ?? new(0, 0, 0, 0, 0, 0, 0, 0, [])) with
            {
                Looked = await (await rows.WhereFigure(ComplaintFigure.Looked, db, ct)).CountAsync(ct),
                Proved = await (await rows.WhereFigure(ComplaintFigure.Proved, db, ct)).CountAsync(ct),
                Spots = spots,
            }
        );
    }
}
