namespace Qingjian.Matters.CrossChecks.Tables;

/// <summary>The tables and their columns. No original export of any of them was at hand, so the headings are those of public notices and programs.</summary>
internal static partial class CrossTables
{
    private const string FirmHeadings = "单位名称 企业名称 排污单位名称 法人名称 企业",
        BuilderHeadings = "建设单位 建设单位名称 单位名称 企业名称 项目单位",
        SenderHeadings = "移出单位 移出人 产废单位 产生单位 移出单位名称 产废单位名称",
        ReceiverHeadings = "接受单位 接受人 经营单位 接收单位 处置单位 接受单位名称 接收单位名称";

    private static readonly CrossField Units = HelperColumn(CrossCells.Unit, "单位 数量单位 重量单位", "吨、千克、升；桶、只等不换算。");

    private static readonly CrossField WasteCode = new("废物代码", CrossKind.Text, row => WasteCodes.Normalise(row.Code("废物代码")))
    {
        Also = "危废代码 危险废物代码 废物小类",
        Hint = "如900-214-08。",
        Required = true,
        Identifies = true,
    };

    private static readonly CrossField WasteNumber = Derived("代码号", CrossKind.Number, row => WasteCodes.NumberOf(row.RawText("废物代码")));

    private static readonly CrossTable Manifests = new(
        "manifests",
        "危险废物转移联单",
        "移出日期",
        Key("联单编号", "国家联单编号 转移联单编号 联单号"),
        WasteCode,
        Day("移出日期", "移出时间 转移日期 转移时间 出厂时间") with
        {
            Required = true,
        },
        Weight("移出量（吨）", "转移量 移出数量 转移数量 移出重量"),
        Day("接受日期", "接受时间 接收时间 接收日期 签收时间"),
        Weight("接受量（吨）", "接收量 接受数量 接收数量 签收量 接收重量"),
        Text("承运单位", "承运人 运输单位"),
        Text("联单状态", "状态"),
        Units,
        HelperColumn("是否作废", "作废 作废标志"),
        HelperColumn("是否跨省", "转移类型 转移类别"),
        HelperColumn("移出地", "移出省份 移出省 移出人所在省"),
        HelperColumn("接受地", "接收地 接受省份 接收省份 接受省 接受人所在省 接受单位地址 接受人地址"),
        WasteNumber,
        Derived("跨省", CrossKind.Number, row => row.CrossesBorder("是否跨省", "移出地", "接受地"))
    )
    {
        Party = SenderHeadings,
        OtherParty = ReceiverHeadings,
        Void = row => row.IsFlagSet("是否作废") || NotShipped().IsMatch(row.RawText("联单状态")) ? "作废或者还没有移出的联单不参加比对。" : null,
    };

    private static readonly CrossTable Declarations = new(
        "declarations",
        "危险废物申报",
        "起",
        Period("申报期", "年度 年份 申报年度 申报年份 申报周期 所属期", "月份"),
        WasteCode,
        Weight("上年结存（吨）", "上年结存量 上年贮存量 期初贮存量 上期结存"),
        Weight("产生量（吨）", "本年产生量 实际产生量"),
        Weight("自行利用处置量（吨）", "自行处置量"),
        Weight("委外转移量（吨）", "转移量 委外利用处置量 委托利用处置量"),
        Weight("年末贮存量（吨）", "期末贮存量 贮存量 累计贮存量"),
        Weight("接收量（吨）", "接受量 收集量 接收外单位量"),
        Units,
        HelperColumn("月份", "申报月份", "月报填写；年报不填。"),
        HelperColumn("申报类型", "数据类型 报表类型 类型", "管理计划里的计划数不参加比对。"),
        Start("申报期", "月份"),
        End("申报期", "月份"),
        WasteNumber,
        Derived("是计划", CrossKind.Number, row => row.RawText("申报类型").Contains("计划", StringComparison.Ordinal) ? 1d : 0) with
        {
            Identifies = true,
        }
    )
    {
        Party = $"{FirmHeadings} 产废单位",
        Last = "止",
        FreshDays = 450,
        Void = row => row.Values["是计划"] is 1d ? "计划数不参加比对。" : null,
    };

    private static readonly CrossTable LicensedCodes = new(
        "licensed-codes",
        "许可的废物代码",
        "有效期自",
        Derived("有效期自", CrossKind.Day),
        Derived("有效期至", CrossKind.Day),
        Derived("最小代码号", CrossKind.Number),
        Derived("最大代码号", CrossKind.Number)
    )
    {
        Last = "有效期至",
    };

