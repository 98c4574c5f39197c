using System.Linq.Expressions;
using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>Visits to a place whose officers have reported back. Tasks that were done on one visit count once, for the organisation of
/// the first officer.</summary>
internal class InspectionSet(MattersDb db, InquiryLaw law, IWorkplaces workplaces, ICampaignNames campaigns) : IStoredDataset
{
    private static readonly Member Drawn = new("double_random", "双随机抽查");
    private static readonly Member Ranked = new("list_ranked", "检查名单按排序");
    private static readonly Member ByLot = new("list_lot", "检查名单随机抽取");
    private static readonly Member Campaign = new("campaign", "专项行动");
    private static readonly Member Recheck = new("recheck", "复查、回头看");
    private static readonly Member ForCase = new("case", "案件调查");
    private static readonly Member ByClue = new("clue", "线索核查（历史导入）");
    private static readonly Member Routine = new("routine_inspection", "日常检查");
    private static readonly Dictionary<string, Member> Triggers = new[] { Drawn, Ranked, ByLot, Campaign, Recheck, ForCase, ByClue }.ToDictionary(each =>
        each.Key
    );

    // The night of the noise law; the evening is told apart because some forms count it as night too.
    private const int EveningBegins = 18,
        NightBegins = 22,
        NightEnds = 6;
    private const long HourMillis = 3_600_000;
    private static readonly Member Daytime = new("day", "白天（6时至18时）");
    private static readonly Member Evening = new("evening", "晚间（18时至22时）");
    private static readonly Member Night = new("night", "夜间（22时至次日6时）");

    protected sealed record Row(
        string Title,
        string Path,
        string Division,
        DateOnly? Day,
        Member Trigger,
        Member Element,
        Member Unit,
        bool? Found,
        bool? InTime
    ) : CountedRow(Title, Path, Division, Day)
    {
        public CheckClass Class { get; init; }
        public bool OnSite { get; init; }
        public string Target { get; init; } = "";
        public Member InCampaign { get; init; } = Member.None;

        /// <summary>The part of the day in which the record of the visit begins; none for an imported visit.</summary>
        public Member PartOfDay { get; init; } = Member.None;

        /// <summary>Null if unknown: for an off-site check and for an imported visit.</summary>
        public bool? Joint { get; init; }
        public bool? Coded { get; init; }

        /// <summary>Whether the check led to a penalty, or served a case that did.</summary>
        public bool Penalised { get; init; }
    }

    private static readonly Dimension ElementDimension = Dimension.SingleValued<Row>("element", "要素", row => row.Element);

    private static readonly DatasetModel Metadata = new("inspections", "现场检查", "反馈日期", Permission.ReadClues)
    {
        OfEnterprises = true,
        Imported = "Inspection",
        OfOfficers = true,
        Dimensions =
        [
            Dimension.SingleValued<Row>("agency", "承办机构", row => row.Unit),
            Dimension.SingleValued<Row>("trigger", "起因", row => row.Trigger) with
            {
                Known = [Drawn, Ranked, ByLot, Campaign, Recheck, ForCase, Routine],
            },
            ElementDimension,
            Dimension.SingleValued<Row>("part-of-day", "到场时段", row => row.PartOfDay) with
            {
                Known = [Daytime, Evening, Night],
            },
            Dimension.SingleValued<Row>(ICampaignNames.DimensionKey, "专项行动", row => row.InCampaign),
        ],
        Measures =
        [
            Measure.Count<Row>("count", "检查次数", "次", "到过现场并已反馈的检查任务，合并实施的算一次", _ => true),
            Measure.Over<Row>(Aggregate.Sum, "person-times", "出动人次", "人次", "每次现场检查的执法人员人数之和；导入时未填写人员的不计", row =>
                row.Officers.Count > 0 ? row.Officers.Count : null
            ),
            Measure.Count<Row>("found", "发现问题的检查", "次", "反馈为发现问题的现场检查", row => row.Found == true),
            Measure.Rate<Row>("find-rate", "现场检查发现率", "发现问题的现场检查 ÷ 现场检查", row => row.Found),
            Measure.Rate<Row>("random-share", "双随机占比", "双随机抽中的现场检查 ÷ 现场检查", row => row.Trigger == Drawn),
            Measure.Rate<Row>("in-time-rate", "检查按期反馈率", "在任务期限内反馈的现场检查 ÷ 定有任务期限的现场检查", row => row.InTime),
            Measure.Count<Row>("night", "夜间检查次数", "次", "笔录的开始时间在22时至次日6时之间的现场检查；历史导入的不计", row => row.PartOfDay == Night) with
            {
                NotImported = true,
            },
        ],
    };

    public virtual DatasetModel Model => field ??= Metadata with { Dimensions = [.. Metadata.Dimensions.Select(AddKnownElements)] };

