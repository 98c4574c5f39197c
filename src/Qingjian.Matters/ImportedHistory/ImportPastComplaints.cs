using Qingjian.Matters.Complaints;
using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Platform.Documents.Masking;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Matters.ImportedHistory;

/// <summary>信访台账: imports complaints that were already dealt with. The table has no column for the informant.</summary>
internal sealed class ImportPastComplaints(PastImportServices office, Workflow<Complaint> workflow) : PastImport<Complaint>(office, workflow)
{
    private const string Number = "举报编号",
        From = "渠道",
        Received = "收到日期",
        Nuisance = "类型",
        Place = "地点",
        Text = "反映内容",
        Firm = "被反映的企业",
        Findings = "调查情况",
        Proved = "是否属实",
        Result = "处理结果",
        Ending = "办结方式",
        Closed = "办结日期",
        Due = "办理期限",
        Rating = "满意度";

    /// <summary>The columns in which an informant may be mentioned.</summary>
    private static readonly string[] FreeTexts = [Place, Text, Findings, Result];

    private static readonly (string, ComplaintState)[] Endings =
    [
        .. new[] { ComplaintState.Replied, ComplaintState.Declined, ComplaintState.Forwarded }.Select(each => (each.InChinese(), each)),
        ("已办结", ComplaintState.Replied),
        ("办结", ComplaintState.Replied),
        ("是", ComplaintState.Replied),
        ("不予受理", ComplaintState.Declined),
        .. "未办结 阶段性办结 阶段办结 部分办结 办理中 正在办理 在办 未完成 否".Split(' ').Select(word => (word, ComplaintState.Accepted)),
    ];

    private const string True = "属实",
        Untrue = "不属实";

    private static readonly (string, string?)[] ProofWords =
    [
        (True, True),
        ("基本属实", "基本属实"),
        ("部分属实", "部分属实"),
        (Untrue, Untrue),
        ("是", True),
        ("否", Untrue),
    ];

    private static readonly (string, Satisfaction?)[] Ratings = [.. Enum.GetValues<Satisfaction>().Select(each => (each.InChinese(), (Satisfaction?)each))];

    // A word such as 未回访 can be mapped to no rating at all.
    private static readonly (string, Satisfaction?)[] RatingsOrNone = [.. Ratings, ("未评价", null)];

    private static readonly (string, Channel)[] Channels =
    [
        .. ImportComplaints.Channels,
        ("督察信访", Channel.Superior),
        ("督察交办", Channel.Superior),
        ("强化监督帮扶", Channel.Superior),
        ("微信", Channel.Web),
    ];

    public override PastKind Kind => PastKind.Complaint;
    public override string Key => "past-complaints";
    public override string Name => "已办结的信访举报";
    public override string Path => "/complaints";
    protected override string Type => "complaint";
    protected override (string Key, string Party) Titles => (Number, Firm);
    protected override IQueryable<string> ListedNumbers => Db.Set<Complaint>().Select(each => each.Number);