    private static readonly CrossTable Licences = new(
        "licences",
        "危险废物经营许可证",
        "有效期自",
        Key("许可证编号", "经营许可证编号 许可证号"),
        Text("经营方式", "核准经营方式") with
        {
            Identifies = true,
        },
        Text("核准类别", "核准经营类别 核准经营危险废物类别 经营类别") with
        {
            Required = true,
            Identifies = true,
            Hint = "如HW08、336-064-17。",
        },
        new("核准规模（吨/年）", CrossKind.Number, YearlyScale) { Also = "核准经营规模 经营规模" },
        TermStart() with
        {
            Identifies = true,
        },
        TermEnd() with
        {
            Required = true,
        },
        Units
    )
    {
        Party = $"{FirmHeadings} 经营单位",
        Last = "有效期至",
        Parts = (LicensedCodes, CodesOfLicence),
    };

    private static readonly CrossTable CrossProvinceApprovals = new(
        "crossings",
        "跨省转移批准",
        "有效期自",
        Key("批准文号", "批复文号 文号 批准编号 审批文号"),
        Text("废物代码", "危废代码") with
        {
            Identifies = true,
        },
        Weight("批准重量（吨）", "批准数量 批准转移量 转移量"),
        TermStart(),
        TermEnd() with
        {
            Required = true,
        },
        Units
    )
    {
        Party = SenderHeadings,
        OtherParty = ReceiverHeadings,
        Last = "有效期至",
    };

    public static readonly CrossTable Approvals = new(
        "approvals",
        "环评审批",
        "批复日期",
        Text("项目名称", "建设项目名称") with
        {
            Required = true,
            Identifies = true,
        },
        Code("批复文号", "环评批复文号 审批文号 批准文号 文号") with
        {
            Identifies = true,
        },
        Text("环评类别", "环评文件类型 环评类型 类别") with
        {
            Required = true,
            Hint = "报告书、报告表或者登记表。",
        },
        Day("批复日期", "批复时间 审批时间 审批日期 批准日期") with
        {
            Required = true,
        },
        Code("项目代码", ""),
        Text("建设地点", "项目地址")
    )
    {
        Party = BuilderHeadings,
    };

    private static readonly CrossTable Projects = new(
        "projects",
        "开工项目",
        "开工日期",
        Text("项目名称", "工程名称 建设项目名称") with
        {
            Required = true,
            Identifies = true,
        },
        Code("项目代码", "") with
        {
            Identifies = true,
        },
        new("开工日期", CrossKind.Day, row => row.Period("开工日期")?.Last)
        {
            Also = "开工时间 实际开工日期 实际开工时间",
            Hint = "实际开工的日期；只写到月的，按月末。计划的日期不要填。",
        },
        Text("环评类别", "应办环评类别"),
        Text("建设地点", "建设地址 项目地址"),
        Text("建设状态", "项目状态 建设进度 事项类型") with
        {
            Identifies = true,
        }
    )
    {
        Party = BuilderHeadings,
    };

    public static readonly CrossTable Acceptances = new(
        "acceptances",
        "竣工环保验收",
        "验收日期",
        Text("项目名称", "建设项目名称") with
        {
            Required = true,
            Identifies = true,
        },
        Code("批复文号", "环评批复文号 环评文号") with
        {
            Identifies = true,
        },
        Text("验收阶段", "分期 期次") with
        {
            Identifies = true,
        },
        Day("批复日期", "环评批复时间 环评批复日期"),
        Day("竣工日期", "竣工时间") with
        {
            Identifies = true,
        },
        PeriodStartDay("调试开始", "调试起止时间 调试开始时间 调试起始时间"),
        Day("验收日期", "验收时间 验收意见日期"),
        new("公开开始", CrossKind.Day, row => row.TermStart("公开开始", "公开结束")) { Also = "验收报告公开起始时间 公开开始时间 验收报告公开开始时间" },
        new("公开结束", CrossKind.Day, row => row.TermEnd("公开结束")) { Also = "验收报告公开起止时间 验收报告公开结束时间 公开结束时间 公开起止时间" }
    )
    {
        Party = BuilderHeadings,
    };

    public static readonly CrossTable Permits = new(
        "permits",
        "排污许可证",
        "有效期自",
        Key("许可证编号", "排污许可证编号 证书编号 登记编号"),
        Text("管理类别", ""),
        TermStart() with
        {
            Identifies = true,
        },
        TermEnd()
    )
    {
        Party = FirmHeadings,
        Last = "有效期至",
    };

    private static readonly CrossTable Registrations = Permits with { Key = "registrations", Name = "排污登记" };

