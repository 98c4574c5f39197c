using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Transfers.Hints;

/// <summary>An officer enters figures that the case file lacks. Changed figures cancel any dismissal, so the hints are judged again.</summary>
internal sealed class EnterCrimeFigures(CaseServices services, HintsOfCase hints) : CaseAction<EnterCrimeFigures.Request>(services)
{
    private const decimal MinLimit = 0.000001m,
        MaxFigure = 1_000_000_000_000m;

    internal sealed record Request(
        long Version,
        [FormField("危险废物数量（吨）", Optional = true, Hint = "现场检查笔录记载的重量已自动比对，无需再填；不详的各项留空", From = TransferFact.CrimeFigure)]
            decimal? Tonnes = null,
        [FormField("重金属", Optional = true, Hint = "本局样品的结果已经自动比对，无需再填；其他报告填最接近入罪标准的一种", From = TransferFact.CrimeFigure)]
            HeavyMetal? Metal = null,
        [FormField("重金属浓度", Optional = true, From = TransferFact.CrimeFigure)] decimal? Value = null,
        [FormField("排放限值", Optional = true, Hint = "单位与浓度相同", From = TransferFact.CrimeFigure)] decimal? Limit = null,
        [FormField("违法所得（元）", Optional = true, From = TransferFact.CrimeFigure)] Money? Gain = null,
        [FormField("公私财产损失（元）", Optional = true, From = TransferFact.CrimeFigure)] Money? Loss = null,
        [FormField("集中式饮用水水源取水中断（小时）", Optional = true, From = TransferFact.CrimeFigure)] decimal? IntakeHours = null,
        [FormField("中断的是县级城区以上的水源", Optional = true, From = TransferFact.CrimeFigure)] bool CountyIntake = false,
        [FormField("涉及放射性、传染性或有毒物质", Optional = true, From = TransferFact.CrimeFigure)] bool Toxic = false,
        [FormField("位于饮用水水源保护区等重点保护区域", Optional = true, From = TransferFact.CrimeFigure)] bool ProtectedArea = false,
        [FormField("篡改、伪造自动监测数据或干扰自动监测设施", Optional = true, From = TransferFact.CrimeFigure)] bool Tampered = false,
        [FormField("重污染天气预警期间超标排放", Optional = true, From = TransferFact.CrimeFigure)] bool InAlert = false,
        [FormField("一年内提供虚假证明文件数量较大", Optional = true, From = TransferFact.CrimeFigure)] bool ManyCertificates = false,
        [FormField("提供专门用于机动车排放检验作弊的程序、工具", Optional = true, From = TransferFact.CrimeFigure)] bool CheatingTools = false
    ) : IRequest;

    protected override Rule<CaseWork>[] Rules => [CaseRules.Handler with { OfCaller = true }];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new(
                "metal-figures",
                "重金属的种类、浓度和排放限值一并填写",
                "",
                it => it.Request is not ({ Metal: null, Value: null, Limit: null } or { Metal: not null, Value: not null, Limit: >= MinLimit }),
                "重金属的种类、浓度和排放限值须一并填写，限值须大于零。"
            )
            {
                Field = "limit",
            },
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        (string Field, decimal? Figure)[] numbers =
        [
            ("tonnes", request.Tonnes),
            ("value", request.Value),
            ("limit", request.Limit),
            ("gain", request.Gain?.Yuan),
            ("loss", request.Loss?.Yuan),
            ("intakeHours", request.IntakeHours),
        ];
        if (Array.Find(numbers, each => each.Figure is < 0 or > MaxFigure).Field is { } field)
            return Refusal.OfField("figure-range", field, "数值不能为负数，也不能超过一万亿，请核对。");
        var figures = new CrimeFigures
        {
            Tonnes = request.Tonnes,
            Metal = request.Metal,
            Value = request.Value,
            Limit = request.Limit,
            Gain = request.Gain,
            Loss = request.Loss,
            IntakeHours = request.IntakeHours,
            CountyIntake = request.CountyIntake,
            Toxic = request.Toxic,
            ProtectedArea = request.ProtectedArea,
            Tampered = request.Tampered,
            InAlert = request.InAlert,
            ManyCertificates = request.ManyCertificates,
            CheatingTools = request.CheatingTools,
        };
        var check = await hints.FindOrAddCheck(work.Case, work.Cancellation);
        if (check.Figures != figures)
            (check.Figures, check.Dismissal) = (figures, null);
        work.Audit.AddEvidence("evidence.add", figures);
        return null;
    }
}