    public override Task<IReadOnlyList<TemplateColumn>> Columns(CancellationToken ct) =>
        Task.FromResult<IReadOnlyList<TemplateColumn>>([
            new(Number, "原编号；不填时，同一天收到的相同内容计为一件。", Width: 22) { Also = ["编号", "工单编号", "工单号", "受理编号", "交办编号"] },
            new(Received, "收到举报的日期；督察信访不填时，按受理编号。", Example: "2025-04-16", Width: 12)
            {
                Also = ["收到时间", "受理时间", "受理日期", "来电时间", "交办时间", "举报时间"],
            },
            new(From, "举报来源；督察信访可以不填。", Width: 12)
            {
                Also = ["来源渠道", "举报方式", "来源"],
                Offers = [.. Enum.GetValues<Channel>().Select(each => each.InChinese())],
            },
            new(Text, "群众反映的内容；其中举报人的姓名、号码和住址会自动隐去。", Required: true, Width: 50)
            {
                Also = ["经过", "诉求内容", "举报内容", "投诉内容", "交办问题基本情况", "内容"],
            },
            new(Nuisance, ComplaintKinds.Hint, Width: 12) { Also = ["污染类型", "问题分类", "问题类别", "类别"] },
            new(Place, "事发地点。", Width: 30) { Also = ["事发地点", "事发地址", "详细地址", "地址"] },
            new(Firm, "涉及企业的填写全称。", Width: 30) { Also = ["被反映方", "被举报单位", "举报对象", "企业名称", "单位名称"] },
            .. PastReader.PartyColumns,
            new(Findings, "调查情况；与处理结果至少填一项。", Width: 50) { Also = ["调查核实情况", "核查情况"] },
            new(Proved, "属实、基本属实和部分属实的，都计入属实率，裁量时计为查实的投诉。", Width: 10)
            {
                Also = ["属实情况"],
                Offers = ["属实", "基本属实", "部分属实", "不属实"],
            },
            new(Result, "处理和答复情况。", Width: 50) { Also = ["处理情况", "办理情况", "办理结果", "处理和整改情况", "答复", "答复内容"] },
            new(Ending, "不填默认为已答复。如尚未办结，请用“热线工单”导入。", Width: 12)
            {
                Also = ["是否办结", "办结情况", "办结状态", "办理状态"],
                Offers = [.. Cells.Words(Endings).Take(3)],
            },
            new(Closed, "答复或办结的日期；不详的留空。", Example: "2025-05-06", Width: 12) { Also = ["办结时间", "答复时间", "答复日期"] },
            new(Due, "与办结日期均填写时，计入按期办结率。", Width: 12) { Also = ["办理时限", "办结期限", "回复期限"] },
            new(Rating, "举报人作了评价时填写。", Width: 10) { Also = ["评价", "是否满意"], Offers = Cells.Words(Ratings) },
        ]);

    protected override async Task<Func<Cells, Task<PastRow<Complaint>>>> CreateRowReader(CancellationToken ct)
    {
        var nativeComplaints = await Db.Set<Complaint>()
            .IgnoreQueryFilters()
            .Where(each => each.ImportedOn == null)
            .Select(each => new
            {
                each.Number,
                each.OuterNumber,
                each.ReceivedAt,
            })
            .ToListAsync(ct);
        var nativeKeys = nativeComplaints
            .SelectMany(
                each => new[] { each.Number, each.OuterNumber }.OfType<string>(),
                (each, number) => PastNumbers.KeyOf(number, BeijingTime.DayOf(each.ReceivedAt))
            )
            .ToHashSet();
        return cells => Task.FromResult(Row(cells, nativeKeys, ct));
    }

    protected override async Task RemoveDependents(Complaint entity, bool forGood, CancellationToken ct)
    {
        if (forGood)
            Db.RemoveRange(await Db.Set<InformantWords>().Where(each => each.ObjectId == entity.Id).ToListAsync(ct));
    }