    // The elements stand in a law file.
    private Dimension AddKnownElements(Dimension dimension) =>
        dimension == ElementDimension
            ? dimension with
            {
                Known = [.. law.Sources(db.Today).Elements.Select(element => new Member(element.Code, element.Name))],
            }
            : dimension;

    /// <summary>The tasks that count, among those that have reported back.</summary>
    protected virtual Expression<Func<FieldTask, bool>> CountedTasks => task => task.InspectionId != null;

    public virtual async Task<IReadOnlyList<CountedRow>> Read(ListQuery slice, RowFields fields, CancellationToken ct)
    {
        var clueSources = law.Sources(db.Today);
        var campaignOf = await campaigns.LoadLookup(ct);
        // The same pairs go out all year, so each crew is read once.
        var crews = new Dictionary<string, List<Member>>();
        var units = (await workplaces.LoadByPerson(ct)).ToDictionary(each => each.Key, each => new Member(each.Value.Id, each.Value.Name));
        Func<string, List<Member>> crewOf = stored => crews.GetValueOrDefault(stored) ?? (crews[stored] = ParseCrew(stored));
        Func<string, Member> unitOf = stored => crewOf(stored) is [var first, ..] ? units.GetValueOrDefault(first.Key, Member.None) : Member.None;
        return await db
            .Tasks.AsNoTracking()
            .Where(task => task.FeedbackAt != null && task.MergedInto == null)
            .Where(CountedTasks)
            .InDivision(slice.Division)
            .Between(slice, task => task.FeedbackAt)
            .Select(task => new
            {
                task.Id,
                task.Number,
                task.Target,
                task.Division,
                task.EnterpriseId,
                task.FeedbackAt,
                InTime = task.DueAt != null ? task.FeedbackAt <= task.DueAt : (bool?)null,
                task.Found,
                task.Element,
                Crew = (string)(object)task.Crew,
                Trigger = task.DrawId != null ? Drawn.Key
                : task.Picked == PickWay.Ranked ? Ranked.Key
                : task.Picked == PickWay.Lot ? ByLot.Key
                : task.CampaignId != null ? Campaign.Key
                : task.ProblemId != null ? Recheck.Key
                : task.CaseId != null ? ForCase.Key
                : task.ClueId == ExternalReference.Id ? ByClue.Key
                : null,
                InCampaign = task.CampaignId,
                // The check class depends only on whether each id is present.
                CampaignId = task.CampaignId == null ? null : "",
                ClueId = task.ClueId == null ? null : "",
                ProblemId = task.ProblemId == null ? null : "",
                CaseId = task.CaseId == null ? null : "",
                OnSite = task.InspectionId != null && (task.ImportedOn == null || !task.Facts.Contains(FieldTask.OffSiteWord)),
                Known = task.InspectionId != null && task.ImportedOn == null,
                Hour = db
                    .Inspections.Where(record => record.Id == task.InspectionId && task.ImportedOn == null)
                    .Select(record => (long?)((((long)(object)record.StartedAt / HourMillis) + 8) % 24))
                    .FirstOrDefault(),
                Joint = task.JointWith != null,
                Coded = task.OfficialCode != null,
                Source = db.Clues.Where(clue => clue.Id == task.ClueId).Select(clue => clue.SourceCode).FirstOrDefault(),
            })
            .ToCounted(
                fields,
                task => new Row(
                    $"{task.Number} {task.Target}",
                    $"/tasks/{task.Id}",
                    task.Division,
                    BeijingTime.DayOf(task.FeedbackAt!.Value),
                    task.Trigger != null ? Triggers[task.Trigger]
                        : task.Source != null ? clueSources.ToMember(task.Source)
                        : Routine,
                    new(task.Element, clueSources.DescribeElement(task.Element)),
                    unitOf(task.Crew),
                    task.Found,
                    task.InTime
                )
                {
                    EnterpriseId = task.EnterpriseId,
                    Officers = crewOf(task.Crew),
                    Class = CheckClasses.Of(task.CampaignId, task.ClueId, task.ProblemId, task.CaseId),
                    OnSite = task.OnSite,
                    Target = task.Target,
                    InCampaign = campaignOf(task.InCampaign),
                    PartOfDay = ToPartOfDay(task.Hour),
                    Joint = task.Known ? task.Joint : null,
                    Coded = task.Known ? task.Coded : null,
                },
                ct
            );
    }

    private static Member ToPartOfDay(long? hour) =>
        hour switch
        {
            null => Member.None,
            < NightEnds or >= NightBegins => Night,
            >= EveningBegins => Evening,
            _ => Daytime,
        };

    private static List<Member> ParseCrew(string crew) =>
        JsonSerializer.Deserialize<List<CrewMember>>(crew, StoredJson.Options)!.ConvertAll(one => new Member(one.PersonId, one.Name));
}
