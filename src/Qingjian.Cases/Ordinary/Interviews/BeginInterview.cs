using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Matters.Forms;
using Qingjian.Matters.Inquiry.Inspections;

namespace Qingjian.Cases.Ordinary.Interviews;

/// <summary>制作询问笔录: the two officers of the case begin an interview record, with the standard opening questions and no answers yet.</summary>
internal sealed class BeginInterview(CaseServices services, QuestionBanks banks) : CaseAction<BeginInterview.Request>(services)
{
    // The opening questions cover the certificates, the rights and duties, and the person's identity.
    private const int OpeningQuestions = 3;

    internal sealed record Request(
        long Version,
        [FormField("被询问人姓名", MaxLength = 50, Hint = "询问应当个别进行，每人一份笔录")] string Person,
        [FormField("被询问人是")] InterviewedAs Capacity
    ) : IRequest;

    protected override Rule<CaseWork>[] Rules => [.. CaseRules.Officers];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var opening = banks.On(work.Today).FirstOrDefault(bank => bank.ViolationCodes.Count == 0)?.Questions.Take(OpeningQuestions) ?? [];
        var known = await Known(work, UserInput.Line(request.Person));
        var interview = new CaseInterview
        {
            Number = $"{work.Case.Number}询问第{(await work.SubProcedures()).OfType<CaseInterview>().Count() + 1}份",
            Capacity = request.Capacity,
            Text = known with { Rows = [.. opening.Select(asked => new Question(asked, ""))] },
        };
        work.Create(interview, "begin", "开始制作询问笔录");
        work.AddHistory("开始制作询问笔录");
        return null;
    }

    // Prefills the details that the related cases and the inspection record hold about a person of this name. The officers can change all of them.
    private static async Task<InterviewText> Known(CaseWork work, string name)
    {
        var (caseFile, key) = (work.Case, UserInput.NameKey(name));
        var first = caseFile.FirmCaseId ?? caseFile.Id;
        var family = await work.Db.Set<Case>().AsNoTracking().Where(each => each.Id == first || each.FirmCaseId == first).ToListAsync(work.Cancellation);
        var parties = family.ConvertAll(each => each.Party);
        var own = parties.Find(each => (each.Kind == PartyKind.Person || each.Unnamed()) && UserInput.NameKey(each.Name) == key);
        var led = parties.Find(each => each.Kind == PartyKind.Organisation && UserInput.NameKey(each.LegalRepresentative ?? "") == key);
        var record = await work.Db.Set<Inspection>().AsNoTracking().SingleOrDefaultAsync(each => each.Id == caseFile.InspectionId, work.Cancellation);
        var met = record is not null && UserInput.NameKey(record.Content.SiteContact) == key ? record.Content : null;
        return new()
        {
            Person = name,
            Identity = own?.IdNumber() ?? led?.OperatorNumber ?? met?.SiteContactIdentity ?? "",
            Employer = own?.Post?.Firm ?? led?.Name ?? met?.PartyName ?? "",
            Duty = own?.Post?.Position ?? led?.Words().Representative ?? met?.SiteContactDuty ?? "",
            Address = own is { Kind: PartyKind.Person } ? own.Address : "",
            Phone = met?.SiteContactPhone ?? "",
        };
    }
}
