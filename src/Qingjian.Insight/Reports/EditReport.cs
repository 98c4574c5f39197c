namespace Qingjian.Insight.Reports;

/// <summary>修改文字: a person edits the words of a draft; figures, tables and charts stay as counted.</summary>
internal sealed class EditReport : EntityAction<Report, EditReport.Request>
{
    /// <param name="Version">Version the page was shown.</param>
    /// <param name="Sections">All sections in order.</param>
    internal sealed record Request(long Version, IReadOnlyList<ReportSection> Sections) : IRequest;

    public override Task<Refusal?> Execute(Report entity, Request request, UnitOfWork work)
    {
        if (ValidateSections(request.Sections) is { } fault)
            return Task.FromResult<Refusal?>(fault);
        entity.Sections = [.. request.Sections.Select(each => new ReportSection(each.Heading.Trim(), each.Text.Trim()))];
        return Task.FromResult<Refusal?>(null);
    }

    /// <summary>Validates the sections, without side effects.</summary>
    internal static Refusal? ValidateSections(IReadOnlyList<ReportSection> sections)
    {
        if (sections.Count is 0 or > 10)
            return Refusal.OfField("sections-count", "sections", "报告须有1到10个部分。");
        for (var at = 0; at < sections.Count; at++)
        {
            if (sections[at].Heading.Trim().Length is 0 or > 40)
                return Refusal.OfField("section-heading", $"sections[{at}].heading", "每个部分须有标题，不超过40个字。");
            if (sections[at].Text.Trim().Length is 0 or > 8000)
                return Refusal.OfField("section-text", $"sections[{at}].text", "每个部分须有文字，不超过8000字。");
        }
        return null;
    }
}
