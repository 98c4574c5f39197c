using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Documents.Papers.Templates;

namespace Qingjian.Platform.Documents.Papers.Issuing;

/// <summary>The agency whose templates and numbers the caller sees, and its kinds of papers today.</summary>
internal sealed class OwnAgency(PlatformDb db, IAgencies agencies, IPaperCatalogue catalogue, IEnumerable<PaperOutline> outlines)
{
    public static readonly Refusal NoAgency = Refusal.Of("no-agency", "您的岗位不属于制作文书的生态环境局。请先在“机构”中登记，或切换岗位。");

    // A report is no paper of enforcement, and has a layout of its own.
    private const string ReportCode = "REPORT";

    public DateOnly Today => db.Today;
    public IReadOnlyList<PaperKind> Papers => catalogue.PapersOn(Today);

    public Task<Agency?> Find(CancellationToken ct) => agencies.FindForDivision(db.Caller.DivisionCode, ct);

    /// <summary>Why the caller may not change settings of the whole agency; null if he may.</summary>
    public Refusal? CheckMayManage(Agency agency) =>
        agency.Division.StartsWith(db.Caller.Division, StringComparison.Ordinal)
            ? null
            : Refusal.Of("not-own-agency", $"文书以{agency.Name}的名义制作，模板和文号格式请由该局的法制审核人员修改。");

    /// <summary>The general template first.</summary>
    public IReadOnlyList<TemplateKind> ListTemplateKinds(Agency agency)
    {
        var head = new PaperHead(agency, $"{agency.DocumentPrefix}样〔{Today.Year}〕0号", Today);
        return
        [
            new(PaperTemplate.General, "各种文书通用", head, Outline: null),
            .. Papers
                .Where(kind => kind.Code != ReportCode)
                .Select(kind => new TemplateKind(kind.Code, NameKind(kind), head, outlines.FirstOrDefault(each => each.Code == kind.Code))
                {
                    Served = kind.Served,
                })
                .OrderBy(kind => kind.Outline is null)
                .ThenBy(kind => !kind.Code.StartsWith("DOC", StringComparison.Ordinal))
                .ThenBy(kind => kind.Code, StringComparer.Ordinal),
        ];
    }

    // Two kinds share a name, and of a laboratory's report the agency prints only the cover.
    private static string NameKind(PaperKind kind) =>
        kind.Code switch
        {
            PaperCode.InternalCorrection => $"{kind.Name}（内部）",
            PaperCode.MonitoringReport => "监测报告核对单",
            _ => kind.Name,
        };
}