    private PastRow<Complaint> Row(Cells cells, HashSet<string> nativeKeys, CancellationToken ct)
    {
        var dayFromNumber = InspectorateNumber.DayOf(cells.Text(Number)) is { } named && named <= Db.Today ? named : (DateOnly?)null;
        var (party, day) = (Reader.ReadParty(cells, Firm, required: false), Reader.ReadDay(cells, Received, required: dayFromNumber is null) ?? dayFromNumber);
        cells.ReportFilled(Received, dayFromNumber, InspectorateNumber.FillNote);
        cells.ReportFilled(From, dayFromNumber is null ? null : Channel.Superior.InChinese(), InspectorateNumber.FillNote);
        PastReader.NoteUnregistered(cells, Firm, party);
        var (number, text) = (ReadOptionalText(nameof(Complaint.OuterNumber), Number), cells.ReadField<Complaint>(Text, nameof(Complaint.Text)));
        if (cells.Optional(From) is null && dayFromNumber is null)
            cells.AddFault(From, "请填写渠道。");
        var (channel, kind) = (cells.Choice(From, Channels, Channel.Superior), ImportComplaints.ReadKind(cells, Nuisance));
        var reply = string.Join(
            '\n',
            new[] { Findings, Result }.Select(title => ReadOptionalText(nameof(Complaint.Reply), title)).Where(said => said.Length > 0)
        );
        if (reply.Length == 0)
            cells.AddFault(Result, "请填写处理结果或调查情况。尚未办结的举报，请用“热线工单”导入。");
        var (closed, due) = (Reader.ReadDay(cells, Closed, after: (Received, day)), cells.Deadline(Due, day));
        var days = new ComplaintRules.Entry(party.Division, StartOfDay(day), StartOfDay(due), Db.Now);
        cells.AddFault(ComplaintRules.DateRules.ListRefusals(days), ("receivedAt", Received), ("outerDueAt", Due));
        var (state, proved, rating) = (
            cells.Choice(Ending, Endings, ComplaintState.Replied),
            cells.Choice(Proved, ProofWords, null),
            cells.Choice(Rating, RatingsOrNone, null)
        );
        if (state == ComplaintState.Accepted)
            cells.AddFault(Ending, "该举报尚未办结，不能记为已答复。请用“热线工单”导入，在本系统继续办理；如后来已经办结，请改为“已办结”。");
        var place = ReadOptionalText(nameof(Complaint.Place), Place) is { Length: > 0 } typed ? typed : party.Source?.Address ?? "未记载";
        cells.ReportFilled(Place, party.Source?.Address, "未填写，取企业地址。", byDefault: true);
        cells.ReportFilled(Ending, state.InChinese());
        var mask = InformantMask.SparingFirmPhones([party.Source?.ContactPhone ?? ""], "", "", text, place);
        var masked = FreeTexts
            .Where(title => mask.Hide(cells.Text(title), title is Findings or Result) != cells.Text(title))
            .ToDictionary(title => title, title => SealInformant.AnnounceMasking(cells, title, cells.Text(title), mask, title is Findings or Result));
        var key =
            day is not { } on ? null
            : number.Length > 0 ? PastNumbers.KeyOf(number, on)
            : $"{on.DayNumber}:{PastNumbers.Digest(text)}";
        if (key is not null && nativeKeys.Contains(key))
            cells.AddFault(Number, "该举报已经登记在本系统，请在举报件页面办理；如不是同一件，请更换编号或留空。");
        return new(key, party, day ?? default, async (id, formerNumber) =>
        {
            var received = BeijingTime.StartOf(day!.Value);
            var complaint = new Complaint
            {
                Id = id,
                Number = await Numbers.AssignNumber(number, "信访", day.Value, party.Division, formerNumber, ct),
                Code = NewId.Make()[..12].ToUpperInvariant(),
                Division = party.Division,
                State = state,
                ImportedOn = Db.Today,
                Channel = channel,
                // The hotline's next table may still contain this complaint.
                OuterNumber = number.Length > 0 ? number : null,
                Kind = kind,
                Lasting = Lasting.Unsaid,
                Place = place,
                Text = text,
                ReceivedAt = received,
                AcceptBy = received,
                EnterpriseId = party.Source?.Id,
                EnterpriseName = party.Source?.Name ?? (party.Name.Length > 0 ? party.Name : null),
                Proved = proved is null ? null : proved != Untrue,
                ProvedAs = proved is True or Untrue ? null : proved,
                Reply = reply,
                RepliedAt = StartOfDay(closed),
                // Without the day of the reply, the complaint would count as overdue.
                DueAt = closed is not null && due is { } last ? BeijingTime.EndOf(last) : null,
                Satisfaction = rating,
            };
            return (SealInformant.MaskTexts(Db, complaint, mask), complaint.Number);
        }) { Name = party.Name.Length > 0 ? party.Name : mask.Hide(place), Masked = masked };

        static DateTimeOffset? StartOfDay(DateOnly? day) => day is { } known ? BeijingTime.StartOf(known) : null;
        string ReadOptionalText(string property, string title) => cells.ReadField<Complaint>(title, property, optional: true);
    }
}
