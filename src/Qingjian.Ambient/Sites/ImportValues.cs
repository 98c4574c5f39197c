using Qingjian.Ambient.Contract;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Ambient.Sites;

/// <summary>Values of one kind of sites: a row for each period with a column for each factor, or a row for each factor of a period.</summary>
internal sealed class ImportValues(SiteKind kind, AmbientDb db, ValueGate gate, SiteLaw law, LiveSignals live) : IImportKind
{
    private const string Place = "点位",
        At = "监测时间",
        ClockTime = "时刻",
        Year = "年份",
        Month = "月份",
        Meaning = "时间含义",
        Flag = "数据标记",
        Factor = "监测因子",
        Value = "监测值",
        Unit = "单位";

    private const int MaxOffered = 500;

    private static readonly Dictionary<string, string> Titles = new() { ["rows"] = At };

    // Each meaning has the number of hours by which the period starts before the time in the file.
    private static readonly (string, (SitePeriod Period, int Back))[] Meanings =
    [
        ("小时开始", (SitePeriod.Hour, 0)),
        ("小时结束", (SitePeriod.Hour, 1)),
        ("手工采样", (SitePeriod.Sample, 0)),
    ];

    public string Key => $"site-values-{new EnumParameter<SiteKind>(kind)}";
    public string Name => $"{kind.InChinese()}数据";
    public string Group => "环境质量";
    public Permission Duty => Permission.ManageMonitors;
    public int Order => 91;
    public ModuleDb Db => db;

    public async Task<IReadOnlyList<TemplateColumn>> Columns(CancellationToken ct)
    {
        var network = law.GetNetwork(kind);
        var open = db.Sites.Where(site => site.Kind == kind && !site.Closed).OrderBy(site => site.Code);
        var siteKeys = (await open.AsNoTracking().ToListAsync(ct))
            .SelectMany(site => new[] { site.Code, site.Name, site.Code + site.Name })
            .Select(UserInput.NameKey)
            .ToHashSet();
        return
        [
            new(Place, "已登记点位的编码或名称。", Required: true, Width: 22)
            {
                Also = ["点位编码", "点位名称", "点位编号", "监测点位", "采样点位", "站点", "站点编码", "站点名称", "断面", "断面名称", "断面编码", "station"],
                Offers = await open.Select(site => site.Code + " " + site.Name).Take(MaxOffered).ToListAsync(ct),
            },
            new(At, "日期和时刻；手工采样可以只写日期。年、月、日分列的表，此处对应“日”。", Required: true, Example: "2026-03-01 13:00", Width: 18)
            {
                Also = ["时间", "数据时间", "日期", "监测日期", "采样时间", "采样日期", "时段开始", "datetime", "date", "time", "日", "day"],
            },
            new(ClockTime, "日期和时刻分成两列的表使用，如1、13:00。", Width: 10)
            {
                Also = ["小时", "时", "时次", "hour", "时间", "采样时间", "日期", "监测日期", "采样日期", "time", "date"],
            },
            // Nothing in a row tells how its hour is labelled, and a guess would shift a whole file.
            new(
                Meaning,
                "13:00指13至14时的选小时开始；指12至13时的（一天从1时到24时）选小时结束。",
                network.EveryHours is not null,
                Cells.Words(Meanings),
                Width: 12
            ),
            new(Flag, "整行数据的标记；不填、N、正常、有效以外的不参与评价。", Width: 10) { Also = ["标记", "标识", "数据标识"] },
            new(Factor, "每个因子一行的表填写，名称或编码。", Width: 12) { Also = ["因子", "监测项目", "检测项目", "分析项目", "项目", "污染物", "指标"] },
            new(Value, "监测因子一列所写因子的数值。", Width: 10)
            {
                Also = ["数值", "浓度", "结果", "监测结果", "检测结果", "测定值"],
                Measured = true,
                Series = new(heading => ReadSiteHeading(heading, siteKeys)) { Leads = true, Subject = Place },
            },
            new(Unit, "监测值的单位；不填时按该因子一列的单位。", Width: 10) { Also = ["计量单位", "浓度单位"] },
            .. network.Factors.Select(factor => new TemplateColumn(TitleOf(factor), "缺测留空；低于检出限的写成<0.01、0.01L或ND。", Width: 16)
            {
                Also = [factor.Code, .. factor.Names ?? [], .. (factor.Names ?? []).Append(factor.Name).Select(name => $"{name}浓度")],
                Measured = true,
                Units = factor.ListUnits(),
                Most = factor.ListUnits().Count > 1 ? factor.Most : null,
            }),
            new(Year, "年、月、日分列的表使用，如2026。", Width: 8) { Also = ["年", "year"] },
            new(Month, "年、月、日分列的表使用，如3。", Width: 8) { Also = ["月", "month"] },
        ];
    }

