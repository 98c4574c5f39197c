using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.CauseSelection;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Judgement.Causes;
using Qingjian.Matters.ImportedHistory;
using Qingjian.Matters.Inquiry;
using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Cases.ImportedHistory;

/// <summary>在办案件: imports cases that were filed before this program was introduced and continue in it. This file reads the party and the act; the other part of
/// the class reads the progress.</summary>
internal sealed partial class ImportOpenCases(
    PastImportServices office,
    Workflow<Case> cases,
    Workflow<Clue> clues,
    Rulebook book,
    InquiryLaw origins,
    IAgencies agencies,
    IOfficers people,
    CaseServices caseOffice,
    CaseLaw law,
    DiscussionLaw discussion,
    Debts debts
) : PastCases(office, cases, book, origins, agencies)
{
    private const string Representative = "法定代表人",
        Address = "当事人地址",
        Place = "违法地点",
        ActFrom = "行为开始日期",
        ActTo = "行为终了日期";

    private readonly Workflow<Case> workflow = cases;

    public override PastKind Kind => PastKind.OpenCase;
    public override string Key => "open-cases";
    public override string Name => "在办案件";
    protected override (string Key, string Party) Titles => (FilingNumber, Party);
    protected override IQueryable<string> ListedNumbers => Db.Set<Case>().Where(each => each.Number != "").Select(each => each.Number);

    public override Task<IReadOnlyList<TemplateColumn>> Columns(CancellationToken ct) =>
        Task.FromResult<IReadOnlyList<TemplateColumn>>([
            new(FilingNumber, "按立案审批表填写。如尚未立案，请登记为线索。", Required: true, Example: "渝环立〔2026〕31号", Width: 24)
            {
                Also = ["立案号", "案号"],
            },
            PartyColumn,
            StepColumn,
            new(Officers, "现在承办的两名执法人员，用顿号隔开；须已在人员名录中。", Required: true, Example: "张三、李四", Width: 18)
            {
                Also = ["办案人员", "执法人员", "调查人员"],
            },
            CauseColumn("不填时按违法事实推定，请在预览中核对。"),
            FactsColumn,
            SourceColumn(required: true),
            new(Found, "发现违法行为的日期。", Required: true, Example: "2026-10-12", Width: 12) { Also = ["检查日期"] },
            new(Filed, "办案期限从这天起算。", Required: true, Example: "2026-10-20", Width: 12) { Also = ["立案时间"] },
            .. PastReader.PartyColumns,
            PartyTypeColumn("当事人没有登记为污染源时必填。"),
            new(Address, "不填时取企业档案；没有登记为污染源时必填。", Width: 30) { Also = ["地址", "住址"] },
            new(Representative, "不填时取企业档案。", Width: 12) { Also = ["负责人", "法人代表"] },
            new(Place, "用于制作文书；不填时取企业档案中的地址。", Width: 30) { Also = ["案发地点"] },
            new(ActFrom, "不填时与终了日期相同。", Width: 12),
            new(ActTo, "据以选用新旧法；不填默认为发现日期。", Width: 12),
            .. ProgressColumns,
            .. UnitlessFineColumns,
        ]);

    protected override Task<Func<Cells, Task<PastRow<Case>>>> CreateRowReader(CancellationToken ct) =>
        Task.FromResult<Func<Cells, Task<PastRow<Case>>>>(cells => Row(cells, ct));

    private async Task<PastRow<Case>> Row(Cells cells, CancellationToken ct)
    {
        var (pastParty, facts, number) = (Reader.ReadParty(cells, Party), ReadFacts(cells), ReadPaperNumber(cells, FilingNumber));
        if (number.Length == 0)
            cells.AddFault(FilingNumber, "请填写立案文号。如尚未立案，请登记为线索。");
        var (party, source) = (ReadParty(cells, pastParty), ReadSource(cells));
        if (cells.Optional(Source) is null)
            cells.AddFault(Source, "请填写案件来源，用于制作调查报告。");
        var place = cells.ReadLine(Place, otherwise: pastParty.Source?.Address);
        if (place.Length == 0)
            cells.AddFault(Place, "请填写违法地点，用于制作文书。");
        var (found, actFrom) = (Reader.ReadDay(cells, Found, required: true), Reader.ReadDay(cells, ActFrom));
        var (filed, actTo) = (Reader.ReadDay(cells, Filed, required: true, (Found, found)), Reader.ReadDay(cells, ActTo, after: (ActFrom, actFrom)) ?? found);
        if (actFrom > actTo)
            cells.AddFault(ActTo, $"{ActFrom}晚于{Found}，请填写{ActTo}。");
        cells.ReportFilled(Place, place, "未填写，取企业地址。");
        cells.ReportFilled(ActTo, actTo, "未填写，取发现日期。");
        cells.ReportFilled(ActFrom, actTo, "未填写，按一天计。");
        var cause = ReadCause(cells, facts, actTo ?? Db.Today) is { } listed ? law.FindCause(listed.Code, actTo ?? Db.Today) : null;
        if (cause is null)
            cells.AddFault(Cause, "在办案件须按目录中的案由选定法律依据，请从下拉列表中选择。如目录中没有，请在原渠道办结后按“历史处罚决定”导入。");
        var agency = await FindAgency(pastParty.Division, ct);
        if (agency is null)
            cells.AddFault(PastReader.Division, "未找到本区域的执法机关，请先在“机构”中登记生态环境局。");
        var (roles, progress) = (await ReadInvestigators(cells, pastParty.Division, filed, ct), ReadProgress(cells, filed));
        (string Title, string Number)[] papers =
        [
            (FilingNumber, number),
            (NoticeNumber, progress.Notice?.Number ?? ""),
            (Number, progress.Decision?.Number ?? ""),
        ];
        return new(number.Length == 0 || filed is null ? null : PastNumbers.KeyOf(number, filed.Value), pastParty, filed ?? default, async (id, _) =>
        {
            var caseFile = new Case
            {
                Id = id,
                Number = number,
                Title = "",
                ImportedOn = Db.Today,
                Division = pastParty.Division,
                EnterpriseId = pastParty.Source?.Id,
                Agency = agency!,
                Party = party,
                ClueId = NewId.Make(),
                ClueNumber = await Numbers.AssignNumber("", "线索", found!.Value, pastParty.Division, formerNumber: null, ct),
                ThreadId = id,
                SourceCode = source,
                FoundOn = found.Value,
                Place = place,
                Facts = facts,
                ActFrom = actFrom ?? actTo!.Value,
                ActTo = actTo!.Value,
                CauseCode = cause!.Code,
                CauseName = cause.Name,
                Roles = roles,
                Filing = FilingElsewhere(filed!.Value),
                FiledOn = filed,
                CreatedAt = BeijingTime.StartOf(filed.Value),
            };
            caseFile.FillMissingTitles(law, Db.Today);
            caseFile.Retitle();
            clues.AddNew(BuildClue(caseFile), "bring-in", $"随在办案件{number}导入");
            await ResumeCase(new CaseWork(caseOffice, caseFile, workflow.BeginChange(caseFile, "bring-in", "", ct)), progress);
            return (caseFile, number);
        }) { Papers = [.. papers.Where(paper => paper.Number.Length > 0)] };
    }

    // Builds a clue for the case, because further inspections are attached to a case's clue. The clue contains only what the row states.
    private static Clue BuildClue(Case caseFile) =>
        new()
        {
            Id = caseFile.ClueId,
            Number = caseFile.ClueNumber,
            ThreadId = caseFile.ThreadId,
            State = ClueState.Filed,
            CaseId = caseFile.Id,
            SourceCode = caseFile.SourceCode,
            FoundAt = BeijingTime.StartOf(caseFile.FoundOn),
            RegisteredAt = BeijingTime.StartOf(caseFile.FoundOn),
            RegisteredBy = "",
            RegisteredByName = "历史导入",
            HandlerId = caseFile.Agency.Id,
            HandlerName = caseFile.Agency.Name,
            EnterpriseId = caseFile.EnterpriseId,
            Target = caseFile.Party.Name,
            Division = caseFile.Division,
            Place = caseFile.Place,
            Element = "other",
            // The facts are left out, because more people may read clues than cases.
            Content = "导入在办案件时补建的线索，原线索见原案卷。",
            FilingFrom = caseFile.FoundOn,
            FilingDone = caseFile.FiledOn,
        };

    private static Party ReadParty(Cells cells, PastParty pastParty)
    {
        var source = pastParty.Source;
        var kind = cells.Choice(PartyType, PartyKinds, source is null && pastParty.Code is null ? null : PartyKind.Organisation);
        var address = cells.ReadLine(Address, otherwise: source?.Address);
        if (pastParty is { Source: null, Name.Length: > 0 } && (kind is null || address.Length == 0))
            cells.AddFault(
                Party,
                $"“{pastParty.Name}”未登记为污染源。是登记过的企业，请核对名称或填写{PastReader.Code}；否则请填写{PartyType}、{Address}和{Place}。"
            );
        var representative = cells.ReadLine(Representative, 50, source?.LegalRepresentative);
        cells.ReportFilled(Address, address, "未填写，取企业档案。");
        cells.ReportFilled(Representative, representative, "未填写，取企业档案。");
        var code = kind == PartyKind.Person ? null : source?.CreditCode ?? pastParty.Code;
        return new(kind ?? default, pastParty.Name, code, representative.Length > 0 ? representative : null, address, source?.ContactPhone)
        {
            Form = cells.Optional(PartyType) switch
            {
                "法人" => PartyForm.LegalPerson,
                "非法人组织" => PartyForm.OtherOrganisation,
                "个体工商户" => PartyForm.IndividualBusiness,
                "个人" or "自然人" => PartyForm.NaturalPerson,
                _ => null,
            },
        };
    }

    // 处罚法 art 42: two officers whose certificates are valid today.
    private async Task<List<CaseRole>> ReadInvestigators(Cells cells, string division, DateOnly? filed, CancellationToken ct)
    {
        var (namedOfficers, roles) = (await Reader.ReadOfficers(cells, Officers, division, ct), new List<CaseRole>());
        if (namedOfficers.DistinctBy(each => each.Id).Count() != 2)
            cells.AddFault(Officers, "请填写现在承办的两名执法人员，用顿号隔开（行政处罚法第四十二条）。");
        foreach (var one in namedOfficers)
            if (one.Card is null)
                cells.AddFault(
                    Officers,
                    $"人员名录中没有在岗的“{one.Name}”，或有多人同名。请先登记人员；如有同名，请写成“姓名（机构简称）”；如已经调离，请改填接手的人。"
                );
            else if ((await people.MayEnforceAt(one.Id, Db.Now, division, ct)).Try(out var officer, out var why))
                roles.Add(new(officer.PersonId, officer.Name, CaseRoleKind.Investigator, officer.CertificateNumber, officer.JobTitle, filed ?? Db.Today));
            else
                cells.AddFault(Officers, why.Message);
        return roles;
    }
}
