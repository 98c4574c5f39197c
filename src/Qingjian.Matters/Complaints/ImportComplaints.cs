using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Matters.Complaints;

/// <summary>Imports a table of orders from 12345 and other hotlines. It has no columns for callers' names and telephones, because rows are stored unsealed
/// until they are imported, and the hotline calls back itself.</summary>
internal sealed class ImportComplaints(
    MattersDb db,
    IDivisions divisions,
    ReceiveComplaint receive,
    ComplaintRules rules,
    InformantMasks masks,
    Workflow<Complaint> workflow,
    LiveSignals live
) : IImportKind
{
    private const string Number = "工单编号",
        From = "渠道",
        Kind = "类型",
        Division = "区县",
        Place = "地点",
        Text = "经过",
        Received = "收到时间",
        Due = "办理期限",
        Secret = "是否保密";

    public static readonly (string, Channel)[] Channels =
    [
        .. Enum.GetValues<Channel>().Select(each => (each.InChinese(), each)),
        ("12345", Channel.CityLine),
        ("12369", Channel.Hotline),
    ];

    public string Key => "complaints";
    public string Name => "热线工单";
    public Permission Duty => Permission.RegisterComplaints;
    public int Order => 81;
    public ModuleDb Db => db;

    public Task<IReadOnlyList<TemplateColumn>> Columns(CancellationToken ct) =>
        Task.FromResult<IReadOnlyList<TemplateColumn>>([
            new(Number, "来源平台的编号；同一工单只登记一次。", Required: true, Example: "DH20261201001", Width: 22)
            {
                Also = ["工单号", "受理编号", "来源编号", "编号"],
            },
            new(From, "不填默认为12345热线。", Choices: [.. Enum.GetValues<Channel>().Select(each => each.InChinese())], Width: 12) { Also = ["来源渠道"] },
            new(Kind, ComplaintKinds.Hint, Width: 12) { Also = ["污染类型", "问题分类", "问题类别", "事项分类", "类别"] },
            new(Division, "县（市、区）的名称或6位代码。", Required: true, Width: 14)
            {
                Also = ["所在区县", "所属区县", "县区", "行政区", "行政区域", "区划代码", "县（市、区）"],
            },
            new(Place, "事发地点；不填时仅记录区县。", Width: 30) { Also = ["事发地点", "事发地址", "详细地址", "地址"] },
            new(Text, "群众反映的内容。", Required: true, Width: 60)
            {
                Also = ["诉求内容", "工单内容", "反映内容", "投诉内容", "举报内容", "信访内容", "交办问题基本情况", "交办问题", "内容"],
            },
            new(Received, "法定期限从这天起算，必须填写；督察信访件不填时取受理编号中的日期。", Example: "2026-12-01 09:30", Width: 18)
            {
                Also = ["来电时间", "受理时间", "派单时间", "交办时间", "收到日期", "接收时间"],
            },
            new(Due, "来源平台的期限；仅填日期时，截至当天结束。", Example: "2026-12-08", Width: 18)
            {
                Also = ["办理时限", "截止时间", "办结期限", "回复期限"],
            },
            new(Secret, "如举报人要求保密或奖励，请填“是”。", Width: 12) { Also = ["要求保密", "是否要求保密", "是否匿名"] },
        ]);

    public async Task<CheckRow> Begin(IReadOnlyList<TemplateColumn> columns, bool changes, CancellationToken ct)
    {
        var stored = await db.Set<Complaint>()
            .Select(each => new
            {
                each.Channel,
                each.OuterNumber,
                each.Number,
            })
            .ToListAsync(ct);
        // An export of the list names a complaint by its own number.
        var knownNumbers = stored
            .SelectMany(each => new[] { each.OuterNumber, each.Number }.OfType<string>(), (each, number) => (Key: (each.Channel, number), each.Number))
            .DistinctBy(each => each.Key)
            .ToDictionary(each => each.Key, each => each.Number);
        var earlierRows = new Dictionary<(Channel, string), string>();
        var open = await db.Set<Complaint>()
            .Where(each => each.State == ComplaintState.Received || each.State == ComplaintState.Accepted)
            .Select(each => new { each.Number, Matter = new EnteredMatter(EnterpriseId: null, each.Division, each.Place, each.Text) })
            .ToListAsync(ct);
        var knownMatters = new KnownMatters(open.Select(each => (each.Number, each.Matter)));
        return async row =>
        {
            var cells = new Cells(columns, row);
            var number = cells.ReadField<Complaint>(Number, nameof(Complaint.OuterNumber), optional: false);
            var fromInspectorate = InspectorateNumber.DayOf(number) is not null && !knownNumbers.ContainsKey((Channel.CityLine, number));
            var channel = cells.Choice(From, Channels, fromInspectorate ? Channel.Superior : Channel.CityLine);
            cells.ReportFilled(From, channel.InChinese(), fromInspectorate ? InspectorateNumber.FillNote : null);
            if (knownNumbers.TryGetValue((channel, number), out var registered))
                cells.MarkKnown(Number, $"该工单已经登记：{registered}。");
            else if (number.Length > 0 && !earlierRows.TryAdd((channel, number), row.DescribePlace()))
                cells.AddFault(Number, $"该工单已经登记：{earlierRows[(channel, number)]}。");
            var division = cells.ReadDivision(Division, divisions, db.Caller.Division);

            var place = cells.ReadField<Complaint>(Place, nameof(Complaint.Place), optional: true, otherwise: divisions.Find(division)?.Name);
            cells.ReportFilled(Place, place, "未填写，仅记录区县；具体位置见经过。");
            var text = cells.ReadField<Complaint>(Text, nameof(Complaint.Text));
            var mask = await masks.BuildMask(("", ""), enterpriseId: null, [], [text, place], ct);
            SealInformant.AnnounceMasking(cells, Place, place, mask);
            SealInformant.AnnounceMasking(cells, Text, text, mask);
            if (registered is null && knownMatters.Note(row.DescribePlace(), new(EnterpriseId: null, division, place, text)) is { } similarMatter)
                cells.Note(Text, $"可能与{similarMatter}为同一事项；如确属同一事项，可以在受理时并入。");
            var (received, due) = (ReadInstant(cells, Received, BeijingTime.StartOf), ReadInstant(cells, Due, BeijingTime.EndOf));
            if (cells.Optional(Received) is null && InspectorateNumber.DayOf(number) is { } named && named <= db.Today)
            {
                received = BeijingTime.StartOf(named);
                cells.ReportFilled(Received, named, InspectorateNumber.FillNote);
            }
            else if (cells.Optional(Received) is null && registered is null)
                cells.AddFault(Received, "请填写收到时间，法定期限从这天起算。");
            var brokenRules = rules.All.ListRefusals(new(division, received, due, db.Now));
            cells.AddFault(brokenRules, ("division", Division), ("receivedAt", Received), ("outerDueAt", Due));
            if (due < db.Now && brokenRules.Count == 0)
                cells.Note(Due, "期限已过，导入后显示为逾期；如已办结，请改用“已办结的信访举报”导入。");
            var details = new ReceiveComplaint.Details(channel, ReadKind(cells, Kind), Lasting.Unsaid, place, text, division, "", "")
            {
                OuterNumber = number,
                OuterDueAt = due,
                ReceivedAt = received,
                // A word that is not understood counts as a yes.
                Secret = cells.Text(Secret).ToUpperInvariant() is not ("" or "否" or "无" or "不保密" or "公开" or "N" or "NO" or "0" or "FALSE" or "-" or "/"),
            };
            return cells.ToCheckedRow(new Dictionary<string, string>(), async () =>
            {
                workflow.AddNew(await receive.Make(details, ct), "receive", $"收到举报：{details.Kind.InChinese()}");
                return null;
            });
        };
    }

    public Task OnCompleted(CancellationToken ct)
    {
        live.Raise("complaints");
        live.Raise("inbox");
        return Task.CompletedTask;
    }

    private static DateTimeOffset? ReadInstant(Cells cells, string title, Func<DateOnly, DateTimeOffset> ofDay) =>
        UserInput.HasTimeOfDay(cells.Text(title)) ? (cells.Moment(title) is { } clock ? BeijingTime.InstantOf(clock) : null)
        : cells.Day(title) is { } day ? ofDay(day)
        : null;

    /// <summary>The kind that the words of a column mean.</summary>
    public static Nuisance ReadKind(Cells cells, string title)
    {
        var typed = cells.Text(title);
        if (typed.Length == 0)
        {
            cells.ReportFilled(title, Nuisance.Other.InChinese());
            return Nuisance.Other;
        }
        var named = ComplaintKinds.FromClassName(typed);
        var kind = named.FirstOrDefault(Nuisance.Other);
        if (named.Count == 0 && ComplaintKinds.HasKindWord(typed))
        {
            var all = Enum.GetValues<Nuisance>().OrderBy(each => each != Nuisance.Other).ToList();
            var chosen = cells.AskMeaning(title, typed, all.ConvertAll(each => each.InChinese()), "含有否定或限定性的文字。");
            kind = all.FirstOrDefault(each => each.InChinese() == chosen, Nuisance.Other);
        }
        cells.ReportStored(title, kind.InChinese(), named.Count > 1 ? "填写了多个类别，按第一个类别记录。" : null);
        return kind;
    }
}