    // A laboratory's sheet has a row for each factor and a column for each site, often below a joint heading.
    private static SeriesHeading? ReadSiteHeading(string heading, HashSet<string> siteKeys) =>
        (heading.IndexOf("结果", StringComparison.Ordinal) is > 0 and var at ? heading[(at + 2)..] : heading) is var name
        && siteKeys.Contains(UserInput.NameKey(name))
            ? new(new Dictionary<string, string> { [Place] = name })
            : null;

    public async Task<CheckRow> Begin(IReadOnlyList<TemplateColumn> columns, bool changes, CancellationToken ct)
    {
        var network = law.GetNetwork(kind);
        var sites = (await db.Sites.AsNoTracking().Where(site => site.Kind == kind).ToListAsync(ct))
            .SelectMany(site => new[] { site.Code, site.Name, site.Code + site.Name }.Select(UserInput.NameKey).Distinct().Select(key => (key, site)))
            .ToLookup(pair => pair.key, pair => pair.site);
        var columnIndexes = columns.Index().ToDictionary(column => column.Item.Title, column => column.Index);
        var placeByValue = new Dictionary<(string, SitePeriod, DateTimeOffset, string), string>();
        var months = new Dictionary<string, (SitePeriod Period, DateOnly Month, Dictionary<DateTimeOffset, SiteValues> Rows)>();
        return Check;

        async ValueTask<CheckedRow> Check(ImportRow row)
        {
            var cells = new Cells(columns, row);
            var (site, when, rowValues) = (FindSite(cells, sites), ReadTime(cells, network), ReadValues(cells, network));
            if (site is null || when is not var (period, at) || !cells.IsGood || (rowValues.Count == 0 && row.AwaitsColumn()))
                return cells.ToCheckedRow(Titles, StoreNothing);
            if (gate.CheckAccepts(site, period, at) is { } refusal)
            {
                cells.AddFault(refusal);
                return cells.ToCheckedRow(Titles, StoreNothing);
            }
            if (rowValues.FindAll(each => !placeByValue.TryAdd((site.Id, period, at, each.Code), row.DescribePlace())) is [var duplicate, ..])
                cells.AddFault(duplicate.Title, $"与{placeByValue[(site.Id, period, at, duplicate.Code)]}是同一个点位、同一个时间的同一个因子。");
            if (rowValues.Count == 0)
                cells.Note(At, "该行没有数值，不写入。");
            var storedRow = await FindStoredValues(site, period, at);
            // An export shows a value as the review left it, so an identical value is not a change.
            var newValues = rowValues.FindAll(each =>
                storedRow is null
                || (
                    storedRow.IsNewValue(ValueWay.File, each.Code, each.Value)
                    && (storedRow.CurrentValue(each.Code) is not { } now || (now.Number, now.Flaw) != (each.Value.Number, each.Value.Flaw))
                )
            );
            List<CellChange> replaced =
            [
                .. from each in newValues
                let was = storedRow?.CurrentValue(each.Code)
                where was is not null
                select new CellChange(columnIndexes[each.Title], TextOf(was), TextOf(each.Value)),
            ];
            if (replaced.Count > 0 && site.CheckMayCorrect(db.Caller) is { } levelRefusal)
                cells.AddFault(At, levelRefusal.Message);
            else if (!changes && replaced.Count > 0)
                cells.AddFault(At, "该时间已经有数据，数值不同；如需按文件更改，请勾选“更改已登记的内容”。");
            return cells.ToCheckedRow(Titles, StoreRow) with { Changes = newValues.Count > 0 && replaced.Count == 0 ? null : replaced };

            // The import's own audit record covers all its rows.
            async Task<AuditRecord?> StoreRow()
            {
                var entry = new ValueEntry(
                    ValueWay.File,
                    db.Caller.Name,
                    db.Now,
                    row.DescribePlace(),
                    newValues.ToDictionary(each => each.Code, each => each.Value)
                );
                await gate.Admit(site, period, [(at, entry)], ct);
                return null;
            }
        }

        // Files are ordered by time, so one month of each site is cached.
        async Task<SiteValues?> FindStoredValues(Site site, SitePeriod period, DateTimeOffset at)
        {
            var day = BeijingTime.DayOf(at);
            var month = day.AddDays(1 - day.Day);
            if (!months.TryGetValue(site.Id, out var cached) || (cached.Period, cached.Month) != (period, month))
            {
                var (since, until) = (BeijingTime.StartOf(month), BeijingTime.StartOf(month.AddMonths(1)));
                var rows = db.Values.AsNoTracking().Where(row => row.SiteId == site.Id && row.Period == period && row.At >= since && row.At < until);
                months[site.Id] = cached = (period, month, await rows.ToDictionaryAsync(row => row.At, ct));
            }
            return cached.Rows.GetValueOrDefault(at);
        }
    }

    public Task OnCompleted(CancellationToken ct)
    {
        live.Raise(Site.Topic);
        return Task.CompletedTask;
    }

