using Qingjian.Cases.Ordinary.Approving;
using Qingjian.Cases.Ordinary.CauseSelection;
using Qingjian.Cases.Ordinary.FilingStage;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Cases.Ordinary.SubProcedures;
using Qingjian.Matters.Contract;
using Qingjian.Matters.Deadlines;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Platform.Documents.OfficialSeals.Seals;
using Qingjian.Platform.Documents.Papers.Numbers;

namespace Qingjian.Cases.Ordinary;

/// <summary>The services that every action on a case uses.</summary>
internal sealed class CaseServices(
    MattersDb db,
    Clocks clocks,
    IOfficers officers,
    IAgencies agencies,
    CaseLaw law,
    SubProcedureStore procedures,
    Quotation quotation,
    ISpotPenaltyCases standIns,
    Approvals approvals,
    IExpertAdvice advice,
    ILaboratoryRecords laboratory,
    FileStore files,
    UnitHeads unitHeads,
    ISources sources,
    IOfficials officials
)
{
    public IOfficials Officials => officials;
    private const string CorrectPartyAdvice = "请承办人先“补正当事人信息”。";
    private readonly Dictionary<string, Refusal?> certificateChecks = [];
    private readonly Dictionary<string, Refusal?> agencyChecks = [];
    private readonly Dictionary<string, HashSet<string>> declaredIds = [];

    public MattersDb Db => db;
    public CaseLaw Law => law;
    public IOfficers Officers => officers;
    public Clocks Clocks => clocks;

    public SubProcedureStore Tracks => procedures;
    public Quotation Quotation => quotation;

    public ISpotPenaltyCases SpotPenaltyCases => standIns;
    public Approvals Approvals => approvals;
    public IExpertAdvice Advice => advice;
    public ILaboratoryRecords Laboratory => laboratory;
    public FileStore Files => files;
    public UnitHeads UnitHeads => unitHeads;

    /// <summary>Before an action or a paper: gives a title to violations that have none, as in an imported case or one on a daily fine.</summary>
    public void FillMissingTitles(Case caseFile) => caseFile.FillMissingTitles(law, db.Today);

    /// <summary>Before a paper is made: updates the articles and remedies to those registered now, rather than when the case began.</summary>
    public async Task Refresh(Case caseFile, CancellationToken ct)
    {
        foreach (var one in caseFile.Violations())
            caseFile.SetViolation(one with { Law = law.RefreshBasisOn(caseFile, one, db.Today) });
        FillMissingTitles(caseFile);
        caseFile.Agency = await LoadCurrentAgency(caseFile.Agency, ct);
    }

    /// <summary>Lists the details that the party and the agency of a case lack before a notice or decision can be issued.</summary>
    public async Task<IReadOnlyList<Refusal>> ListHeadingFaults(Case caseFile, CancellationToken ct) =>
        caseFile.OnTheSpot ? [] : [.. new[] { await CheckParty(caseFile, ct), await CheckAgency(caseFile.Agency, ct) }.OfType<Refusal>()];

    /// <summary>Returns a refusal if the party's details are not complete enough for a notice or decision.</summary>
    public async Task<Refusal?> CheckParty(Case caseFile, CancellationToken ct) =>
        PaperHeading.CheckParty(caseFile.Party, CorrectPartyAdvice, $"/cases/{caseFile.Id}#correct-party")
        ?? CheckPartyForm(caseFile)
        ?? (
            caseFile is { Decision: null, Daily: null }
                ? await CheckNotPlantName(caseFile.Party, caseFile.EnterpriseId, CorrectPartyAdvice, $"/cases/{caseFile.Id}#correct-party", ct)
                : null
        );

    private static Refusal? CheckPartyForm(Case caseFile) =>
        caseFile is { Decision: null, Daily: null } && caseFile.Party.MayBeCitizen()
            ? Refusal.Of("party-incomplete", $"当事人的类别尚未确认。是个体工商户或自然人的，听证门槛和文书写法均不同。{CorrectPartyAdvice}") with
            {
                Path = $"/cases/{caseFile.Id}#correct-party",
            }
            : null;

    /// <summary>Refuses a party that is named after a plant, because a penalty is imposed on the holder of the business licence.</summary>
    /// <param name="remedy">What to do, as a sentence.</param>
    /// <param name="path">Console address of the form in which it is done.</param>
    public async Task<Refusal?> CheckNotPlantName(Party party, string? enterpriseId, string remedy, string path, CancellationToken ct) =>
        enterpriseId is not null && (await sources.FindEnterprise(enterpriseId, ct))?.Name == party.Name && await sources.HasPlantName(enterpriseId, ct)
            ? Refusal.Of(
                "party-incomplete",
                $"“{party.Name}”可能是厂区的名称，文书须载明营业执照上的名称（行政处罚法第五十九条）。如{remedy}与营业执照相同，请监控中心在企业档案中填写“营业执照名称”。"
            ) with
            {
                Path = path,
            }
            : null;

    /// <summary>Returns a refusal if no notice or decision can be issued in the agency's name. The result is cached, because the page asks for several
    /// buttons.</summary>
    public async Task<Refusal?> CheckAgency(Agency agency, CancellationToken ct)
    {
        if (!agencyChecks.TryGetValue(agency.Id, out var why))
            agencyChecks[agency.Id] = why = await NumberBook.CheckRestoreHold(db, agency, ct)
                ?? PaperHeading.CheckAgency(await LoadCurrentAgency(agency, ct), await NumberBook.IsChecked(db, agency.Division, ct));
        return why;
    }

    // Loads the agency's current details, but keeps the name under which the case was filed. For an organisation that has closed, the details stored in the
    // case remain.
    private async Task<Agency> LoadCurrentAgency(Agency agency, CancellationToken ct) =>
        (await officers.ListAgencies(ct)).FirstOrDefault(each => each.Id == agency.Id) is { } current
            ? current.AsAgency(current.Kind == OrganisationKind.Branch ? await agencies.FindForDivision(current.Division, ct) : null) with
            {
                Name = agency.Name,
                ShortName = agency.ShortName,
                Division = agency.Division,
            }
            : agency;

    /// <summary>Ids of those who have declared an interest in the party. The result is cached, because the page asks for each of its buttons.</summary>
    public async Task<HashSet<string>> LoadDeclaredIds(Case caseFile, CancellationToken ct)
    {
        if (caseFile.EnterpriseId is not { } enterpriseId)
            return [];
        if (!declaredIds.TryGetValue(enterpriseId, out var ids))
            declaredIds[enterpriseId] = ids = [.. (await db.LoadRecusalReasons(enterpriseId, ct)).Keys];
        return ids;
    }

    /// <summary>Whether a person has left the bureau, or leaves so soon that the heads are asked to hand his work over.</summary>
    public async Task<bool> IsLeaving(string personId, string division, CancellationToken ct) =>
        !(await officers.MayEnforceAt(personId, db.Now.AddDays(IOfficers.DaysOfNotice + 1), division, ct)).Try(out _, out var why)
        && why.Code == "officer-left";

    /// <summary>The first officer of a case who belongs to an entrusted organisation; null if all belong to the agency itself.</summary>
    public async Task<Officer?> FindEntrustedOfficer(Case caseFile, CancellationToken ct)
    {
        foreach (var role in caseFile.Investigators)
            if ((await officers.MayEnforceAt(role.PersonId, db.Now, caseFile.Division, ct)).Try(out var officer, out _) && officer.Entrustment is not null)
                return officer;
        return null;
    }

    /// <summary>Returns a refusal if a person may not enforce in a division now. The result is cached, because the page asks for each of its buttons.</summary>
    public async Task<Refusal?> CheckCertificate(string personId, string division, CancellationToken ct)
    {
        if (!certificateChecks.TryGetValue(personId, out var why))
            certificateChecks[personId] = why = (await officers.MayEnforceAt(personId, db.Now, division, ct)).Try(out _, out var refused) ? null : refused;
        return why;
    }
}
