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
        var openingQuestions = banks.ListInForce(work.Today).FirstOrDefault(bank => bank.ViolationCodes.Count == 0)?.Questions.Take(OpeningQuestions) ?? [];
        var prefilled = await PrefillPerson(work, UserInput.Line(request.Person));
        var interview = new CaseInterview
        {
            Number = $"{work.Case.Number}询问第{(await work.SubProcedures()).OfType<CaseInterview>().Count() + 1}份",
            Capacity = request.Capacity,
            Text = prefilled with { Rows = [.. openingQuestions.Select(question => new Question(question, ""))] },
        };
        work.Create(interview, "begin", "开始制作询问笔录");
        work.AddHistory("开始制作询问笔录");
        return null;
    }

    // Prefills the details that the related cases and the inspection record hold about a person of this name. The officers can change all of them.
    private static async Task<InterviewText> PrefillPerson(CaseWork work, string name)
    {
        var (caseFile, key) = (work.Case, UserInput.NameKey(name));
        var firmCaseId = caseFile.FirmCaseId ?? caseFile.Id;
        var relatedCases = await work
            .Db.Set<Case>()
            .AsNoTracking()
            .Where(each => each.Id == firmCaseId || each.FirmCaseId == firmCaseId)
            .ToListAsync(work.Cancellation);
        var parties = relatedCases.ConvertAll(each => each.Party);
        var personParty = parties.Find(each => (each.Kind == PartyKind.Person || each.HasNoTradeName()) && UserInput.NameKey(each.Name) == key);
        var representedFirm = parties.Find(each => each.Kind == PartyKind.Organisation && UserInput.NameKey(each.LegalRepresentative ?? "") == key);
        var record = await work.Db.Set<Inspection>().AsNoTracking().SingleOrDefaultAsync(each => each.Id == caseFile.InspectionId, work.Cancellation);
        var siteContent = record is not null && UserInput.NameKey(record.Content.SiteContact) == key ? record.Content : null;
        return new()
        {
            Person = name,
            Identity = personParty?.IdNumber() ?? representedFirm?.OperatorNumber ?? siteContent?.SiteContactIdentity ?? "",
            Employer = personParty?.Post?.Firm ?? representedFirm?.Name ?? siteContent?.PartyName ?? "",
            Duty = personParty?.Post?.Position ?? representedFirm?.Words().Representative ?? siteContent?.SiteContactDuty ?? "",
            Address = personParty is { Kind: PartyKind.Person } ? personParty.Address : "",
            Phone = siteContent?.SiteContactPhone ?? "",
        };
    }
}