    private static readonly CrossTable Usage = new(
        "usage",
        "用电用水",
        "起",
        Key("户号", "用户编号 用电户号 客户编号"),
        Period("时段", "年月 日期 电费年月 数据日期 月份 统计日期"),
        new("用电量（千瓦时）", CrossKind.Number, row => row.Amount("用电量（千瓦时）", "千瓦时"))
        {
            Also = "电量 总电量 日用电量 月用电量 日电量",
            Hint = "已经乘过倍率的电量，不是表底数。",
        },
        Number("用水量（立方米）", "水量"),
        Text("用电类别", "用电性质 用水性质 用水类别"),
        Text("地址", "用电地址 用水地址"),
        Units,
        Start("时段"),
        End("时段"),
        Derived("水电", CrossKind.Text, row => row.Values["用水量"] is null ? "电" : "水") with
        {
            Identifies = true,
        }
    )
    {
        Party = "户名 用户名称 客户名称 企业名称 单位名称",
        Account = "户号",
        Last = "止",
    };

    private static readonly CrossTable Tax = new(
        "tax",
        "纳税和购进",
        "起",
        Period("所属期", "税款所属期 所属期起 年度 期间 开票日期"),
        Number("环保税额（元）", "环保税 环境保护税"),
        Text("品名", "货物名称 商品名称 购进品名 税目") with
        {
            Identifies = true,
        },
        new("数量", CrossKind.Text, row => row.Text("数量") is { } amount ? amount + row.Text(CrossCells.Unit) : null) { Also = "购进数量", Identifies = true },
        Code("发票号码", "发票号") with
        {
            Identifies = true,
        },
        Units,
        HelperColumn("发票状态", "是否作废"),
        Start("所属期"),
        End("所属期"),
        Derived("吨数", CrossKind.Number, row => row.Amount("数量", "吨", allowOtherUnits: true)),
        Derived("升数", CrossKind.Number, row => row.Amount("数量", "升", allowOtherUnits: true))
    )
    {
        Party = $"纳税人名称 名称 购买方名称 购方名称 {FirmHeadings}",
        Void = row => row.RawText("发票状态").Contains("作废", StringComparison.Ordinal) ? "作废的发票不参加比对。" : null,
        Last = "止",
        FreshDays = 450,
    };

    private static readonly CrossTable Stops = new(
        "stops",
        "停产记录",
        "开始时间",
        Text("生产线", "生产线/工序 工序") with
        {
            Identifies = true,
            Hint = "全厂停产的不填。",
        },
        Text("措施", "减排措施 应急措施 应急减排措施 管控措施 执行措施") with
        {
            Required = true,
            Hint = "这一次实际要求的措施，如停产。",
        },
        new("开始时间", CrossKind.Day, row => row.OrderBoundary("开始时间", begins: true))
        {
            Also = "启动时间 停产开始时间",
            Required = true,
            Identifies = true,
        },
        new("结束时间", CrossKind.Day, row => row.OrderBoundary("结束时间", begins: false)) { Also = "解除时间 停产结束时间", Required = true },
        Text("绩效等级", "绩效分级"),
        Text("响应级别", "预警级别 停产原因")
    )
    {
        Party = FirmHeadings,
        Last = "结束时间",
        FreshDays = 450,
    };

    private static readonly CrossTable VehicleTests = new(
        "vehicle-tests",
        "机动车排放检验",
        "检验日期",
        Key("报告编号", "检验报告编号 检测报告编号 检验流水号"),
        new("检验日期", CrossKind.Day, row => row.DayBeside("检验日期", "开始时间")) { Also = "检测日期" },
        Clock("开始时间", "检测开始时间 检验开始时间", "检验日期"),
        Clock("结束时间", "检测结束时间 检验结束时间", "检验日期"),
        Code("检测线", "检测线号 检测线编号 线号"),
        new("号牌号码", CrossKind.Text, row => row.Code("号牌号码") is { } plate ? $"{plate} {row.Code("号牌种类")}".Trim() : null)
        {
            Also = "车牌号 车牌号码",
        },
        new("车架号", CrossKind.Text, row => row.Identifier("车架号")) { Also = "VIN 车辆识别代号 车辆识别代码" },
        Code("车辆型号", ""),
        Code("发动机型号", ""),
        Number("额定功率（kW）", "发动机额定功率"),
        new("检测方法", CrossKind.Text, row => NormaliseMethod(row.Code("检测方法"))) { Also = "检验方法" },
        new("结果", CrossKind.Text, row => NormaliseResult(row.Text("结果"))) { Also = "检验结果 检测结果 检验结论 结论", Required = true },
        Number("轮边功率（kW）", "实测最大轮边功率 最大轮边功率"),
        new("CALID", CrossKind.Text, row => row.Identifier("CALID")) { Also = "CAL_ID 标定识别码" },
        new("CVN", CrossKind.Text, row => row.Identifier("CVN")) { Also = "标定验证码" },
        HelperColumn("号牌种类", "号牌类型 车牌颜色"),
        Derived("只到分钟", CrossKind.Number, row => IsWholeMinute(row.Values["开始时间"]) && IsWholeMinute(row.Values["结束时间"]) ? 1d : 0)
    )
    {
        Party = "检验机构 检验机构名称 检测机构 检测站 检测站名称",
    };

