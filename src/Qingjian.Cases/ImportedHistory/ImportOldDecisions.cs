using Qingjian.Cases.Discretion.SimilarCases;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Matters.ImportedHistory;
using Qingjian.Matters.Inquiry;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Cases.ImportedHistory;

/// <summary>Imports a bureau's register of earlier decisions, one decision per row. A 双公示 file is also recognised, by its headings or its column codes. Each
/// row becomes a closed case without papers, clocks or debt.</summary>
internal sealed class ImportOldDecisions(
    PastImportServices office,
    Workflow<Case> workflow,
    Rulebook book,
    InquiryLaw origins,
    IAgencies agencies,
    ILogger<ImportOldDecisions> log
) : PastCases(office, workflow, book, origins, agencies), IDataMigration
{
    public const string Basis = "处罚依据",
        Imposed = "处罚内容";

    private const string Closed = "结案日期";

    public override PastKind Kind => PastKind.Decision;
    public override string Key => "old-decisions";
    public override string Name => "历史处罚决定";
    public override Permission Duty => Permission.Publish;
    protected override (string Key, string Party) Titles => (Number, Party);
    protected override IQueryable<string> ListedNumbers => Db.Set<BroughtIn>().Where(each => each.Kind == PastKind.Decision).Select(each => each.Number);

    public override Task<IReadOnlyList<TemplateColumn>> Columns(CancellationToken ct) =>
        Task.FromResult<IReadOnlyList<TemplateColumn>>([
            new(Number, "按原件填写，方括号、圆括号均可识别。还没有执行完的案件请用“在办案件”导入。", Required: true, Example: "渝环罚〔2024〕10号", Width: 28)
            {
                Also = ["文号", "行政处罚决定书文号", "处罚文号", "处罚决定文号", "处罚决定书文号", "决定文书号", "CF_WSH"],
            },
            PartyColumn,
            .. PastReader.PartyColumns,
            CauseColumn("不填时按违法事实推定，请在预览中核对；无法推定的记为其他。"),
            FactsColumn,
            new(Found, "不填时按立案日期或决定日期。", Example: "2025-03-01", Width: 12) { Also = ["检查日期"] },
            new(Decided, "决定书上的日期。", Required: true, Example: "2025-05-20", Width: 12) { Also = ["处罚决定日期", "处罚日期", "作出日期", "CF_JDRQ"] },
            .. FineColumns("没有罚款或不详的留空。"),
            new(Imposed, "按决定书填写；其中的罚款数额用来核对罚款金额。", Width: 24)
            {
                Also = ["处罚结果", "行政处罚内容", "处罚决定内容", "处罚种类及金额", "CF_NR"],
            },
            new(Basis, "决定书引用的法律和条款，按原件填写。", Width: 40) { Also = ["行政处罚依据", "法律依据", "处罚法律依据", "CF_YJ"] },
            new(FilingNumber, "如有请填写，今年的立案文号将接续编号。", Width: 24) { Also = ["立案号"] },
            new(Filed, "填写后方可计入立案数和办案时长。", Width: 12) { Also = ["立案时间"] },
            new(Closed, "不详的留空。", Width: 12) { Also = ["结案时间"] },
            SourceColumn(required: false),
            new(Officers, "姓名，用顿号隔开；填写后方可计入本人和所在机构的办案数。", Width: 18) { Also = ["办案人员", "执法人员", "调查人员"] },
            PartyTypeColumn("不填默认为单位。"),
            .. UnitlessFineColumns,
        ]);

    /// <summary>Returns the reason to doubt the fine stored for a row, or null if the row gives none.</summary>
    public static string? CheckStoredFine(BroughtIn row, Money? stored)
    {
        var penaltyText = row.Cells.GetValueOrDefault(Imposed, "");
        if (FinesInWords.Read(penaltyText) is { Any: true } words)
            return (stored is { } fine ? words.MatchesAmount(fine) : words.Fine is null) ? null : $"{Imposed}写的是{words.InFigures()}：{penaltyText}";
        return row.Cells.GetValueOrDefault(Yuan) is { } figure && LooksLikeTenThousands(figure) && stored?.Yuan > 0
            ? $"表中写的是{figure}，可能以万元计。"
            : null;
    }

    /// <summary>Converts the rows that earlier releases stored in a separate table into cases with the same ids. A row that cannot be converted stays there
    /// with its reason, and is retried at the next start.</summary>
    async Task<bool> IDataMigration.Run(CancellationToken ct)
    {
        if (await Db.Set<OldDecision>().OrderBy(each => each.ImportedAt).ThenBy(each => each.Id).Select(each => each.Id).ToListAsync(ct) is not [_, ..] allIds)
            return true;
        Reader.Lenient = true;
        var prepared = await PrepareReader(ct);
        foreach (var ids in allIds.Chunk(200))
            if (await Commit(ids) is not null)
            {
                // One row has failed the whole batch, or another process of the installation has already converted it, so each row is retried separately.
                foreach (var id in ids)
                    if (await Commit([id]) is { } fault && await Db.Set<OldDecision>().SingleOrDefaultAsync(each => each.Id == id, ct) is { } old)
                        await RecordFault(
                            old,
                            await IsDuplicate(old, ct) ? "已经有同一文号的处罚决定，请核对是否重复。" : "保存时出错，原因已记入运行日志，请联系系统管理员。",
                            fault,
                            ct
                        );
            }
        await Db.Set<OldDecisionFault>().Where(fault => !Db.Set<OldDecision>().Any(old => old.Id == fault.Id)).ExecuteDeleteAsync(ct);
        return !await Db.Set<OldDecision>().AnyAsync(ct);

        async Task<DbUpdateException?> Commit(string[] ids)
        {
            var rows = await Db.Set<OldDecision>().Where(each => ids.Contains(each.Id)).ToListAsync(ct);
            List<(OldDecision Old, string Why)> refused = [];
            try
            {
                foreach (var old in rows)
                    if (await ImportCells(CreateRecord(old.Id, old.ImportedByName, old.ImportedAt), ToCells(old), prepared, reason: null, ct) is { } why)
                        refused.Add((old, why.Message));
                    else
                        Db.Remove(old);
                if (rows.Count - refused.Count is > 0 and var migratedCount)
                    await Db.Commit(new AuditRecord("past.adopt", "list", "old-decisions", $"把此前导入的历史处罚决定{migratedCount}件归入案件"), ct);
            }
            catch (DbUpdateException fault)
            {
                return fault;
            }
            finally
            {
                await Db.DiscardChanges();
            }
            foreach (var (old, why) in refused)
                await RecordFault(old, why, fault: null, ct);
            return null;
        }
    }

    private Task<bool> IsDuplicate(OldDecision old, CancellationToken ct)
    {
        var key = PastNumbers.KeyOf(old.Number);
        return Db.Set<BroughtIn>().AnyAsync(each => each.Kind == PastKind.Decision && each.RowKey == key, ct);
    }

    private async Task RecordFault(OldDecision old, string why, Exception? fault, CancellationToken ct)
    {
        log.LogWarning(fault, "The imported decision {Number} ({Id}) did not become a case: {Why}", old.Number, old.Id, why);
        await Db.Database.ExecuteSqlAsync(
            $"INSERT INTO matters_old_decision_fault (id, why) VALUES ({old.Id}, {why}) ON CONFLICT (id) DO UPDATE SET why = excluded.why",
            ct
        );
    }

    protected override Task<Func<Cells, Task<PastRow<Case>>>> CreateRowReader(CancellationToken ct) =>
        Task.FromResult<Func<Cells, Task<PastRow<Case>>>>(cells => Row(cells, ct));

    private static Dictionary<string, string> ToCells(OldDecision old) =>
        new()
        {
            [Number] = old.Number,
            [Party] = old.Party,
            [PastReader.Code] = old.CreditCode ?? "",
            [PastReader.Division] = old.Division,
            [Cause] = $"{old.CauseCode} {old.CauseName}",
            [Facts] = old.Facts,
            [Found] = old.FoundOn.ToString("O", CultureInfo.InvariantCulture),
            [Decided] = old.DecidedOn.ToString("O", CultureInfo.InvariantCulture),
            [TenThousands] = (old.Fine?.Yuan / 10_000)?.ToString(CultureInfo.InvariantCulture) ?? "",
        };

    private async Task<PastRow<Case>> Row(Cells cells, CancellationToken ct)
    {
        var (party, facts) = (Reader.ReadParty(cells, Party), ReadFacts(cells));
        PastReader.NoteUnregistered(cells, Party, party);
        var statedFoundOn = Reader.ReadDay(cells, Found);
        var filed = Reader.ReadDay(cells, Filed, after: (Found, statedFoundOn));
        var decided = Reader.ReadDay(cells, Decided, required: true, filed is null ? (Found, statedFoundOn) : (Filed, filed));
        var (closed, found) = (Reader.ReadDay(cells, Closed, after: (Decided, decided)), statedFoundOn ?? filed ?? decided ?? Db.Today);
        var (number, filing, cause) = (
            ReadDecisionNumber(cells, decided, cells.Text(Imposed)),
            ReadPaperNumber(cells, FilingNumber),
            ReadCause(cells, facts, found, cells.Text(Basis))
        );
        if (cause is null)
            cells.Note(Cause, "无法匹配目录中的案由，记为“其他”；照常计入违法次数，不参加类案比较。");
        var noPenalty = number?.Kind == NumberedKind.NoPenalty;
        var kind = cells.Choice(PartyType, PartyKinds, null) ?? PartyKind.Organisation;
        var (fine, source) = (ReadFine(cells, noPenalty, Imposed), ReadSource(cells));
        // A penalty without any kind would be read as no penalty.
        var needsWording =
            fine is null || PenaltyKinds.All.Append(PenaltyKinds.Warning).Any(other => cells.Text(Imposed).Contains(other, StringComparison.Ordinal));
        var imposed = needsWording && !noPenalty ? cells.ReadLine(Imposed, 2000, "处罚内容未记载") : null;
        cells.ReportFilled(Imposed, imposed, "没有罚款，也未填写处罚内容。");
        if (!noPenalty && PenaltyInWords.Read(cells.Text(Imposed), fine) is { Other.Count: > 0 } read)
            cells.Note(
                Imposed,
                $"统计年报将其计入“{HeaviestKind.Of(read).Name}”{(read.Confiscated is { } gains ? $"，没收{FinesInWords.InFigures(gains)}" : "")}。"
            );
        cells.ReportFilled(Found, found, "未填写，取立案日期或决定日期。");
        if (cause is null)
            cells.ReportStored(Cause, "其他");
        cells.ReadLine(Basis, 2000);
        var officers = await Reader.ReadOfficers(cells, Officers, party.Division, ct);
        return new(number is null ? null : PastNumbers.KeyOf(number.Written), party, decided ?? default, async (id, _) =>
        {
            var at = BeijingTime.StartOf(decided!.Value);
            var caseFile = new Case
            {
                Id = id,
                Number = filing.Length > 0 ? filing : number!.Written,
                Title = $"{party.Name}{cause?.Name ?? "环境违法"}案",
                State = CaseState.Closed,
                ToldParty = true,
                ImportedOn = Db.Today,
                Division = party.Division,
                EnterpriseId = party.Source?.Id,
                Agency = await FindAgency(party.Division, ct) ?? new("", "未登记的机关", "未登记", party.Division, "", "", ""),
                // Today's address and legal representative may differ from those at the time of the decision.
                Party = new(
                    kind,
                    party.Name,
                    kind == PartyKind.Person ? null : party.Code ?? party.Source?.CreditCode,
                    LegalRepresentative: null,
                    "未记载",
                    Phone: null
                ),
                ClueId = id,
                ClueNumber = "历史导入",
                ThreadId = id,
                SourceCode = source,
                FoundOn = found,
                Place = "未记载",
                Facts = facts,
                ActFrom = found,
                ActTo = found,
                CauseCode = cause?.Code ?? "other",
                CauseName = cause?.Name ?? "其他",
                Roles = officers.ConvertAll(each => new CaseRole(each.Id, each.Name, CaseRoleKind.Investigator, Certificate: null, "", filed ?? found)),
                Filing = FilingElsewhere(filed ?? found),
                FiledOn = filed,
                Decision = new(
                    new(Warning: false, fine, imposed is null ? [] : [imposed]),
                    noPenalty,
                    "",
                    number!.Written,
                    ExternalReference.Id,
                    decided.Value,
                    "",
                    at
                ),
                Closing = new("历史导入", "执行和结案情况见原案卷", "", "", at) { PaperId = ExternalReference.Id, On = closed },
                CreatedAt = at,
                ActedAt = BeijingTime.StartOf(closed ?? decided.Value),
            };
            AddTally(caseFile, []);
            return (caseFile, number.Written);
        }) { Papers = [.. new[] { (Number, number?.Written ?? ""), (FilingNumber, filing) }.Where(paper => paper.Item2.Length > 0)] };
    }
}
