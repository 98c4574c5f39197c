using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.ClosingStage;
using Qingjian.Cases.Ordinary.Officers;

namespace Qingjian.Cases.Archiving;

/// <summary>Finds and creates volumes, and assigns their 档号.</summary>
internal sealed class Volumes(MattersDb db, ArchiveLaw law, ISpotPenaltyCases standIns)
{
    private static readonly Rule<(Refusal? Taken, bool HasFonds)>[] UniqueNumberRules =
    [
        new("volume-number-taken", "设置了全宗号的，档号不重复", "", it => it.HasFonds ? it.Taken : null),
        new("volume-number-taken", "档号不重复", "", it => it.Taken),
    ];

    public static readonly Refusal NoCase = Refusal.Of("no-case", "未找到该卷档案对应的案件，或其执法机关已不在“机构”中，请联系系统管理员。");

    /// <summary>Normalises a typed code to half-width letters, digits and dashes.</summary>
    public static string NormaliseCode(string? typed) =>
        string.Concat(
            UserInput.Line(typed ?? "").Select(sign => sign is '－' or (>= '０' and <= '９') or (>= 'Ａ' and <= 'ｚ') ? (char)(sign - 0xFEE0) : sign)
        );

    public Task<CaseVolume?> Find(string caseId, CancellationToken ct) => db.Set<CaseVolume>().SingleOrDefaultAsync(each => each.CaseId == caseId, ct);

    public async Task<Case?> FindCase(string caseId, CancellationToken ct) => await db.Set<Case>().FindAsync([caseId], ct) ?? await standIns.Find(caseId, ct);

    public Task<ArchiveFonds?> FindFonds(string division, CancellationToken ct)
    {
        string[] divisionChain = [division, DivisionScope.CityOf(division), $"{division[..2]}0000", "000000"];
        return db.Set<ArchiveFonds>().AsNoTracking().Where(each => divisionChain.Contains(each.Id)).OrderByDescending(each => each.Id).FirstOrDefaultAsync(ct);
    }

    public async Task<ArchiveTerm> ProposeTerm(Case caseFile, CancellationToken ct) =>
        law.On(db.Today).TermOf(caseFile, await FindFonds(caseFile.Division, ct));

    public async Task<CaseVolume> CreateVolume(Case caseFile, CancellationToken ct) =>
        new()
        {
            Id = NewId.Make(),
            Division = caseFile.Division,
            CaseId = caseFile.Id,
            OnTheSpot = caseFile.OnTheSpot,
            AgencyId = caseFile.Agency.Id,
            CaseNumber = caseFile.Number,
            Title = caseFile.Title,
            ClosedAt = await db.Set<Step>()
                .Where(step => step.ObjectId == caseFile.Id && step.FromState != step.ToState)
                .OrderByDescending(step => step.Position)
                .Select(step => (DateTimeOffset?)step.At)
                .FirstOrDefaultAsync(ct)
                ?? caseFile.ActedAt,
            ActedAt = db.Now,
            ClassCode = law.On(db.Today).ArchiveClass,
            Term = await ProposeTerm(caseFile, ct),
        };

    /// <summary>Checks that the case file may go to the archive now.</summary>
    public async Task<Refusal?> CheckMayLeave(Case caseFile, CancellationToken ct) =>
        !(caseFile.State == CaseState.Closed || caseFile is { OnTheSpot: true, State: CaseState.Revoked })
            ? Refusal.Of("case-reopened", $"案件现在是“{caseFile.State.InChinese()}”，请在重新结案并归档以后制作档案包。")
        : await db.CaseSeals.AnyAsync(seal => seal.ObjectId == caseFile.Id, ct)
            ? Refusal.Of("still-sealed", "案件仍在保密中，不能制作档案包。请先由专案的负责人解除保密。")
        : null;

    /// <summary>Assigns a volume's number and term. A volume that is archived again keeps its number unless another is typed.</summary>
    public async Task<Refusal?> AssignNumberAndTerm(CaseVolume volume, Case caseFile, ArchiveCase.Request request, UnitOfWork work)
    {
        var fonds = await FindFonds(volume.Division, work.Cancellation);
        if (NormaliseCode(request.Number) is { Length: > 0 } typed)
            volume.Number = typed;
        else if (volume.Number.Length == 0)
        {
            if (fonds is null)
                return Refusal.OfField("field-unfit", "number", "请填写档号。如需自动编号，请执法机构负责人先在“案卷归档”中设置全宗号。");
            if (await db.Set<FondsCheck>().AnyAsync(check => check.Id == fonds.Id, work.Cancellation))
                return Refusal.OfField(
                    "fonds-unchecked",
                    "number",
                    "系统从备份恢复过，无法确定备份之后已使用的档号。请设置全宗号的执法机构负责人在“案卷归档”中核对“已用到的案卷号”并保存，或直接填写档号。"
                );
            volume.Number = await NextNumber(fonds, volume.ClassCode, work.Cancellation);
        }
        // Stored volumes may share a number. Such a volume gets no package until its number is corrected.
        if (await UniqueNumberRules.Check((await ClaimNumber(volume, work.Cancellation), fonds is not null)) is { } taken)
            return taken;
        volume.Term = request.Term ?? await ProposeTerm(caseFile, work.Cancellation);
        (volume.Title, volume.ArchivedOn, volume.ArchivedByName) = (caseFile.Title, work.Today, work.Caller.Name);
        return null;
    }

    /// <summary>Reserves the volume's number with the next commit, or refuses if another volume has it.</summary>
    public async Task<Refusal?> ClaimNumber(CaseVolume volume, CancellationToken ct)
    {
        // The counter's row is locked until the commit, so two users who type the same number are handled one after the other.
        await db.NextNumber("volume-claim", volume.AgencyId, 0, ct);
        var given = await db.Set<VolumeNumber>().FindAsync([volume.Number, volume.AgencyId], ct)
            ?? db.Add(
                new VolumeNumber
                {
                    Number = volume.Number,
                    AgencyId = volume.AgencyId,
                    VolumeId = volume.Id,
                }
            ).Entity;
        return given.VolumeId == volume.Id ? null : Refusal.OfField("number-taken", "number", $"档号 {volume.Number} 已被其他案卷使用，请改用其他档号。");
    }

    // 全宗号-分类号-案卷号 (HJ 9-2022, 9.9.3). Bureaus with one fonds share the series.
    private async Task<string> NextNumber(ArchiveFonds fonds, string classCode, CancellationToken ct)
    {
        while (true)
        {
            var number = FormattableString.Invariant($"{fonds.Code}-{classCode}-{await db.NextNumberAbove(fonds.UsedUpTo, "volume", fonds.Code, 0, ct):0000}");
            if (!await db.Set<VolumeNumber>().AnyAsync(each => each.Number == number, ct))
                return number;
        }
    }
}