    private static readonly CrossTable Presences = new(
        "presences",
        "人员和仪器的行踪",
        "开始时间",
        Derived("人或仪器", CrossKind.Text),
        Derived("称呼", CrossKind.Text),
        Derived("开始时间", CrossKind.Day),
        Derived("结束时间", CrossKind.Day),
        Derived("在实验室", CrossKind.Number),
        Derived("所在经度", CrossKind.Number),
        Derived("所在纬度", CrossKind.Number)
    );

    private static readonly CrossTable Samples = new(
        "samples",
        "检测机构记录",
        "采样日期",
        Key("报告编号", "检测报告编号"),
        Text("样品类别", "样品类型 检测类别 类别 监测类别") with
        {
            Hint = "废水、有组织废气、噪声等。",
        },
        Text("点位", "采样点位 检测点位 监测点位 点位名称") with
        {
            Identifies = true,
        },
        Text("项目", "检测项目 监测项目 分析项目") with
        {
            Identifies = true,
        },
        new("采样日期", CrossKind.Day, row => row.DayBeside("采样日期", "采样开始")) { Identifies = true },
        Clock("采样开始", "采样开始时间 采样时间", "采样日期") with
        {
            Identifies = true,
        },
        Clock("采样结束", "采样结束时间", "采样日期"),
        new("采样人员", CrossKind.Text, row => string.Join('、', row.People("采样人员").Select(CrossCells.MaskName)))
        {
            Also = "采样人",
            Hint = "姓名不保存。",
        },
        Code("仪器编号", "采样仪器编号 设备编号"),
        Clock("交样时间", "样品交接时间 接样时间", "采样日期"),
        PeriodStartDay("分析日期", "分析时间"),
        Day("报告日期", "报告时间 签发日期"),
        Text("结果", "检测结果 监测结果") with
        {
            Identifies = true,
        },
        Degrees("点位经度", "经度 采样点经度"),
        Degrees("点位纬度", "纬度 采样点纬度"),
        HelperColumn("实验室经度", "交样地点经度 交样经度 机构经度", "检测机构不在污染源档案里的，填写后才比对交样。"),
        HelperColumn("实验室纬度", "交样地点纬度 交样纬度 机构纬度"),
        HelperColumn("结果单位", "单位 计量单位"),
        Derived("有效位数", CrossKind.Number, row =>
            PlainFigure().IsMatch(row.RawText("结果")) ? (double)row.RawText("结果").TrimStart('0', '.').Count(char.IsAsciiDigit) : null
        )
    )
    {
        Party = "检测机构 检测单位 监测单位 检测机构名称",
        OtherParty = "受检单位 被检单位 受检单位名称 委托单位",
        Parts = (Presences, PresencesAt),
    };

    private static readonly CrossTable Patches = new(
        "patches",
        "图斑和航拍发现",
        "发现日期",
        Text("批次", "下发批次") with
        {
            Identifies = true,
        },
        Degrees("经度", "中心经度 中心点经度") with
        {
            Required = true,
        },
        Degrees("纬度", "中心纬度 中心点纬度") with
        {
            Required = true,
        },
        Day("发现日期", "后影像时间 后时相 影像时间 发现时间") with
        {
            Required = true,
        },
        Text("疑似类型", "图斑类型 类型 问题类型"),
        new("面积（平方米）", CrossKind.Number, row => row.Amount("面积（平方米）", "平方米")) { Also = "图斑面积" },
        Text("核查结论", "核查结果"),
        Text("地址", "位置 详细地址"),
        Text("发现手段", "来源") with
        {
            Hint = "卫星、无人机、走航等。",
        },
        Units with
        {
            Also = "单位 面积单位",
        },
        HelperColumn("坐标系", "", "高德、腾讯地图的坐标写GCJ-02，百度的写BD-09；不填为CGCS2000。")
    )
    {
        Party = "图斑编号 编号 点位编号",
        Account = "批次",
        OfPlaces = true,
        FreshDays = 450,
    };

    /// <summary>The register itself, one row for each source.</summary>
    public static readonly CrossTable Sources = new("sources", "污染源档案", "", Derived("名称", CrossKind.Text));

    public static IReadOnlyList<CrossTable> Imported { get; } =
    [
        Manifests,
        Declarations,
        Licences,
        CrossProvinceApprovals,
        Approvals,
        Projects,
        Acceptances,
        Permits,
        Registrations,
        Usage,
        Tax,
        Stops,
        VehicleTests,
        Samples,
        Patches,
    ];

    public static IReadOnlyList<CrossTable> All { get; } = [.. Imported, LicensedCodes, Presences, Sources];

    public static CrossTable? FindByName(string name) => All.FirstOrDefault(table => table.Name == name);
}