    private Site? FindSite(Cells cells, ILookup<string, Site> sites)
    {
        var typed = cells.Text(Place);
        var found = sites[UserInput.NameKey(typed)].ToList();
        if (found is [var site])
        {
            cells.ReportMatch(Place, site.Name);
            return site;
        }
        return cells.AskWhich(
            Place,
            found,
            each => $"{each.Code} {each.Name}",
            "存在多个同名点位。",
            found.Count > 1 ? $"有{found.Count}个点位名为“{typed}”，请改填点位编码。" : $"没有名为“{typed}”的{kind.InChinese()}点位，请核对，或先登记点位。"
        );
    }

    private static (SitePeriod Period, DateTimeOffset At)? ReadTime(Cells cells, SiteLaw.Network network)
    {
        var (period, hoursBack) = cells.Choice(Meaning, Meanings, (SitePeriod.Sample, 0));
        if (network.EveryHours is not null && cells.Text(Meaning).Length == 0)
            cells.AddFault(Meaning, "请选择时间是小时开始、小时结束还是手工采样的时间。");
        var (typed, hour) = (UserInput.ToHalfWidth(cells.Text(At)), UserInput.ToHalfWidth(cells.Text(ClockTime)));
        var hasSplitDate = typed.TrimEnd('日').Length is 1 or 2 && hour.Length <= "00:00:00".Length && cells.Text(Year).Length + cells.Text(Month).Length > 0;
        if (hasSplitDate)
            typed = $"{cells.Text(Year).TrimEnd('年')}年{cells.Text(Month).TrimEnd('月')}月{typed.TrimEnd('日')}日";
        if ((hasSplitDate ? cells.MomentOn(At, typed, ClockTime) : cells.Moment(At, ClockTime)) is not { } clock)
        {
            if (cells.Text(At).Length == 0)
                cells.AddFault(At, "请填写监测时间。");
            return null;
        }
        if (clock.Year is < DaySpan.FirstYear or > 2200)
        {
            cells.AddFault(At, $"时间的年份是{clock.Year}，请核对。");
            return null;
        }
        if (period is SitePeriod.Hour && clock.TimeOfDay == TimeSpan.Zero)
        {
            if (hour.Length == 0 && !UserInput.HasTimeOfDay(typed))
                cells.AddFault(At, "小时值请填写时刻；日均值不能作为小时值导入。");
            else if (hoursBack == 0 && (hour.StartsWith("24", StringComparison.Ordinal) || typed == "24" || EndsDay(typed)))
                cells.AddFault(Meaning, "表中有24时，说明其按小时结束标记；请将整张表的时间含义改为小时结束，请勿仅导入其余各行。");
        }
        if (hoursBack > 0)
            cells.ReportStored(At, FormattableString.Invariant($"{clock.AddHours(-hoursBack):yyyy-MM-dd HH:mm}"), "按小时结束标记的，记为该小时开始的时刻。");
        return (period, BeijingTime.InstantOf(clock).AddHours(-hoursBack));

        static bool EndsDay(string text) =>
            text.Contains("24:00", StringComparison.Ordinal)
            || text.Contains("24时", StringComparison.Ordinal)
            || (text.Length >= 10 && text.All(char.IsAsciiDigit) && text[8..10] == "24");
    }

    private static List<(string Title, string Code, SiteValue Value)> ReadValues(Cells cells, SiteLaw.Network network)
    {
        var valueColumns = network.Factors.Select(factor => (Title: TitleOf(factor), Rule: factor, Beside: "")).ToList();
        if (cells.Optional(Factor) is not { } name)
        {
            if (cells.Text(Value).Length > 0)
                cells.AddFault(Factor, "请填写该数值对应的因子。");
        }
        else if ((FindFactor(network, name) ?? FindFactor(network, UserInput.ToHalfWidth(name).Split('(')[0])) is { } named)
            valueColumns.Add((Value, named, cells.Optional(Unit) ?? Amounts.ExtractUnit(name)));
        else
            cells.AddFault(Factor, $"该类点位没有因子“{name}”，请核对名称，或删去该行。");
        var flag = UserInput.NameKey(cells.Text(Flag));
        return
        [
            .. from each in valueColumns
            let value = ValueText.Read(cells, each.Title, each.Rule, each.Beside)
            where value is not null
            select (
                each.Title,
                each.Rule.Code,
                flag is "" or "N" or "正常" or "有效" ? value : value with { Sent = $"{cells.Text(each.Title)} 标记{flag}", Flaw = ValueFlaw.Flagged }
            ),
        ];
    }

    private static FactorRule? FindFactor(SiteLaw.Network network, string name) =>
        network.Factors.FirstOrDefault(factor =>
            (factor.Names ?? []).Append(factor.Code).Append(factor.Name).Select(UserInput.NameKey).Contains(UserInput.NameKey(name))
        );

    private static string TitleOf(FactorRule factor) => factor.Unit.Length > 0 ? $"{factor.Name}（{factor.Unit}）" : factor.Name;

    private static string TextOf(SiteValue value) => FormattableString.Invariant($"{value.Number} {value.Flaw?.InChinese()}").Trim();

    private static Task<AuditRecord?> StoreNothing() => Task.FromResult<AuditRecord?>(null);
}
